/**
 * The Kafka workload of {@code lib/make-archives}, so that a node's class archive has method
 * profiles for the Kafka protocol. Entry type: {@link io.kq.broker.kafka.training.KafkaTraining}.
 * It runs in a process of its own, on one blocking thread; a node never uses it.
 */
@NullMarked
package io.kq.broker.kafka.training;

import org.jspecify.annotations.NullMarked;
