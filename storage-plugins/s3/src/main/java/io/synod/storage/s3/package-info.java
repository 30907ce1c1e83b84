/**
 * Passive acceptors in buckets of Amazon S3, or of compatible services that honour the conditions
 * of writes.
 *
 * <p>May use the API and the AWS SDK only. The acceptor's logic is in {@code api.passive}.
 */
@Internal
package io.synod.storage.s3;

import io.synod.api.Internal;
