package io.kq.broker.clients;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** One client's counters and topics. Any thread; only a topic's first use takes a lock. */
public final class KnownClient implements ClientActivity {

    private static final long NEVER = Long.MIN_VALUE;

    /** Times are this coarse, so that the threads of a client seldom write to the same field. */
    private static final long PRECISION_MILLIS = 1000;

    static final class TopicUse {
        private volatile long producedMillis = NEVER;
        private volatile long consumedMillis = NEVER;
        private final AtomicInteger streams = new AtomicInteger();

        boolean isProducedSince(long millis) {
            return producedMillis >= millis;
        }

        boolean isConsumedSince(long millis) {
            return consumedMillis >= millis || streams.get() > 0;
        }
    }

    /**
     * A client at one moment.
     *
     * @param moreTopics it used topics that are not tracked
     */
    public record Snapshot(
            ClientKey key,
            int connections,
            long receivedBytes,
            long sentBytes,
            long lastActiveMillis,
            Set<String> produced,
            Set<String> consumed,
            boolean moreTopics) {}

    private final KnownClients owner;
    private final ClientKey key;
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();
    private volatile long lastActiveMillis;
    private volatile long untrackedTopicMillis = NEVER;

    // These three change only under the owner's lock.
    final Map<String, TopicUse> topics = new ConcurrentHashMap<>();

    final AtomicInteger connections = new AtomicInteger();
    long disconnectedMillis;

    KnownClient(KnownClients owner, ClientKey key) {
        this.owner = owner;
        this.key = key;
        this.lastActiveMillis = owner.nowMillis();
    }

    ClientKey key() {
        return key;
    }

    void disconnect() {
        owner.disconnect(this);
    }

    @Override
    public void received(long bytes) {
        receivedBytes.add(bytes);
        touch();
    }

    @Override
    public void sent(long bytes) {
        sentBytes.add(bytes);
        touch();
    }

    private void touch() {
        long now = owner.nowMillis();
        if (Math.abs(now - lastActiveMillis) >= PRECISION_MILLIS) {
            lastActiveMillis = now;
        }
    }

    @Override
    public void produces(String topic) {
        TopicUse use = use(topic);
        if (use.producedMillis != lastActiveMillis) {
            use.producedMillis = lastActiveMillis;
        }
    }

    @Override
    public void consumes(String topic) {
        TopicUse use = use(topic);
        if (use.consumedMillis != lastActiveMillis) {
            use.consumedMillis = lastActiveMillis;
        }
    }

    /** Counts the topic as consumed until the result is run, which must happen once. */
    public Runnable openStream(String topic) {
        TopicUse use = use(topic);
        use.streams.incrementAndGet();
        return () -> {
            use.consumedMillis = owner.nowMillis();
            use.streams.decrementAndGet();
        };
    }

    private TopicUse use(String topic) {
        TopicUse use = topics.get(topic);
        if (use != null) {
            return use;
        }
        TopicUse added = new TopicUse();
        if (!owner.exists(topic)) {
            return added;
        }
        // A client without room would otherwise take the lock in every request.
        if (untrackedTopicMillis == lastActiveMillis || !owner.addTopic(this, topic, added)) {
            untrackedTopicMillis = lastActiveMillis;
        }
        return topics.getOrDefault(topic, added);
    }

    Snapshot snapshot(long sinceMillis) {
        Set<String> produced = new HashSet<>();
        Set<String> consumed = new HashSet<>();
        topics.forEach((topic, use) -> {
            if (use.isProducedSince(sinceMillis)) {
                produced.add(topic);
            }
            if (use.isConsumedSince(sinceMillis)) {
                consumed.add(topic);
            }
        });
        return new Snapshot(
                key,
                connections.get(),
                receivedBytes.sum(),
                sentBytes.sum(),
                lastActiveMillis,
                produced,
                consumed,
                untrackedTopicMillis >= sinceMillis);
    }
}
