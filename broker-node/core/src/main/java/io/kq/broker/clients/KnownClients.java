package io.kq.broker.clients;

import io.kq.broker.clients.KnownClient.Snapshot;
import io.kq.broker.clients.KnownClient.TopicUse;
import io.kq.runtime.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The clients of this node, within a fixed amount of heap. Disconnected ones stay for a day, so
 * that a nightly job counts as a user of its topics, but are the first to make room. Any thread.
 */
public final class KnownClients {

    static final long RETENTION_MILLIS = Duration.ofDays(1).toMillis();

    /** So that one client cannot take all the room. */
    static final int TOPICS_PER_CLIENT_MAX = 1000;

    /** Estimates of the heap, without the characters of names. */
    private static final int CLIENT_BYTES = 640;

    private static final int TOPIC_BYTES = 144;

    private static final long EXPIRY_INTERVAL_MILLIS = Duration.ofMinutes(1).toMillis();

    /**
     * The clients at one moment.
     *
     * @param sinceMillis no client that disconnected after this was forgotten
     * @param complete false: a client found no room within the retention
     */
    public record Listing(Stream<Snapshot> clients, long sinceMillis, boolean complete) {}

    private final long bytesMax;
    private final Predicate<String> topicExists;
    private final Clock clock;

    /** Read without the lock. */
    private final AtomicLong bytes = new AtomicLong();

    // All guarded by this.
    private final Map<ClientKey, KnownClient> clients = new HashMap<>();

    /** In the order in which they disconnected. */
    private final Set<KnownClient> disconnected = new LinkedHashSet<>();

    private long sinceMillis;
    private long expiredMillis;
    private long untrackedMillis = Long.MIN_VALUE;

    public KnownClients(long bytesMax, Predicate<String> topicExists, Clock clock) {
        this.bytesMax = bytesMax;
        this.topicExists = topicExists;
        this.clock = clock;
        this.sinceMillis = clock.epochMillis();
        this.expiredMillis = sinceMillis;
    }

    long nowMillis() {
        return clock.epochMillis();
    }

    boolean exists(String topic) {
        return topicExists.test(topic);
    }

    /** Counts a connection until {@link #disconnect}. Empty if there is no room for the client. */
    synchronized Optional<KnownClient> connect(ClientKey key) {
        KnownClient client = clients.get(key);
        if (client == null) {
            if (!reserve(size(key))) {
                untrackedMillis = nowMillis();
                return Optional.empty();
            }
            client = new KnownClient(this, key);
            clients.put(key, client);
        }
        client.connections.incrementAndGet();
        disconnected.remove(client);
        return Optional.of(client);
    }

    synchronized void disconnect(KnownClient client) {
        if (client.connections.decrementAndGet() == 0) {
            client.disconnectedMillis = nowMillis();
            disconnected.add(client);
        }
    }

    /** Returns whether the client has the topic now. */
    synchronized boolean addTopic(KnownClient client, String topic, TopicUse use) {
        if (client.topics.containsKey(topic)) {
            return true;
        }
        expireIfDue();
        if (client.topics.size() >= TOPICS_PER_CLIENT_MAX || !reserve(size(topic))) {
            return false;
        }
        // A request can outlive its connection, and with that the client's entry.
        if (!client.equals(clients.get(client.key()))) {
            bytes.addAndGet(-size(topic));
            return false;
        }
        client.topics.put(topic, use);
        return true;
    }

    private boolean reserve(long needed) {
        expireIfDue();
        while (bytes.get() + needed > bytesMax && !disconnected.isEmpty()) {
            forgetOldest();
        }
        if (bytes.get() + needed > bytesMax) {
            return false;
        }
        bytes.addAndGet(needed);
        return true;
    }

    private void expireIfDue() {
        long now = nowMillis();
        if (Math.abs(now - expiredMillis) < EXPIRY_INTERVAL_MILLIS) {
            return;
        }
        expiredMillis = now;
        long cutoff = now - RETENTION_MILLIS;
        while (!disconnected.isEmpty()
                && disconnected.iterator().next().disconnectedMillis < cutoff) {
            forgetOldest();
        }
        for (KnownClient client : clients.values()) {
            client.topics.forEach((topic, use) -> {
                if (!use.isProducedSince(cutoff) && !use.isConsumedSince(cutoff)) {
                    client.topics.remove(topic);
                    bytes.addAndGet(-size(topic));
                }
            });
        }
    }

    private void forgetOldest() {
        KnownClient client = disconnected.iterator().next();
        disconnected.remove(client);
        clients.remove(client.key());
        bytes.addAndGet(-size(client.key()));
        client.topics.keySet().forEach(topic -> bytes.addAndGet(-size(topic)));
        sinceMillis = Math.max(sinceMillis, client.disconnectedMillis);
    }

    private static long size(ClientKey key) {
        return CLIENT_BYTES + 2L * key.length();
    }

    private static long size(String topic) {
        return TOPIC_BYTES + (long) topic.length();
    }

    /** The estimated heap in use. */
    public long bytes() {
        return bytes.get();
    }

    /** The snapshots are taken as the stream is read, without the lock. */
    public synchronized Listing list() {
        expireIfDue();
        long cutoff = nowMillis() - RETENTION_MILLIS;
        return new Listing(
                List.copyOf(clients.values()).stream().map(client -> client.snapshot(cutoff)),
                Math.max(sinceMillis, cutoff),
                untrackedMillis < cutoff);
    }
}
