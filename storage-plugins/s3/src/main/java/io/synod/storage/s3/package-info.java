/**
 * Passive acceptors in buckets of Amazon S3, or of compatible services that honour the conditions
 * of writes.
 */
@Internal
package io.synod.storage.s3;

import io.synod.api.Internal;
