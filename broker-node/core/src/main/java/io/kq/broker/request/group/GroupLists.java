package io.kq.broker.request.group;

import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.coordinator.ShardOperation;
import io.kq.metadata.group.ConsumerGroup;
import io.kq.metadata.shard.GroupImage;
import io.kq.metadata.shard.ShardImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Lists the groups that the caller may describe, sorted by id, by merging pages from the
 * coordination shards. As in Kafka, a caller that may describe the cluster gets all groups. Any
 * thread may call it.
 */
public final class GroupLists {

    /** The largest page that a coordinator is asked for. */
    private static final int PAGE_SIZE_MAX = 1000;

    private final Coordinators coordinators;

    /**
     * One page of a list.
     *
     * @param after the page starts after this group id; empty for the first page
     * @param phases the states of the groups to include, as {@link GroupState#phase} maps them
     */
    public record Query(String after, int size, Set<ConsumerGroup.State> phases) {

        public Query {
            phases = Set.copyOf(phases);
        }

        private Query following(Page page) {
            return new Query(page.lastId(), size, phases);
        }
    }

    /**
     * The result of a query.
     *
     * @param more whether groups may follow; if so, this page is not empty
     */
    public record Page(List<ListedGroup> groups, boolean more) {

        public Page {
            groups = List.copyOf(groups);
        }

        private static Page first(int size, List<ListedGroup> groups, boolean more) {
            List<ListedGroup> page = groups.subList(0, Math.min(size, groups.size()));
            return new Page(page, !page.isEmpty() && (more || groups.size() > size));
        }

        /** The id that the next page starts after. */
        public String lastId() {
            return groups.get(groups.size() - 1).id();
        }
    }

    GroupLists(Coordinators coordinators) {
        this.coordinators = coordinators;
    }

    /**
     * One page of the groups in some shards.
     *
     * @param shards empty for all; numbers that are not shards are ignored
     */
    public CompletableFuture<Page> page(RequestContext context, Set<Integer> shards, Query query) {
        List<Integer> selected =
                IntStream.range(0, coordinators.shardCount())
                        .filter(shard -> shards.isEmpty() || shards.contains(shard))
                        .boxed()
                        .toList();
        BiFunction<Integer, Query, CompletableFuture<Page>> source =
                (shard, next) ->
                        coordinators.call(
                                context,
                                shard,
                                loop -> read(loop, next),
                                (remote, target) -> remote.list(target, shard, next));
        // ACLs may hide many of the groups that are read, so read full pages.
        int readSize = context.isUnrestricted() ? query.size() : PAGE_SIZE_MAX;
        return collectVisible(
                context,
                next -> merge(selected, source, next),
                new Query(query.after(), readSize, query.phases()),
                query.size(),
                new ArrayList<>());
    }

    /**
     * Returns this node's part of a Kafka ListGroups: all groups of {@link Coordinators#ownShards}.
     */
    public CompletableFuture<List<ListedGroup>> own(RequestContext context, String listener) {
        List<Integer> shards = coordinators.ownShards(listener);
        BiFunction<Integer, Query, CompletableFuture<Page>> source =
                (shard, next) ->
                        coordinators.callAnywhere(
                                context,
                                shard,
                                loop -> read(loop, next),
                                (remote, target) -> remote.list(target, shard, next));
        return collectVisible(
                        context,
                        next -> merge(shards, source, next),
                        new Query("", PAGE_SIZE_MAX, EnumSet.allOf(ConsumerGroup.State.class)),
                        Integer.MAX_VALUE,
                        new ArrayList<>())
                .thenApply(Page::groups);
    }

    /** Keeps reading until the page is full, so that its last id never reveals a hidden group. */
    private static CompletableFuture<Page> collectVisible(
            RequestContext context,
            Function<Query, CompletableFuture<Page>> source,
            Query query,
            int size,
            List<ListedGroup> found) {
        return source.apply(query)
                .thenCompose(page -> {
                    boolean all = context.mayDescribe(Resource.CLUSTER);
                    page.groups().stream()
                            .filter(one -> all || context.mayDescribe(Resource.group(one.id())))
                            .forEach(found::add);
                    return found.size() < size && page.more()
                            ? collectVisible(context, source, query.following(page), size, found)
                            : CompletableFuture.completedFuture(
                                    Page.first(size, found, page.more()));
                });
    }

    private static CompletableFuture<Page> merge(
            List<Integer> shards,
            BiFunction<Integer, Query, CompletableFuture<Page>> source,
            Query query) {
        List<CompletableFuture<Page>> pages =
                query.phases().isEmpty()
                        ? List.of()
                        : shards.stream().map(shard -> source.apply(shard, query)).toList();
        return CompletableFuture.allOf(pages.toArray(CompletableFuture[]::new))
                .thenApply(done ->
                        Page.first(
                                query.size(),
                                pages.stream()
                                        .flatMap(page -> page.join().groups().stream())
                                        .sorted(Comparator.comparing(ListedGroup::id))
                                        .toList(),
                                pages.stream().anyMatch(page -> page.join().more())));
    }

    private CompletableFuture<Page> read(CoordinatorLoop coordinator, Query query) {
        return coordinator.submit(ShardOperation.read(image -> read(image, query)));
    }

    private Page read(ShardImage image, Query query) {
        List<ListedGroup> groups = new ArrayList<>();
        for (GroupImage stored : image.groups().tailMap(query.after(), false).values()) {
            ListedGroup group = ListedGroup.of(stored.group(), coordinators.nodeId());
            if (query.phases().contains(group.state().phase())) {
                groups.add(group);
                if (groups.size() > query.size()) {
                    break;
                }
            }
        }
        return Page.first(query.size(), groups, false);
    }
}
