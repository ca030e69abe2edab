package io.kq.mirror.source;

import io.kq.mirror.source.SourceCluster.Broker;
import io.kq.mirror.source.SourceCluster.Route;
import io.kq.mirror.work.Cancellation;
import io.kq.protocol.TopicPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the source's metadata, offsets and batches. Every method may throw a {@link
 * SourceException}.
 */
public final class SourceConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SourceConnection.class);
    private static final short LAST_FETCH_WITHOUT_IDS = 12;

    private final ResponseMemory memory = new ResponseMemory();
    private final Wire wire;
    private final SourceMetadata metadata;
    private final FetchSettings settings;

    /** Where a fetch starts, and how much of the partition is of use. */
    public record Position(TopicPartition partition, Route route, long offset, int bytesMax) {
        public Position(TopicPartition partition, Route route, long offset) {
            this(partition, route, offset, Integer.MAX_VALUE);
        }
    }

    /** The limits of a fetch. The first batch arrives even if it is larger. */
    public record Limits(int waitMillis, int bytes, int partitionBytes, boolean committedOnly) {}

    public SourceConnection(SourceFile file, Cancellation cancellation) {
        List<Broker> bootstrap = new ArrayList<>();
        for (String address : file.find("bootstrap.servers").orElseThrow().split(",", -1)) {
            String host = Utils.getHost(address.strip());
            if (host == null
                    || !address.strip().matches(".+:\\d{1,5}")
                    || Utils.getPort(address.strip()) > 0xffff) {
                throw new SourceException(
                        "bootstrap.servers in " + file + " must be a list of HOST:PORT.");
            }
            bootstrap.add(new Broker(-1 - bootstrap.size(), host, Utils.getPort(address.strip())));
        }
        this.settings = FetchSettings.of(file);
        this.wire =
                file.open(config -> new Wire(new AdminClientConfig(config), memory, cancellation));
        this.metadata = new SourceMetadata(wire, bootstrap);
    }

    /** With all topics that the mirror's principal may describe. */
    public SourceCluster cluster() {
        return metadata.read(MetadataRequest.Builder.allTopics());
    }

    public SourceCluster cluster(Collection<String> topics) {
        return metadata.read(new MetadataRequest.Builder(List.copyOf(topics), false));
    }

    /** Those that all of the last responses list. A broker that is proven stale has no say. */
    List<Broker> liveBrokers() {
        return metadata.liveBrokers();
    }

    /** Probes the live brokers, and the leaders of these topics. */
    Map<Broker, ControllerContact> controllerContacts(
            List<SourceCluster.Topic> topics, Duration timeout) {
        Map<Integer, Broker> brokers = new HashMap<>();
        liveBrokers().forEach(broker -> brokers.put(broker.id(), broker));
        topics.stream()
                .flatMap(SourceCluster.Topic::leaders)
                .forEach(leader -> brokers.put(leader.id(), leader));
        return new ControllerProbe(wire, timeout)
                .run(brokers.values(), topics.stream().map(SourceCluster.Topic::name).findFirst());
    }

    /** The wait for a fetch of records that the source is known to have. */
    public Duration backlogWait() {
        return settings.backlogWait();
    }

    /**
     * Fetches partitions of one leader, which serves them in this order. A throttled response has
     * none.
     */
    public Map<TopicPartition, Fetched> fetch(List<Position> positions, Limits limits) {
        var wanted =
                new LinkedHashMap<
                        org.apache.kafka.common.TopicPartition, FetchRequest.PartitionData>();
        Map<Uuid, String> names = new HashMap<>();
        int partitionBytes = Math.min(limits.partitionBytes(), settings.partitionBytes());
        for (Position position : positions) {
            Route route = position.route();
            Uuid id = route.topicId().isEmpty() ? Uuid.ZERO_UUID : Uuid.fromString(route.topicId());
            names.put(id, position.partition().topic());
            wanted.put(
                    toKafka(position.partition()),
                    new FetchRequest.PartitionData(
                            id,
                            position.offset(),
                            -1,
                            Math.min(partitionBytes, position.bytesMax()),
                            Optional.of(route.leaderEpoch()).filter(epoch -> epoch >= 0)));
        }
        short version =
                names.containsKey(Uuid.ZERO_UUID)
                        ? LAST_FETCH_WITHOUT_IDS
                        : ApiKeys.FETCH.latestVersion();
        ClientResponse response =
                wire.fetch(
                        positions.get(0).route().leader(),
                        FetchRequest.Builder.forConsumer(version, limits.waitMillis(), 1, wanted)
                                .setMaxBytes(Math.min(limits.bytes(), settings.bytes()))
                                .isolationLevel(
                                        limits.committedOnly()
                                                ? IsolationLevel.READ_COMMITTED
                                                : IsolationLevel.READ_UNCOMMITTED),
                        limits.waitMillis());
        FetchResponse body = (FetchResponse) response.responseBody();
        if (body.error() != Errors.NONE) {
            throw new SourceException("The source responds with " + body.error().name() + ".");
        }
        Map<TopicPartition, Fetched> fetched = new HashMap<>();
        body.responseData(names, response.requestHeader().apiVersion())
                .forEach((partition, one) ->
                        fetched.put(
                                new TopicPartition(partition.topic(), partition.partition()),
                                fetched(one)));
        return fetched;
    }

    private static Fetched fetched(FetchResponseData.PartitionData one) {
        if (one.errorCode() != Errors.NONE.code()) {
            return Fetched.failed(Errors.forCode(one.errorCode()).name());
        }
        return new Fetched(
                "",
                one.logStartOffset(),
                one.lastStableOffset(),
                one.highWatermark(),
                ((MemoryRecords) FetchResponse.recordsOrFail(one)).buffer(),
                Stream.ofNullable(one.abortedTransactions())
                        .flatMap(List::stream)
                        .map(aborted ->
                                new Fetched.Aborted(aborted.producerId(), aborted.firstOffset()))
                        .toList());
    }

    /** Whether the last call failed for the size of its response. */
    public boolean lackedMemory() {
        return memory.refusedBytes() > 0;
    }

    /** Whether that response has a batch that no node could store. */
    public boolean exceededLimit() {
        return memory.refusedBytes() > ResponseMemory.RESPONSE_BYTES_MAX;
    }

    /** The log start offsets of those partitions whose leaders tell them. */
    public Map<TopicPartition, Long> startOffsets(Map<TopicPartition, Route> routes) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        for (var led : byLeader(routes).entrySet()) {
            starts.putAll(
                    offsets(led.getKey(), led.getValue(), ListOffsetsRequest.EARLIEST_TIMESTAMP));
        }
        return starts;
    }

    /**
     * The same for the high watermarks. Those of a leader that is unreachable or unconfirmed are
     * left out.
     */
    public Map<TopicPartition, Long> endOffsets(
            SourceCluster cluster, Collection<TopicPartition> partitions) {
        Map<TopicPartition, Route> routes = new HashMap<>();
        partitions.forEach(partition ->
                cluster.route(partition).ifPresent(route -> routes.put(partition, route)));
        routes.keySet().removeAll(cluster.unconfirmed());
        Map<TopicPartition, Long> ends = new HashMap<>();
        for (var led : byLeader(routes).entrySet()) {
            try {
                ends.putAll(
                        offsets(led.getKey(), led.getValue(), ListOffsetsRequest.LATEST_TIMESTAMP));
            } catch (SourceException e) {
                LOG.debug("Failed to read the source's ends reason={}", e.getMessage());
            }
        }
        return ends;
    }

    private static Map<Broker, Map<TopicPartition, Route>> byLeader(
            Map<TopicPartition, Route> routes) {
        return routes.entrySet().stream()
                .collect(
                        Collectors.groupingBy(
                                route -> route.getValue().leader(),
                                Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private Map<TopicPartition, Long> offsets(
            Broker leader, Map<TopicPartition, Route> routes, long timestamp) {
        var wanted = new HashMap<org.apache.kafka.common.TopicPartition, ListOffsetsPartition>();
        routes.forEach((partition, route) ->
                wanted.put(
                        toKafka(partition),
                        new ListOffsetsPartition()
                                .setPartitionIndex(partition.partition())
                                .setCurrentLeaderEpoch(route.leaderEpoch())
                                .setTimestamp(timestamp)));
        var request =
                ListOffsetsRequest.Builder.forConsumer(true, IsolationLevel.READ_UNCOMMITTED)
                        .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(wanted));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (var topic :
                ((ListOffsetsResponse) wire.call(leader, request).responseBody()).topics()) {
            for (var one : topic.partitions()) {
                if (one.errorCode() == Errors.NONE.code() && one.offset() >= 0) {
                    offsets.put(
                            new TopicPartition(topic.name(), one.partitionIndex()), one.offset());
                }
            }
        }
        return offsets;
    }

    private static org.apache.kafka.common.TopicPartition toKafka(TopicPartition partition) {
        return new org.apache.kafka.common.TopicPartition(partition.topic(), partition.partition());
    }

    /** The last response is no longer used. The next call implies that. */
    public void release() {
        memory.reset();
    }

    @Override
    public void close() {
        wire.close();
    }
}
