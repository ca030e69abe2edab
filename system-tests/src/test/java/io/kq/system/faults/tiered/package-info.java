/**
 * Tiered storage on node processes against an S3 server: faults, and a restore from the bucket.
 * Entry types: {@link io.kq.system.faults.tiered.TieredFaultsMain} and {@link
 * io.kq.system.faults.tiered.TieredTransactionsMain}. One thread.
 */
@NullMarked
package io.kq.system.faults.tiered;

import org.jspecify.annotations.NullMarked;
