package io.kq.protocol.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored fact that a topic has jobs which retention must wait for. It is the value of {@link
 * TopicConfig#SHARE_RETENTION_HOLDERS}, so restores and mirrors copy it with the other configs.
 *
 * @param origin identifies the topic and cluster that recorded it, so that a copy can be recognized
 * @param holdMillis the longest hold that has applied there
 * @param groups the share groups with delays that read the topic; empty: no group has claimed its
 *     scheduled jobs
 */
public record JobHolders(String origin, long holdMillis, List<String> groups) {

    /** The value after the last holder has released the topic. */
    public static final String RELEASED = "none";

    private static final String ORIGIN = "origin=";
    private static final String HOLD = "hold.ms=";
    private static final String GROUP = "group=";

    public JobHolders {
        groups = groups.stream().distinct().sorted().toList();
    }

    /** Whether {@link #parse} has a result for a valid value. Cheap enough for each batch. */
    public static boolean isHeld(String value) {
        return !value.isEmpty() && !value.equals(RELEASED);
    }

    /**
     * Empty if the topic was never held, or has been released.
     *
     * @throws IllegalArgumentException with a message for a person
     */
    public static Optional<JobHolders> parse(String value) {
        if (!isHeld(value)) {
            return Optional.empty();
        }
        List<String> parts = List.of(value.split(",", -1));
        if (parts.size() < 2
                || !parts.get(0).matches(ORIGIN + "[\\w@-]+")
                || !parts.get(1).matches(HOLD + "\\d+")
                || !parts.stream().skip(2).allMatch(part -> part.matches(GROUP + ".+"))) {
            throw new IllegalArgumentException(
                    "brokers maintain this config. To release the topic, set it to " + RELEASED);
        }
        return Optional.of(
                new JobHolders(
                        parts.get(0).substring(ORIGIN.length()),
                        Long.parseLong(parts.get(1).substring(HOLD.length())),
                        parts.stream()
                                .skip(2)
                                .map(
                                        part ->
                                                URLDecoder.decode(
                                                        part.substring(GROUP.length()), UTF_8))
                                .toList()));
    }

    /** The stored form. A group id can have any character, so it is URL-encoded. */
    public String format() {
        return Stream.concat(
                        Stream.of(ORIGIN + origin, HOLD + holdMillis),
                        groups.stream().map(id -> GROUP + URLEncoder.encode(id, UTF_8)))
                .collect(Collectors.joining(","));
    }
}
