package io.kq.broker.partition.core.share;

/**
 * A record's key, reduced to a bounded size. A collision of two long keys is harmless: they are
 * ordered as one.
 *
 * @param prefix the key's first bytes, one per character
 * @param checksum a checksum of the remaining bytes
 */
public record RecordKey(String prefix, int checksum) implements Comparable<RecordKey> {

    /** Keeps hash maps fast even if producers choose keys that collide. */
    @Override
    public int compareTo(RecordKey other) {
        int byPrefix = prefix.compareTo(other.prefix);
        return byPrefix != 0 ? byPrefix : Integer.compare(checksum, other.checksum);
    }

    long hash(long salt) {
        long hash = mix(salt + checksum);
        for (int i = 0; i < prefix.length(); i++) {
            hash = mix(hash + prefix.charAt(i));
        }
        return hash;
    }

    /** One step of SplitMix64. */
    private static long mix(long value) {
        long bits = value + 0x9e3779b97f4a7c15L;
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
