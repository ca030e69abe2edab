/**
 * Kafka's APIs for records and offsets: Produce, Fetch, ListOffsets, OffsetForLeaderEpoch,
 * DeleteRecords, InitProducerId and DescribeProducers. Entry type: {@link
 * io.kq.broker.kafka.log.LogApis}. The handlers translate for {@code broker.request.log}, and keep
 * nothing but fetch sessions. They run on the connection's event loop and never block.
 */
@NullMarked
package io.kq.broker.kafka.log;

import org.jspecify.annotations.NullMarked;
