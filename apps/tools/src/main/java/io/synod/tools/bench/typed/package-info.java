/** {@code synod bench --typed}: the same map with records and with bytes. */
package io.synod.tools.bench.typed;
