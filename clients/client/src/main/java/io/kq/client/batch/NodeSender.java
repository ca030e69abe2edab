package io.kq.client.batch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.client.metadata.NodeAddress;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stream to one node: packs batches of several partitions into messages, and gives each answer
 * to the partition it belongs to. On the loop.
 */
final class NodeSender implements ProduceLink.Listener {

    /**
     * A message is sent when it has reached this; below it, at the end of the loop's turn. Four
     * full batches: a node's work on a message is much the same for one.
     */
    private static final int MESSAGE_BYTES = 896 * 1024;

    /** What a message says about a batch, but for its topic's name. */
    private static final int HEAD_BYTES_MAX = 64;

    /** Told of what changes for the sender as a whole. */
    interface Owner {
        /** There may be something to send again. */
        void stir();

        /** The node can be sent something, for the first time or again. */
        void ready(NodeAddress address);

        /** The node has answered for the first time. */
        void works(NodeAddress address);

        /** The node reads nothing of this client just now, as it is over its quota. */
        void throttled(NodeSender node, long nowNanos);

        /** The stream is over. */
        void closed(NodeSender node, boolean usable);
    }

    private record Attempt(
            PartitionSender partition, ProducerBatch batch, Message message, long sentNanos) {}

    /** Counts the answers that a message still waits for. */
    private static final class Message {
        private int unanswered;
    }

    private final NodeAddress address;
    private final ProducerSettings settings;
    private final Owner owner;
    private final NowNanos clock;
    private final int headBytesMax;

    /** By correlation id, oldest first. */
    private final Map<Long, Attempt> attempts = new LinkedHashMap<>();

    private final List<OutgoingBatch> gathered = new ArrayList<>();
    private final List<ProducerBatch> unanswerable = new ArrayList<>();
    private final List<PartitionSender> unanswerablePartitions = new ArrayList<>();
    private Message message = new Message();
    private int gatheredBytes;
    private int unansweredMessages;
    private boolean answeredEver;

    /** When the node said the last time that it reads nothing now, and until when. */
    private long throttledNanos;

    private long throttledUntilNanos;

    /** Whether it was sent something that it never answers. */
    private boolean mayHaveUnread;

    /** It is to read that, and then to end the stream; since {@link #finishedNanos}. */
    private boolean finishing;

    private long finishedNanos;

    private @Nullable ProduceLink link;

    /** The loop's time. */
    @FunctionalInterface
    interface NowNanos {
        long nanoTime();
    }

    NodeSender(NodeAddress address, ProducerSettings settings, Owner owner, NowNanos clock) {
        this.address = address;
        this.settings = settings;
        this.owner = owner;
        this.clock = clock;
        this.headBytesMax = HEAD_BYTES_MAX + settings.transactionalId().getBytes(UTF_8).length;
        this.throttledNanos = clock.nanoTime();
        this.throttledUntilNanos = throttledNanos;
    }

    void open(ProduceLinks links) {
        link = links.open(address, this);
    }

    NodeAddress address() {
        return address;
    }

    /** Whether it takes more now. What is sent to a node that does not read would be stuck. */
    boolean isReady(long nowNanos) {
        ProduceLink current = link;
        return current != null && current.isReady() && nowNanos - throttledUntilNanos >= 0;
    }

    /** Messages that have not been answered as a whole. */
    int unansweredMessages() {
        return unansweredMessages;
    }

    /** Adds a batch to the message that is being gathered, and sends that if it is large enough. */
    void add(PartitionSender partition, ProducerBatch batch, long correlationId, long nowNanos) {
        batch.sending(correlationId);
        OutgoingBatch outgoing =
                new OutgoingBatch(
                        correlationId,
                        partition.topic(),
                        partition.topicId(),
                        partition.queue().partition(),
                        batch.bytes(settings.codec(), settings.isTransactional()),
                        batch.hasDeliveryTime());
        int bytes = outgoing.bytes().remaining() + outgoing.topic().length() + headBytesMax;
        if (!gathered.isEmpty() && gatheredBytes + bytes > ProducerSettings.TRANSPORT_BYTES_MAX) {
            transmit();
        }
        gathered.add(outgoing);
        gatheredBytes += bytes;
        if (settings.acks() == AckMode.NONE) {
            unanswerable.add(batch);
            unanswerablePartitions.add(partition);
        } else {
            message.unanswered++;
            attempts.put(correlationId, new Attempt(partition, batch, message, nowNanos));
        }
        if (gatheredBytes >= MESSAGE_BYTES) {
            transmit();
        }
    }

    /** Sends what was gathered. */
    void transmit() {
        ProduceLink current = link;
        if (gathered.isEmpty() || current == null) {
            return;
        }
        current.send(List.copyOf(gathered));
        gathered.clear();
        gatheredBytes = 0;
        if (message.unanswered > 0) {
            unansweredMessages++;
            message = new Message();
        }
        mayHaveUnread |= !unanswerable.isEmpty();
        for (int i = 0; i < unanswerable.size(); i++) {
            unanswerablePartitions.get(i).handedOver(unanswerable.get(i));
        }
        unanswerable.clear();
        unanswerablePartitions.clear();
    }

    /** The answer to this attempt is of no interest any more. */
    void forget(ProducerBatch batch) {
        end(batch.correlationId());
    }

    private @Nullable Attempt end(long correlationId) {
        Attempt attempt = attempts.remove(correlationId);
        if (attempt != null && --attempt.message().unanswered == 0) {
            unansweredMessages--;
        }
        return attempt;
    }

    @Override
    public void onReady() {
        owner.ready(address);
    }

    @Override
    public void onAccepted(
            long correlationId, long baseOffset, boolean duplicate, long appendTimeMillis) {
        answered();
        Attempt attempt = end(correlationId);
        if (attempt != null) {
            attempt.batch().appendedAt(appendTimeMillis);
            attempt.partition().accepted(attempt.batch(), baseOffset);
            owner.stir();
        }
    }

    @Override
    public void onRefused(long correlationId, RejectedException why) {
        answered();
        Attempt attempt = end(correlationId);
        if (attempt != null) {
            attempt.partition().refused(attempt.batch(), why, clock.nanoTime());
            owner.stir();
        }
    }

    @Override
    public void onThrottled(Duration rest) {
        answered();
        throttledNanos = clock.nanoTime();
        throttledUntilNanos = throttledNanos + rest.toNanos();
        owner.throttled(this, throttledNanos);
    }

    private void answered() {
        if (!answeredEver) {
            answeredEver = true;
            owner.works(address);
        }
    }

    @Override
    public void onClosed(boolean wasReady, RejectedException why) {
        close(why, wasReady && answeredEver);
    }

    /** Nothing more will be sent. What needs no answer has to be read before the stream ends. */
    void finish(long nowNanos) {
        ProduceLink current = link;
        if (current != null && mayHaveUnread) {
            finishing = true;
            finishedNanos = nowNanos;
            current.finish();
        }
    }

    /** Whether the node still reads what it was sent last. */
    boolean isFinishing() {
        return finishing && link != null;
    }

    /** Ends the stream if its oldest attempt has waited for too long, or its end. */
    void checkStalled(long nowNanos, long answerMaxNanos) {
        if (attempts.isEmpty() && !finishing) {
            return;
        }
        long sinceNanos =
                attempts.isEmpty()
                        ? finishedNanos
                        : attempts.values().iterator().next().sentNanos();
        boolean late = nowNanos - sinceNanos >= answerMaxNanos;
        if (late && nowNanos - throttledNanos >= answerMaxNanos) {
            close(
                    new RejectedException(ErrorCode.UNREACHABLE, address + " does not answer"),
                    false);
        }
    }

    /** Ends the stream; what is under way is unknown. */
    void close(RejectedException why, boolean usable) {
        ProduceLink current = link;
        link = null;
        if (current == null) {
            return;
        }
        current.close();
        List<Attempt> lost = List.copyOf(attempts.values());
        attempts.clear();
        unansweredMessages = 0;
        lost.forEach(attempt -> attempt.partition().lost(attempt.batch(), why));
        owner.closed(this, usable);
    }
}
