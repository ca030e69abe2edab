/**
 * Kafka's group APIs, one handler each: they translate requests for {@code broker.request.group}
 * and decide nothing about groups. Enter at {@link io.kq.broker.kafka.group.GroupApis}. Handlers
 * start on a connection's event loop and usually complete on the coordinator's.
 */
@NullMarked
package io.kq.broker.kafka.group;

import org.jspecify.annotations.NullMarked;
