package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;

import io.kq.broker.console.rpc.Route.Reply;
import io.kq.broker.history.rpc.HistoryReader;
import io.kq.internal.v1.HistoryScope;
import io.kq.internal.v1.ReadHistoryRequest;
import io.kq.internal.v1.ReadHistoryResponse;
import io.kq.v1.GetTrafficRequest;
import io.kq.v1.GroupSummary;
import io.kq.v1.ListTopicsResponse;
import io.kq.v1.Topic;
import io.kq.v1.TopicServiceGrpc;
import io.kq.v1.TrafficServiceGrpc;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What was, over time. The memory knows no users: so the services are asked first for what the
 * lines are about, and refuse whom they refuse.
 */
final class HistoryRoutes {

    private final HistoryReader history;

    HistoryRoutes(HistoryReader history) {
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
                get(
                        "history/groups/*",
                        (call, node) -> {
                            String seen =
                                    GroupRoutes.group(call.from(1), node).getSummary().getGroup();
                            return line(call, HistoryScope.HISTORY_SCOPE_GROUP, seen);
                        }));
    }

    /** What all topics and groups come to is the cluster's: who may describe it may know. */
    private Reply cluster(ApiCall call, OwnNode node) {
        node.ask(
                TrafficServiceGrpc.getGetTrafficMethod(),
                GetTrafficRequest.newBuilder().setThisNodeOnly(true).build());
        return line(call, HistoryScope.HISTORY_SCOPE_CLUSTER, "");
    }

    /** The last value may still change: who reads on gets it again. */
    private Reply line(ApiCall call, HistoryScope scope, String name) {
        ReadHistoryResponse found =
                history.read(
                                ReadHistoryRequest.newBuilder()
                                        .setScope(scope)
                                        .setName(name)
                                        .setDay(call.parameter("span", "hour").equals("day"))
                                        .setAfterMs(call.number("after").orElse(0))
                                        .build())
                        .join();
        int length = found.getLinesCount() == 0 ? 0 : found.getLines(0).getValuesCount();
        long lastMillis = found.getFirstMs() + found.getStepMs() * (length - 1);
        return length == 0
                ? new Reply(found)
                : new Reply(found, Map.of("after", Long.toString(lastMillis - found.getStepMs())));
    }

    /** Of the topics that {@code topics} lists with the same parameters. */
    private Reply topics(ApiCall call, OwnNode node) {
        ListTopicsResponse page =
                node.ask(
                        TopicServiceGrpc.getListTopicsMethod(),
                        TopicRoutes.listing(call).setExcludePartitions(true).build());
        return now(
                HistoryScope.HISTORY_SCOPE_TOPICS_NOW,
                page.getTopicsList().stream().map(Topic::getName).collect(Collectors.toSet()));
    }

    /** Of the groups that {@code groups} lists with the same parameters. */
    private Reply groups(ApiCall call, OwnNode node) {
        return now(
                HistoryScope.HISTORY_SCOPE_GROUPS_NOW,
                GroupRoutes.page(call, node).getGroupsList().stream()
                        .map(GroupSummary::getGroup)
                        .collect(Collectors.toSet()));
    }

    /** Only of topics or groups that the caller can see. */
    private Reply now(HistoryScope scope, Set<String> seen) {
        ReadHistoryResponse all =
                history.read(
                                ReadHistoryRequest.newBuilder()
                                        .setScope(scope)
                                        .addAllNames(seen)
                                        .build())
                        .join();
        ReadHistoryResponse.Builder shown = all.toBuilder().clearLines();
        all.getLinesList().stream()
                .filter(line -> seen.contains(line.getTopic() + line.getGroup()))
                .forEach(shown::addLines);
        return new Reply(shown.build());
    }
}
