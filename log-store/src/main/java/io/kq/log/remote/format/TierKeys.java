package io.kq.log.remote.format;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierId;
import io.kq.protocol.tier.TierPointer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of one partition's tier, relative to the store's location. A name has the sequence of
 * the manifest that first lists it, the writer's leader epoch and a random number, so it is written
 * only once. Names in the log directory sort by offset, and those of manifests by sequence.
 */
public record TierKeys(TopicIdPartition partition, long generation) {

    /** All tiers are under this prefix. */
    public static final String TOPICS = "topics/";

    /** A reclaim moves another cluster's objects under this prefix. */
    public static final String SET_ASIDE = "set-aside/";

    /** A leader copies uploads under this prefix if its log lacks their records. */
    public static final String SET_ASIDE_UPLOADS = SET_ASIDE + "uploads/";

    private static final String WRITER = "(0\\d{19})-(\\d{1,10})-[0-9a-f]{16}";
    private static final Pattern ENTRY =
            Pattern.compile("(0\\d{19})-" + WRITER + "\\.(?:batches|page)");
    private static final Pattern MANIFEST = Pattern.compile(WRITER + "\\.manifest");

    /** Names what one attempt to commit a manifest writes. */
    public record Attempt(long sequence, int leaderEpoch, long nonce) {

        public String manifestName() {
            return writer(nonce) + ".manifest";
        }

        public String objectName(long baseOffset) {
            return padded(baseOffset) + "-" + writer(nonce) + ".batches";
        }

        /** Pages of different levels can have the same base offset. */
        String pageName(long baseOffset, int level) {
            return padded(baseOffset) + "-" + writer(nonce + level) + ".page";
        }

        private String writer(long unique) {
            return padded(sequence) + "-" + leaderEpoch + "-" + HexFormat.of().toHexDigits(unique);
        }
    }

    /** The keys that a partition's pointer refers to. They can have an earlier id of its topic. */
    public static TierKeys of(TopicIdPartition partition, TierPointer pointer) {
        TierId tier = pointer.tier(partition.topicId());
        return new TierKeys(
                new TopicIdPartition(tier.topicId(), partition.partition()), tier.generation());
    }

    /** The prefix of all partitions of a tier. */
    public static String prefixOf(TierId tier) {
        return TOPICS + tier.topicId() + "/" + HexFormat.of().toHexDigits(tier.generation()) + "/";
    }

    public TierId tier() {
        return new TierId(partition.topicId(), generation);
    }

    /** The prefix of the objects and pages. */
    public String logPrefix() {
        return prefixOf(tier()) + partition.partition() + "/log/";
    }

    public String manifestPrefix() {
        return prefixOf(tier()) + partition.partition() + "/manifests/";
    }

    public String manifest(String name) {
        return manifestPrefix() + name;
    }

    public String of(TierEntry entry) {
        return logPrefix() + entry.name();
    }

    /** The prefix of the objects and pages that start at an offset. */
    public String logPrefix(long baseOffset) {
        return logPrefix() + padded(baseOffset);
    }

    /** Whether it is the name of an object with records, and not of a page or manifest. */
    public static boolean hasRecords(String name) {
        return name.endsWith(".batches")
                && baseOffsetOf(name).isPresent()
                && sequenceOf(name).isPresent();
    }

    /** The name of an object's copy that lacks the records before an offset. */
    public static String trimmedName(String objectName, long baseOffset) {
        return padded(baseOffset) + objectName.substring(objectName.indexOf('-'));
    }

    /**
     * Whether a name is that of a trimmed copy of an object, given that its base offset is before
     * that object's end.
     */
    public static boolean isTrimmedName(String name, String objectName) {
        return hasRecords(objectName)
                && name.compareTo(objectName) > 0
                && name.equals(trimmedName(objectName, baseOffsetOf(name).orElse(0)));
    }

    /** The sequence in a name; empty for a name that kq does not write. */
    public static OptionalLong sequenceOf(String name) {
        OptionalLong ofEntry = number(ENTRY, name, 2);
        return ofEntry.isPresent() ? ofEntry : number(MANIFEST, name, 1);
    }

    /** The leader epoch in which an object, page or manifest was written; -1 for another name. */
    public static int leaderEpochOf(String name) {
        long epoch = number(ENTRY, name, 3).orElse(number(MANIFEST, name, 2).orElse(-1));
        return (int) Math.min(Integer.MAX_VALUE, epoch);
    }

    /** The base offset in the name of an object or page; empty for any other name. */
    public static OptionalLong baseOffsetOf(String name) {
        return number(ENTRY, name, 1);
    }

    private static OptionalLong number(Pattern pattern, String name, int group) {
        Matcher parts = pattern.matcher(name);
        // Nineteen digits always fit an unsigned long.
        long number = parts.matches() ? Long.parseUnsignedLong(parts.group(group)) : -1;
        return number < 0 ? OptionalLong.empty() : OptionalLong.of(number);
    }

    private static String padded(long number) {
        return String.format(Locale.ROOT, "%020d", number);
    }
}
