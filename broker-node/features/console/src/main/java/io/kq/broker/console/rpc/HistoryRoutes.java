package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;

import io.kq.broker.console.rpc.Route.Reply;
import io.kq.broker.history.rpc.HistoryReader;
import io.kq.internal.v1.HistoryLine;
import io.kq.internal.v1.HistoryScope;
import io.kq.internal.v1.ReadHistoryRequest;
import io.kq.internal.v1.ReadHistoryResponse;
import io.kq.v1.GetTrafficRequest;
import io.kq.v1.GroupSummary;
import io.kq.v1.ListGroupsResponse;
import io.kq.v1.ListTopicsResponse;
import io.kq.v1.Topic;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TrafficServiceGrpc;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What was, over time. The memory knows no users: so the services are asked first for what the
 * lines are about, and refuse whom they refuse.
 */
final class HistoryRoutes {

    private static final List<String> LISTING_PARAMETERS =
            List.of("search", "pageSize", "pageToken");

    private final HistoryReader history;
    private final TopicVisibility visibility;

    HistoryRoutes(HistoryReader history, TopicVisibility visibility) {
        this.visibility = visibility;
        this.history = history;
    }

    List<Route> all() {
        return List.of(
                get("history/cluster", this::cluster),
                get("history/topics", this::topics),
                get(
                        "history/topics/*",
                        (call, node) -> {
                            Topic seen = TopicRoutes.topic(call.from(1), node);
                            return line(call, HistoryScope.HISTORY_SCOPE_TOPIC, seen.getName());
                        }),
                get("history/groups", this::groups),
                get("history/groups/*", this::group));
    }

    private Reply group(ApiCall call, OwnNode node) {
        String name = GroupRoutes.group(call.from(1), node).getSummary().getGroup();
        ReadHistoryResponse all = read(call, HistoryScope.HISTORY_SCOPE_GROUP, name);
        Optional<Predicate<String>> visible = visibility.of(call.asker());
        if (visible.isEmpty()) {
            return reply(all);
        }
        // Not every partition has a line, so the total can include a topic that no line names.
        boolean hidesNothing =
                Stream.of(all, lagByTopic(Set.of(name)))
                        .flatMap(response -> response.getLinesList().stream())
                        .map(HistoryLine::getTopic)
                        .allMatch(visible.get().or(String::isEmpty));
        return reply(hidesNothing ? all : showing(all, visible.get()));
    }

    /** The lines of the visible topics, after each group's total of only those. */
    static ReadHistoryResponse showing(ReadHistoryResponse all, Predicate<String> visible) {
        List<HistoryLine> parts =
                all.getLinesList().stream()
                        .filter(line -> !line.getTopic().isEmpty() && visible.test(line.getTopic()))
                        .toList();
        Map<String, HistoryLine> totals = new TreeMap<>();
        for (HistoryLine part : parts) {
            totals.merge(
                    part.getGroup(),
                    part.toBuilder().clearTopic().setPartition(-1).build(),
                    HistoryRoutes::plus);
        }
        return all.toBuilder().clearLines().addAllLines(totals.values()).addAllLines(parts).build();
    }

    private static HistoryLine plus(HistoryLine total, HistoryLine part) {
        HistoryLine.Builder sum = total.toBuilder();
        for (int i = 0; i < Math.min(total.getValuesCount(), part.getValuesCount()); i++) {
            if (!Float.isNaN(part.getValues(i))) {
                float before = Float.isNaN(total.getValues(i)) ? 0 : total.getValues(i);
                sum.setValues(i, before + part.getValues(i));
            }
        }
        return sum.build();
    }

    private ReadHistoryResponse lagByTopic(Set<String> groups) {
        return history.read(
                        ReadHistoryRequest.newBuilder()
                                .setScope(HistoryScope.HISTORY_SCOPE_GROUPS_NOW)
                                .setByTopic(true)
                                .addAllNames(groups)
                                .build())
                .join();
    }

    /** What all topics and groups come to is the cluster's: who may describe it may know. */
    private Reply cluster(ApiCall call, OwnNode node) {
        node.ask(
                TrafficServiceGrpc.getGetTrafficMethod(),
                GetTrafficRequest.newBuilder().setThisNodeOnly(true).build());
        return line(call, HistoryScope.HISTORY_SCOPE_CLUSTER, "");
    }

    private Reply line(ApiCall call, HistoryScope scope, String name) {
        return reply(read(call, scope, name));
    }

    private ReadHistoryResponse read(ApiCall call, HistoryScope scope, String name) {
        return history.read(
                        ReadHistoryRequest.newBuilder()
                                .setScope(scope)
                                .setName(name)
                                .setDay(call.parameter("span", "hour").equals("day"))
                                .setAfterMs(call.number("after").orElse(0))
                                .build())
                .join();
    }

    /** The last value may still change: who reads on gets it again. */
    private static Reply reply(ReadHistoryResponse found) {
        int length = found.getLinesCount() == 0 ? 0 : found.getLines(0).getValuesCount();
        long lastMillis = found.getFirstMs() + found.getStepMs() * (length - 1);
        return length == 0
                ? new Reply(found)
                : new Reply(found, Map.of("after", Long.toString(lastMillis - found.getStepMs())));
    }

    private Reply topics(ApiCall call, OwnNode node) {
        return new Reply(
                now(call, HistoryScope.HISTORY_SCOPE_TOPICS_NOW, one -> topicNames(one, node)));
    }

    private Reply groups(ApiCall call, OwnNode node) {
        ReadHistoryResponse totals =
                now(call, HistoryScope.HISTORY_SCOPE_GROUPS_NOW, one -> groupNames(one, node));
        Optional<Predicate<String>> visible = visibility.of(call.asker());
        if (visible.isEmpty() || totals.getLinesCount() == 0) {
            return new Reply(totals);
        }
        Set<String> groups =
                totals.getLinesList().stream()
                        .map(HistoryLine::getGroup)
                        .collect(Collectors.toSet());
        ReadHistoryResponse parts = showing(lagByTopic(groups), visible.get());
        ReadHistoryResponse.Builder shown = parts.toBuilder().clearLines();
        parts.getLinesList().stream()
                .filter(line -> line.getTopic().isEmpty())
                .forEach(shown::addLines);
        return new Reply(shown.build());
    }

    /** One page of the topics or groups that the caller can see. */
    private record NamePage(List<String> names, String nextToken) {}

    private static NamePage topicNames(ApiCall call, OwnNode node) {
        ListTopicsResponse page =
                node.ask(
                        TopicServiceGrpc.getListTopicsMethod(),
                        TopicRoutes.listing(call).setExcludePartitions(true).build());
        return new NamePage(
                page.getTopicsList().stream().map(Topic::getName).toList(),
                page.getNextPageToken());
    }

    private static NamePage groupNames(ApiCall call, OwnNode node) {
        ListGroupsResponse page = GroupRoutes.page(call, node);
        return new NamePage(
                page.getGroupsList().stream().map(GroupSummary::getGroup).toList(),
                page.getNextPageToken());
    }

    /**
     * The current values of what the caller can see: of the listing's page if the call has a
     * listing's parameters, else of everything, as scripts written for version 0.1.0 expect.
     */
    private ReadHistoryResponse now(
            ApiCall call, HistoryScope scope, Function<ApiCall, NamePage> listing) {
        ReadHistoryRequest.Builder request = ReadHistoryRequest.newBuilder().setScope(scope);
        Set<String> seen;
        if (LISTING_PARAMETERS.stream().anyMatch(call.query()::containsKey)) {
            seen = Set.copyOf(listing.apply(call).names());
            request.addAllNames(seen);
        } else {
            seen = allNames(call, listing);
        }
        ReadHistoryResponse all = history.read(request.build()).join();
        ReadHistoryResponse.Builder shown = all.toBuilder().clearLines();
        all.getLinesList().stream()
                .filter(line -> seen.contains(line.getTopic() + line.getGroup()))
                .forEach(shown::addLines);
        return shown.build();
    }

    private static Set<String> allNames(ApiCall call, Function<ApiCall, NamePage> listing) {
        String size = Integer.toString(ApiCall.PAGE_SIZE_MAX);
        Set<String> names = new HashSet<>();
        String token = "";
        do {
            NamePage page = listing.apply(call.with(Map.of("pageSize", size, "pageToken", token)));
            names.addAll(page.names());
            token = page.nextToken();
        } while (!token.isEmpty());
        return names;
    }
}
