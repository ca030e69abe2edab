package io.kq.metadata.controller;

import io.kq.metadata.image.MetadataImage.RequestResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Decides when the responses that the image stores for retried requests expire. It is soft state of
 * one term, used only on the controller's event loop.
 *
 * <p>A response's age counts from when this controller first saw it, on the monotonic clock, so
 * clock skew or a clock jump never expires it early.
 */
final class RequestMemory {

    private record StoredResponse(UUID requestId, int replyBytes, long atNanos) {}

    /**
     * The limit on the total size. Most responses are a few bytes, but DeleteAcls lists every ACL.
     */
    static final long REPLY_BYTES_MAX = 8 << 20;

    /** The requests whose responses are in the committed image, oldest first. */
    private final Deque<StoredResponse> stored = new ArrayDeque<>();

    private final long ttlNanos;
    private final int countMax;

    /** The total size of the responses in {@link #stored}. */
    private long replyBytes;

    RequestMemory(long ttlNanos, int countMax, Map<UUID, RequestResult> known, long nowNanos) {
        this.ttlNanos = ttlNanos;
        this.countMax = countMax;
        known.forEach((id, reply) -> add(id, reply, nowNanos));
    }

    void add(UUID requestId, RequestResult reply, long nowNanos) {
        stored.add(new StoredResponse(requestId, reply.result().length, nowNanos));
        replyBytes += reply.result().length;
    }

    /**
     * Returns up to {@code limit} requests that are too old, or exceed the count or size limit.
     * They are returned again until {@link #forgotten} is called.
     */
    List<UUID> due(long nowNanos, int limit) {
        List<UUID> due = new ArrayList<>();
        int countOver = stored.size() - countMax;
        long bytesOver = replyBytes - REPLY_BYTES_MAX;
        for (StoredResponse request : stored) {
            boolean expired = nowNanos - request.atNanos() >= ttlNanos;
            if (due.size() == limit || (!expired && due.size() >= countOver && bytesOver <= 0)) {
                break;
            }
            due.add(request.requestId());
            bytesOver -= request.replyBytes();
        }
        return due;
    }

    /** Records that the oldest {@code count} responses were removed from the image. */
    void forgotten(int count) {
        for (int i = 0; i < count; i++) {
            replyBytes -= stored.remove().replyBytes();
        }
    }
}
