package io.kq.protocol.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The stored fact that a topic has had jobs, which retention must wait for. It is the value of
 * {@link TopicConfig#SHARE_RETENTION_HOLDERS}, so restores and mirrors copy it with the other
 * configs. A topic never loses it, so a leader with stale metadata cannot miss a hold.
 *
 * @param origin identifies the topic and cluster that recorded it, so that a copy can be recognized
 * @param holdMillis the longest hold that has applied there, or -1 if holds were always off
 * @param groups the share groups with delays that read the topic
 * @param released by partition, how far an operator has given up the jobs that no group claims
 * @param skipped see {@link #skippedEnd}
 * @param strict whether a strict policy has applied, which then applies in every cluster
 * @param copied whether the topic is a copy, so that {@code holdMillis} applies whatever the node
 *     setting is
 */
public record JobHolders(
        String origin,
        long holdMillis,
        List<String> groups,
        Map<Integer, Release> released,
        Map<Integer, Long> skipped,
        boolean strict,
        boolean copied) {

    /** The value with which an operator gives up the unclaimed jobs. It is not stored. */
    public static final String RELEASED = "none";

    /**
     * The origin of a value that is newer than the backup from which its cluster was restored. That
     * cluster may lack its groups' configs and positions.
     */
    public static final String LOST_ORIGIN = "lost";

    private static final String ORIGIN = "origin=";
    private static final String HOLD = "hold.ms=";
    private static final String GROUP = "group=";
    private static final String RELEASES = "released=";
    private static final String SKIPS = "skipped=";
    private static final String STRICT = "strict=true";
    private static final String COPIED = "copied=true";

    /** The origin of a value that only adds its skipped offsets to the stored one. */
    private static final String ANY_ORIGIN = "any";

    /** Further partitions share the entries, so that the value stays short. */
    private static final int SKIPS_MAX = 128;

    /**
     * A partition's high watermark when its jobs were given up.
     *
     * @param leaderEpoch records of later epochs are not given up, whatever their offsets
     */
    public record Release(long offset, int leaderEpoch) {

        private Release latest(Release other) {
            boolean later =
                    leaderEpoch == other.leaderEpoch
                            ? offset > other.offset
                            : leaderEpoch > other.leaderEpoch;
            return later ? this : other;
        }
    }

    public JobHolders {
        groups = groups.stream().distinct().sorted().toList();
        released = Collections.unmodifiableMap(new TreeMap<>(released));
        skipped = Collections.unmodifiableMap(new TreeMap<>(skipped));
    }

    public JobHolders withGroups(List<String> ids) {
        return new JobHolders(origin, holdMillis, ids, released, skipped, strict, copied);
    }

    public boolean isLost() {
        return origin.equals(LOST_ORIGIN);
    }

    /** Counts all jobs before these offsets, by partition, as skipped too. */
    public JobHolders withSkips(List<Long> endOffsets) {
        Map<Integer, Long> all = new TreeMap<>(skipped);
        for (int partition = 0; partition < endOffsets.size(); partition++) {
            if (endOffsets.get(partition) > 0) {
                all.merge(partition % SKIPS_MAX, endOffsets.get(partition), Math::max);
            }
        }
        return new JobHolders(origin, holdMillis, groups, released, all, strict, copied);
    }

    /**
     * A group may have started behind unclaimed jobs before this offset. Its position does not show
     * that once it has been restored or mirrored.
     */
    public long skippedEnd(int partition) {
        return skipped.getOrDefault(partition % SKIPS_MAX, 0L);
    }

    /**
     * The value that raises {@link #skippedEnd}, and leaves the rest of the stored one as it is.
     */
    public static String skip(int partition, long endOffset) {
        return new JobHolders(
                        ANY_ORIGIN,
                        0,
                        List.of(),
                        Map.of(),
                        Map.of(partition % SKIPS_MAX, endOffset),
                        false,
                        false)
                .format();
    }

    /** Whether {@link #parse} has a result for a valid value. Cheap enough for each batch. */
    public static boolean isHeld(String value) {
        return !value.isEmpty() && !value.equals(RELEASED);
    }

    /** The groups of a valid value. */
    public static List<String> groupsOf(String value) {
        return parse(value).map(JobHolders::groups).orElse(List.of());
    }

    /**
     * Empty if the topic was never held.
     *
     * @throws IllegalArgumentException with a message for a person
     */
    public static Optional<JobHolders> parse(String value) {
        if (!isHeld(value)) {
            return Optional.empty();
        }
        String[] parts = value.split(",", -1);
        require(
                parts.length >= 2
                        && parts[0].matches(ORIGIN + "[\\w@-]+")
                        && parts[1].matches(HOLD + "(-1|\\d+)"));
        List<String> groups = new ArrayList<>();
        Map<Integer, Release> released = new TreeMap<>();
        Map<Integer, Long> skipped = new TreeMap<>();
        for (int i = 2; i < parts.length; i++) {
            if (parts[i].startsWith(RELEASES)) {
                for (String entry : parts[i].substring(RELEASES.length()).split("/", -1)) {
                    require(entry.matches("\\d+:\\d+@\\d+"));
                    String[] numbers = entry.split("[:@]", -1);
                    released.put(
                            Integer.parseInt(numbers[0]),
                            new Release(Long.parseLong(numbers[1]), Integer.parseInt(numbers[2])));
                }
            } else if (parts[i].startsWith(SKIPS)) {
                for (String entry : parts[i].substring(SKIPS.length()).split("/", -1)) {
                    require(entry.matches("\\d+:\\d+"));
                    String[] numbers = entry.split(":", -1);
                    skipped.put(Integer.parseInt(numbers[0]), Long.parseLong(numbers[1]));
                }
            } else if (!parts[i].equals(STRICT) && !parts[i].equals(COPIED)) {
                require(parts[i].matches(GROUP + ".+"));
                groups.add(URLDecoder.decode(parts[i].substring(GROUP.length()), UTF_8));
            }
        }
        return Optional.of(
                new JobHolders(
                        parts[0].substring(ORIGIN.length()),
                        Long.parseLong(parts[1].substring(HOLD.length())),
                        groups,
                        released,
                        skipped,
                        List.of(parts).contains(STRICT),
                        List.of(parts).contains(COPIED)));
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw new IllegalArgumentException(
                    "brokers maintain this config. To release the topic, set it to " + RELEASED);
        }
    }

    /**
     * The value to store when {@code next} replaces {@code stored}. Nodes write concurrently, so it
     * keeps the releases, skipped offsets and flags that the writer had not seen.
     */
    public static String merge(String stored, String next) {
        JobHolders before = parse(stored).orElse(null);
        JobHolders after = parse(next).orElse(null);
        boolean onlySkips = after != null && after.origin.equals(ANY_ORIGIN);
        if (before == null || after == null || !(onlySkips || before.origin.equals(after.origin))) {
            return onlySkips ? stored : next;
        }
        Map<Integer, Release> both = new TreeMap<>(before.released);
        after.released.forEach((partition, at) -> both.merge(partition, at, Release::latest));
        Map<Integer, Long> skips = new TreeMap<>(before.skipped);
        after.skipped.forEach((partition, end) -> skips.merge(partition, end, Math::max));
        JobHolders base = onlySkips ? before : after;
        return new JobHolders(
                        base.origin,
                        base.holdMillis,
                        base.groups,
                        both,
                        skips,
                        before.strict || after.strict,
                        before.copied || after.copied)
                .format();
    }

    /** The stored form. A group id can have any character, so it is URL-encoded. */
    public String format() {
        List<String> parts = new ArrayList<>(List.of(ORIGIN + origin, HOLD + holdMillis));
        groups.forEach(id -> parts.add(GROUP + URLEncoder.encode(id, UTF_8)));
        if (!released.isEmpty()) {
            parts.add(
                    released.entrySet().stream()
                            .map(at ->
                                    at.getKey()
                                            + ":"
                                            + at.getValue().offset()
                                            + "@"
                                            + at.getValue().leaderEpoch())
                            .collect(Collectors.joining("/", RELEASES, "")));
        }
        if (!skipped.isEmpty()) {
            parts.add(
                    skipped.entrySet().stream()
                            .map(at -> at.getKey() + ":" + at.getValue())
                            .collect(Collectors.joining("/", SKIPS, "")));
        }
        if (strict) {
            parts.add(STRICT);
        }
        if (copied) {
            parts.add(COPIED);
        }
        return String.join(",", parts);
    }
}
