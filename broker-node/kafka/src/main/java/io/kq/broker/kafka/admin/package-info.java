/**
 * The Kafka APIs for metadata, topics, configs, partitions and the cluster, one handler each. Entry
 * type: {@link io.kq.broker.kafka.admin.AdminApis}. Handlers translate between Kafka's messages and
 * {@code broker.request.admin}, which authorizes and acts. Called on the connections' event loops;
 * nothing blocks. May call {@code broker.kafka}, {@code broker.kafka.security}, {@code
 * broker.request}, {@code broker.config}, {@code metadata} and {@code protocol}.
 */
@NullMarked
package io.kq.broker.kafka.admin;

import org.jspecify.annotations.NullMarked;
