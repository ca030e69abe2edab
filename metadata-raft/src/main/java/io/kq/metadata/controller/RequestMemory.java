package io.kq.metadata.controller;

import io.kq.metadata.image.MetadataImage.RequestResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * When the answers to requests may be forgotten: soft state of one tenure. Ages are measured by
 * this controller's monotonic clock from when it first saw them, so that clocks of different
 * machines, or one that jumps, never shorten them. Loop thread only.
 */
final class RequestMemory {

    private record Seen(UUID requestId, int replyBytes, long atNanos) {}

    /** Most replies are a few bytes; that of deleted ACLs lists them all. */
    static final long REPLY_BYTES_MAX = 8 << 20;

    /** Oldest first. Invariant: the same requests as in the committed image. */
    private final Deque<Seen> seen = new ArrayDeque<>();

    private final long ttlNanos;
    private final int countMax;

    /** Of all in {@link #seen}. */
    private long replyBytes;

    RequestMemory(long ttlNanos, int countMax, Map<UUID, RequestResult> known, long nowNanos) {
        this.ttlNanos = ttlNanos;
        this.countMax = countMax;
        known.forEach((id, reply) -> add(id, reply, nowNanos));
    }

    void add(UUID requestId, RequestResult reply, long nowNanos) {
        seen.add(new Seen(requestId, reply.result().length, nowNanos));
        replyBytes += reply.result().length;
    }

    /**
     * The requests to forget now, at most {@code limit}; the same again until {@link #forgotten}.
     */
    List<UUID> due(long nowNanos, int limit) {
        List<UUID> due = new ArrayList<>();
        int over = seen.size() - countMax;
        long bytesOver = replyBytes - REPLY_BYTES_MAX;
        for (Seen request : seen) {
            boolean old = nowNanos - request.atNanos() >= ttlNanos;
            if (due.size() == limit || (!old && due.size() >= over && bytesOver <= 0)) {
                break;
            }
            due.add(request.requestId());
            bytesOver -= request.replyBytes();
        }
        return due;
    }

    /** The oldest {@code count} are no longer in the image. */
    void forgotten(int count) {
        for (int i = 0; i < count; i++) {
            replyBytes -= seen.remove().replyBytes();
        }
    }
}
