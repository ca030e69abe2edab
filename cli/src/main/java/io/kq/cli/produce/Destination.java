package io.kq.cli.produce;

import org.jspecify.annotations.Nullable;

/**
 * Where the options send records.
 *
 * @param partition -1: by key, or round-robin
 * @param keepPartitions each record goes to the partition that its line names
 * @param key of the records whose lines give none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Destination(String topic, int partition, boolean keepPartitions, byte @Nullable [] key) {}
