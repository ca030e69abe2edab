/**
 * Connects leaders to the metadata quorum: reads ISRs from the image, and sends ISR proposals.
 * Makes no replication decisions. May call {@code metadata}, {@code partition.core.leader}, {@code
 * protocol}, {@code runtime}.
 */
@NullMarked
package io.kq.broker.partition.isr;

import org.jspecify.annotations.NullMarked;
