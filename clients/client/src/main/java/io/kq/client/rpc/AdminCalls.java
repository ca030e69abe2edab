package io.kq.client.rpc;

import io.kq.client.admin.ClientList;
import io.kq.client.admin.ClusterDescription;
import io.kq.client.admin.CreationOutcome;
import io.kq.client.admin.HealthReport;
import io.kq.client.admin.NewTopic;
import io.kq.client.admin.NodeAnswer;
import io.kq.client.admin.ProbeStep;
import io.kq.client.admin.TopicCreated;
import io.kq.client.admin.TopicDescription;
import io.kq.client.admin.TopicPage;
import io.kq.client.admin.TrafficCounts;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.RandomSource;
import io.kq.v1.ClientServiceGrpc;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.CreateTopicRequest;
import io.kq.v1.CreateTopicsRequest;
import io.kq.v1.DeleteTopicRequest;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.GetMetadataResponse;
import io.kq.v1.GetTopicRequest;
import io.kq.v1.GetTrafficRequest;
import io.kq.v1.ListBrokersRequest;
import io.kq.v1.ListClientsRequest;
import io.kq.v1.ListTopicsRequest;
import io.kq.v1.ListTopicsResponse;
import io.kq.v1.ProbeClusterRequest;
import io.kq.v1.ProbeServiceGrpc;
import io.kq.v1.Topic;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TrafficServiceGrpc;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The administrative calls in kq's own values. Any thread; futures complete on the loop. */
public final class AdminCalls {

    /** Of lists, and topics in one request. */
    private static final int PAGE_SIZE = 1000;

    private final UnaryCalls calls;
    private final RandomSource random;

    public AdminCalls(UnaryCalls calls, RandomSource random) {
        this.calls = calls;
        this.random = random;
    }

    public CompletableFuture<TopicCreated> createTopic(NewTopic topic) {
        String requestId = random.nextUuid().toString();
        CreateTopicRequest request = AdminMapping.toProto(topic, requestId);
        return calls.call(TopicServiceGrpc.getCreateTopicMethod(), request, requestId)
                .thenApply(AdminMapping::created);
    }

    /** One outcome for each, by name; a call that fails is a refusal of each of its topics. */
    public CompletableFuture<Map<String, CreationOutcome>> createTopics(
            Collection<NewTopic> topics) {
        return inPages(
                topics,
                page -> createPage(page).exceptionally(failure -> refusedAll(page, failure)));
    }

    private static Map<String, CreationOutcome> refusedAll(List<NewTopic> topics, Throwable why) {
        CreationOutcome refused =
                new CreationOutcome(
                        false, List.of(), Optional.of(RejectionCodec.fromThrowable(why)));
        return topics.stream().collect(Collectors.toMap(NewTopic::name, topic -> refused));
    }

    private CompletableFuture<Map<String, CreationOutcome>> createPage(List<NewTopic> topics) {
        CreateTopicsRequest.Builder request = CreateTopicsRequest.newBuilder();
        UUID first = random.nextUuid(); // the others follow it: a thousand random ones take longer
        for (int i = 0; i < topics.size(); i++) {
            UUID id = new UUID(first.getMostSignificantBits(), first.getLeastSignificantBits() + i);
            request.addTopics(AdminMapping.toProto(topics.get(i), id.toString()));
        }
        return calls.call(
                        TopicServiceGrpc.getCreateTopicsMethod(), request.build(), first.toString())
                .thenApply(response -> {
                    Map<String, CreationOutcome> outcomes = new HashMap<>();
                    for (int i = 0; i < topics.size(); i++) {
                        outcomes.put(
                                topics.get(i).name(), AdminMapping.outcome(response.getResults(i)));
                    }
                    return outcomes;
                });
    }

    /** As many calls as it takes, one after the other: each has the time of a call for itself. */
    private static <T, R> CompletableFuture<Map<String, R>> inPages(
            Collection<T> all, Function<List<T>, CompletableFuture<Map<String, R>>> call) {
        List<T> ordered = List.copyOf(all);
        CompletableFuture<Map<String, R>> result = CompletableFuture.completedFuture(Map.of());
        for (int from = 0; from < ordered.size(); from += PAGE_SIZE) {
            List<T> page = ordered.subList(from, Math.min(from + PAGE_SIZE, ordered.size()));
            result =
                    result.thenCompose(
                            before -> call.apply(page).thenApply(more -> union(before, more)));
        }
        return result;
    }

    private static <R> Map<String, R> union(Map<String, R> some, Map<String, R> others) {
        Map<String, R> all = new TreeMap<>(some);
        all.putAll(others);
        return all;
    }

    public CompletableFuture<Void> deleteTopic(String name) {
        String requestId = random.nextUuid().toString();
        DeleteTopicRequest request =
                DeleteTopicRequest.newBuilder().setRequestId(requestId).setName(name).build();
        return calls.call(TopicServiceGrpc.getDeleteTopicMethod(), request, requestId)
                .thenApply(response -> null);
    }

    public CompletableFuture<List<TopicDescription>> listTopics() {
        return listTopics(List.of());
    }

    private CompletableFuture<List<TopicDescription>> listTopics(List<String> names) {
        return Pages.all(
                token -> listTopicPage(names, token),
                TopicPage::nextPageToken,
                page -> page.topics().stream());
    }

    /**
     * One page.
     *
     * @param names only these; empty: all
     */
    public CompletableFuture<TopicPage> listTopicPage(List<String> names, String pageToken) {
        return calls.call(
                        TopicServiceGrpc.getListTopicsMethod(),
                        listing(pageToken).addAllNames(names).build())
                .thenApply(page ->
                        new TopicPage(
                                page.getTopicsList().stream().map(AdminMapping::topic).toList(),
                                page.getNextPageToken()));
    }

    /** What {@code KqAdmin.listTopicNames} says. */
    public CompletableFuture<List<String>> listTopicNames(boolean includeInternal) {
        return Pages.all(
                token ->
                        calls.call(
                                TopicServiceGrpc.getListTopicsMethod(),
                                listing(token)
                                        .setExcludePartitions(true)
                                        .setExcludeInternal(!includeInternal)
                                        .build()),
                ListTopicsResponse::getNextPageToken,
                page -> page.getTopicsList().stream().map(Topic::getName));
    }

    /** Every topic carries it, so it needs no right to describe configs. */
    public CompletableFuture<Integer> defaultMinInsyncReplicas() {
        ListTopicsRequest first = listing("").setPageSize(1).setExcludePartitions(true).build();
        return calls.call(TopicServiceGrpc.getListTopicsMethod(), first)
                .thenApply(page ->
                        page.getTopicsCount() == 0
                                ? 0
                                : page.getTopics(0).getDefaultMinInsyncReplicas());
    }

    private static ListTopicsRequest.Builder listing(String pageToken) {
        return ListTopicsRequest.newBuilder().setPageSize(PAGE_SIZE).setPageToken(pageToken);
    }

    public CompletableFuture<TopicDescription> describeTopic(String name) {
        GetTopicRequest request = GetTopicRequest.newBuilder().setName(name).build();
        return calls.call(TopicServiceGrpc.getGetTopicMethod(), request)
                .thenApply(response -> AdminMapping.topic(response.getTopic()));
    }

    /** Those that exist, by name. */
    public CompletableFuture<Map<String, TopicDescription>> describeTopics(
            Collection<String> names) {
        return inPages(names, this::describePage);
    }

    private CompletableFuture<Map<String, TopicDescription>> describePage(List<String> names) {
        return listTopics(names)
                .thenApply(topics ->
                        topics.stream()
                                .collect(
                                        Collectors.toMap(
                                                TopicDescription::name, Function.identity())));
    }

    public CompletableFuture<ClusterDescription> describeCluster() {
        // An older node does not count the topics, so they have to be fetched.
        CompletableFuture<GetMetadataResponse> metadata =
                getMetadata(true)
                        .thenCompose(brief ->
                                brief.hasTopicCount()
                                        ? CompletableFuture.completedFuture(brief)
                                        : getMetadata(false));
        return metadata.thenCompose(cluster ->
                calls.call(
                                ClusterServiceGrpc.getListBrokersMethod(),
                                ListBrokersRequest.getDefaultInstance())
                        .thenApply(brokers -> AdminMapping.cluster(cluster, brokers)));
    }

    private CompletableFuture<GetMetadataResponse> getMetadata(boolean excludeTopics) {
        return calls.call(
                ClusterServiceGrpc.getGetMetadataMethod(),
                GetMetadataRequest.newBuilder().setExcludeTopics(excludeTopics).build());
    }

    /** What {@code KqAdmin.traffic} says. */
    public CompletableFuture<List<TrafficCounts>> traffic() {
        return calls.call(
                        TrafficServiceGrpc.getGetTrafficMethod(),
                        GetTrafficRequest.getDefaultInstance())
                .thenApply(response ->
                        response.getNodesList().stream().map(AdminMapping::traffic).toList());
    }

    /** Implements {@code KqAdmin.listClients}. */
    public CompletableFuture<ClientList> listClients(ClientList.Filter filter) {
        ListClientsRequest request =
                ListClientsRequest.newBuilder()
                        .setTopic(filter.topic())
                        .setSearch(filter.search())
                        .setConnectedOnly(filter.connectedOnly())
                        .build();
        return calls.callNewer(ClientServiceGrpc.getListClientsMethod(), request)
                .thenApply(AdminMapping::clients);
    }

    /** What {@code KqAdmin.askNode} says. */
    public CompletableFuture<NodeAnswer> askNode() {
        return getMetadata(true).thenApply(AdminMapping::answer);
    }

    public CompletableFuture<ClusterDescription.Health> health() {
        return healthReport().thenApply(HealthReport::summary);
    }

    public CompletableFuture<HealthReport> healthReport() {
        return calls.call(
                        ClusterServiceGrpc.getGetHealthMethod(),
                        GetHealthRequest.getDefaultInstance())
                .thenApply(HealthMapping::report);
    }

    public CompletableFuture<List<ProbeStep>> probeCluster() {
        return calls.callNewer(
                        ProbeServiceGrpc.getProbeClusterMethod(),
                        ProbeClusterRequest.getDefaultInstance())
                .thenApply(HealthMapping::steps);
    }
}
