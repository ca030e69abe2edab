package io.kq.benchmark.scale.clients;

import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import io.kq.kafka.shaded.common.message.FindCoordinatorRequestData;
import io.kq.kafka.shaded.common.message.FindCoordinatorResponseData;
import io.kq.v1.FetchOffsetsRequest;
import io.kq.v1.FetchOffsetsResponse;
import io.kq.v1.GroupServiceGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * Grows the number of groups that commit, and prints what the nodes use at each size. Half of the
 * groups use gRPC and half Kafka's classic protocol. Fails if any request fails, or if a stored
 * offset differs from the last acknowledged one.
 *
 * <p>Arguments: a node's address, the process ids of all nodes, a topic with one partition, seconds
 * per measurement, and the sizes in ascending order.
 */
public final class ManyGroups {

    private static final int FIND_COORDINATOR_VERSION = 4;
    private static final int LOOKUPS_PER_REQUEST = 500;

    /** Consecutive groups whose gRPC members share a connection to each coordinator. */
    private static final int GROUPS_PER_CHANNEL = 600;

    private final Transport transport = new Transport();
    private final InetSocketAddress bootstrap;
    private final NodeProcesses nodes;
    private final String topic;
    private final Duration window;
    private final CommitLoad load = new CommitLoad();
    private final Map<String, InetSocketAddress> coordinators = new HashMap<>();
    private final Map<ChannelKey, Channel> channels = new HashMap<>();

    private record ChannelKey(InetSocketAddress coordinator, int number) {}

    private ManyGroups(String[] arguments) {
        bootstrap = Transport.address(arguments[0]);
        nodes = NodeProcesses.parse(arguments[1]);
        topic = arguments[2];
        window = Duration.ofSeconds(Long.parseLong(arguments[3]));
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        ManyGroups benchmark = new ManyGroups(arguments);
        int size = 0;
        for (int i = 4; i < arguments.length; i++) {
            int next = Integer.parseInt(arguments[i]);
            benchmark.join(size, next);
            // The first size also warms up the JIT compilers.
            Thread.sleep((size == 0 ? benchmark.window : CommitLoad.INTERVAL).toMillis());
            size = next;
            benchmark.measure(new Results("", size));
        }
        benchmark.finish(new Results("", size));
    }

    private static String group(int number) {
        return "group-" + number;
    }

    private void join(int from, int to) {
        findCoordinators(from, to);
        Requests.inParallel(
                from, to, i -> member(i).thenAccept(member -> load.add(group(i), member)));
    }

    private void findCoordinators(int from, int to) {
        KafkaConnection connection = Requests.bounded(transport.kafka(bootstrap)).join();
        for (int first = from; first < to; first += LOOKUPS_PER_REQUEST) {
            List<String> groups =
                    IntStream.range(first, Math.min(to, first + LOOKUPS_PER_REQUEST))
                            .mapToObj(ManyGroups::group)
                            .toList();
            var request = new FindCoordinatorRequestData().setCoordinatorKeys(groups);
            var response =
                    connection.call(
                            request, FIND_COORDINATOR_VERSION, new FindCoordinatorResponseData());
            for (var found : Requests.bounded(response).join().coordinators()) {
                KafkaConnection.check(found.errorCode());
                coordinators.put(found.key(), new InetSocketAddress(found.host(), found.port()));
            }
        }
        connection.close();
    }

    private InetSocketAddress coordinator(int number) {
        return coordinators.getOrDefault(group(number), bootstrap);
    }

    private Channel channel(int number) {
        return channels.computeIfAbsent(
                new ChannelKey(coordinator(number), number / GROUPS_PER_CHANNEL),
                key -> transport.grpc(key.coordinator()));
    }

    private CompletableFuture<Member> member(int number) {
        return number % 2 == 0
                ? GrpcMember.join(channel(number), group(number), topic)
                : transport
                        .kafka(coordinator(number))
                        .thenCompose(kafka -> ClassicMember.join(kafka, group(number), topic));
    }

    private void measure(Results results) throws IOException, InterruptedException {
        load.takeLatencyMicros();
        long startNanos = System.nanoTime();
        Duration cpuBefore = nodes.cpu();
        Thread.sleep(window.toMillis());
        double cpuMicros = nodes.cpu().minus(cpuBefore).toNanos() / 1e3;
        Histogram latencyMicros = load.takeLatencyMicros();
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        long commits = latencyMicros.getTotalCount();
        results.print("commit_rate", commits / seconds, "1/s");
        results.print("cpu", cpuMicros / 1e4 / seconds, "% of a core");
        results.print("cpu_per_commit", cpuMicros / commits, "us");
        results.print("commit_p50", latencyMicros.getValueAtPercentile(50) / 1e3, "ms");
        results.print("commit_p99", latencyMicros.getValueAtPercentile(99) / 1e3, "ms");
        results.print("threads", nodes.meanThreads(), "count");
        results.print("rss", nodes.meanResidentMib(), "MiB");
        results.print("heap", nodes.meanLiveHeapMib(), "MiB");
    }

    private void finish(Results results) throws IOException, InterruptedException {
        Thread.sleep(window.multipliedBy(2).toMillis());
        results.print("heap_later", nodes.meanLiveHeapMib(), "MiB");
        Map<String, Long> acknowledged = load.stop();
        List<Long> stored = Requests.inParallel(0, results.size(), this::storedOffset);
        long wrong =
                IntStream.range(0, stored.size())
                        .filter(i -> !stored.get(i).equals(acknowledged.get(group(i))))
                        .count();
        if (wrong > 0) {
            throw new IllegalStateException(
                    wrong + " groups do not have the offset that was acknowledged last");
        }
        results.print("wrong_offsets", (double) wrong, "count");
    }

    /** Completes with -1 if the group has none. */
    private CompletableFuture<Long> storedOffset(int number) {
        CompletableFuture<Long> offset = new CompletableFuture<>();
        GroupServiceGrpc.newStub(channel(number))
                .fetchOffsets(
                        FetchOffsetsRequest.newBuilder().setGroup(group(number)).build(),
                        new StreamObserver<>() {
                            @Override
                            public void onNext(FetchOffsetsResponse response) {
                                response.getOffsetsList()
                                        .forEach(stored -> offset.complete(stored.getOffset()));
                            }

                            @Override
                            public void onError(Throwable cause) {
                                offset.completeExceptionally(cause);
                            }

                            @Override
                            public void onCompleted() {
                                offset.complete(-1L);
                            }
                        });
        return offset;
    }
}
