/** Measures two machines and a bucket against three ordinary members. */
package io.synod.tools.bench.witness;
