package io.kq.benchmark.scale.clients;

import io.kq.v1.ListOffsetsRequest;
import io.kq.v1.LogServiceGrpc;
import io.kq.v1.OffsetQuery;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Grows the number of connections to one node, and prints what the node uses at each size. Fails if
 * any request fails, or if the log does not have as many records as were acknowledged.
 *
 * <p>Arguments: {@code grpc} or {@code kafka}, the node's address, its process id, an empty topic
 * with one partition, seconds per measurement, and the sizes in ascending order.
 */
public final class ManyConnections {

    private static final int REQUESTS_PER_SECOND = 2_000;
    private static final int WARM_UP_CONNECTIONS = 300;
    private static final int RECORD_BYTES = 100;

    private static final Duration CLOSING_MAX = Duration.ofMinutes(1);
    private static final Duration CLOSING_POLL = Duration.ofSeconds(1);

    /** What an idle node uses, with a margin. Closing connections takes a whole core. */
    private static final Duration IDLE_CPU_PER_POLL = Duration.ofMillis(150);

    private final Transport transport = new Transport();
    private final String protocol;
    private final InetSocketAddress address;
    private final NodeProcesses node;
    private final String topic;
    private final Duration window;
    private final List<Producer> producers = new ArrayList<>();
    private final byte[] value = new byte[RECORD_BYTES];
    private long acknowledged;

    private ManyConnections(String[] arguments) {
        protocol = arguments[0];
        address = Transport.address(arguments[1]);
        node = NodeProcesses.parse(arguments[2]);
        topic = arguments[3];
        window = Duration.ofSeconds(Long.parseLong(arguments[4]));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<Integer> sizes =
                List.of(arguments).subList(5, arguments.length).stream()
                        .map(Integer::valueOf)
                        .toList();
        new ManyConnections(arguments).run(sizes);
    }

    private void run(List<Integer> sizes) throws IOException, InterruptedException {
        connect(WARM_UP_CONNECTIONS);
        produce();
        double baseHeapMib = heapMibAfterClosing();
        for (int size : sizes) {
            measure(new Results(protocol + "_", size), baseHeapMib);
        }
        Results last = new Results(protocol + "_", sizes.get(sizes.size() - 1));
        last.print("heap_retained", heapMibAfterClosing() - baseHeapMib, "MiB");
        long stored = endOffset();
        if (stored != acknowledged) {
            throw new IllegalStateException(
                    acknowledged + " records were acknowledged, but the log has " + stored);
        }
    }

    private void measure(Results results, double baseHeapMib)
            throws IOException, InterruptedException {
        int added = results.size() - producers.size();
        Duration start = node.cpu();
        connect(results.size());
        Duration connected = node.cpu();
        results.print("cpu_per_connect", micros(connected.minus(start)) / added, "us");

        int requests = produce();
        results.print("cpu_per_request", micros(node.cpu().minus(connected)) / requests, "us");
        results.print("threads", node.meanThreads(), "count");
        results.print("rss", node.meanResidentMib(), "MiB");

        Duration idle = node.cpu();
        Thread.sleep(window.toMillis());
        results.print(
                "idle_cpu", 100 * micros(node.cpu().minus(idle)) / micros(window), "% of a core");

        double heapMib = node.meanLiveHeapMib();
        results.print("heap", heapMib, "MiB");
        results.print(
                "heap_per_connection", (heapMib - baseHeapMib) * 1024 / results.size(), "KiB");
    }

    private static double micros(Duration time) {
        return time.toNanos() / 1e3;
    }

    /** A connection counts once it has written a record. */
    private void connect(int size) {
        List<Producer> added =
                Requests.inParallel(
                        producers.size(),
                        size,
                        i ->
                                open().thenCompose(opened ->
                                        opened.send(value).thenApply(sent -> opened)));
        producers.addAll(added);
        acknowledged += added.size();
    }

    private CompletableFuture<Producer> open() {
        return switch (protocol) {
            case "grpc" ->
                    CompletableFuture.completedFuture(
                            new GrpcProducer(transport.grpc(address), topic));
            case "kafka" ->
                    transport.kafka(address).thenApply(kafka -> new KafkaProducer(kafka, topic));
            default ->
                    throw new IllegalArgumentException(
                            "the protocol is grpc or kafka, not " + protocol);
        };
    }

    /** The same rate at every size, over all connections in turn. Returns the request count. */
    private int produce() {
        int count = REQUESTS_PER_SECOND * (int) window.toSeconds();
        Requests.atRate(
                count, REQUESTS_PER_SECOND, i -> producers.get(i % producers.size()).send(value));
        acknowledged += count;
        return count;
    }

    private double heapMibAfterClosing() throws IOException, InterruptedException {
        producers.forEach(Producer::close);
        producers.clear();
        awaitIdleNode();
        return node.meanLiveHeapMib();
    }

    private void awaitIdleNode() throws InterruptedException {
        for (long poll = 0; poll < CLOSING_MAX.dividedBy(CLOSING_POLL); poll++) {
            Duration before = node.cpu();
            Thread.sleep(CLOSING_POLL.toMillis());
            if (node.cpu().minus(before).compareTo(IDLE_CPU_PER_POLL) < 0) {
                return;
            }
        }
        throw new IllegalStateException("the node stays busy after all connections have closed");
    }

    private long endOffset() {
        OffsetQuery.Builder latest = OffsetQuery.newBuilder().setTopic(topic).setLatest(true);
        return LogServiceGrpc.newBlockingStub(transport.grpc(address))
                .withDeadlineAfter(30, TimeUnit.SECONDS)
                .listOffsets(ListOffsetsRequest.newBuilder().addQueries(latest).build())
                .getAnswers(0)
                .getOffset();
    }
}
