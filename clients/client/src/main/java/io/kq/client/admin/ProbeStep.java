package io.kq.client.admin;

import java.time.Duration;
import java.util.Optional;

/**
 * One step of a probe of the cluster.
 *
 * @param name {@code create_topic}, {@code write}, {@code read}, {@code commit}, {@code
 *     transaction}, {@code delete_group} or {@code delete_topic}; later versions add more
 * @param brokerId -1 if it concerns no particular broker
 * @param shard -1 if it uses no coordination shard
 * @param error empty if it succeeded
 */
public record ProbeStep(
        String name, int brokerId, int shard, Duration duration, Optional<String> error) {}
