package io.kq.broker.request.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.RequestOrigin;
import io.kq.broker.request.Resource;
import io.kq.broker.request.Retries;
import io.kq.broker.request.route.Role;
import io.kq.broker.request.route.Router;
import io.kq.metadata.coordinator.CoordinatorLoop;
import io.kq.metadata.image.BrokerImage;
import io.kq.metadata.image.CoordinationImage.Coordinator;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.record.KeyHash;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the coordinator of a group or transactional id, and runs requests there. An id hashes to a
 * coordination shard, the counterpart of a partition of Kafka's offsets topic, and the shard's
 * leader is the coordinator.
 *
 * <p>A gRPC request is forwarded once if another node is the coordinator, and is retried while the
 * coordinator changes. Kafka clients find the coordinator themselves, so their requests fail with
 * NOT_COORDINATOR instead. Any thread may call this class.
 */
public final class Coordinators {

    private static final Duration TIMEOUT_MAX = Duration.ofSeconds(30);

    private final int nodeId;
    private final Supplier<MetadataImage> published;
    private final LocalShards shards;
    private final RemoteCoordinator remote;
    private final boolean forwardingEnabled;
    private final Router router;

    /** Sends a request to the coordinator on another node. */
    @FunctionalInterface
    public interface Forwarded<A> {
        CompletableFuture<A> send(RemoteCoordinator remote, RemoteCoordinator.Target target);
    }

    /**
     * Creates the coordinator routing of one node.
     *
     * @param published the metadata that the node shows to clients
     * @param timers runs the retries
     */
    public Coordinators(
            int nodeId,
            Supplier<MetadataImage> published,
            LocalShards shards,
            RemoteCoordinator remote,
            boolean forwardingEnabled,
            EventLoop timers,
            Clock clock) {
        this.nodeId = nodeId;
        this.published = published;
        this.shards = shards;
        this.remote = remote;
        this.forwardingEnabled = forwardingEnabled;
        this.router = new Router(timers, clock);
    }

    /** This node's id. */
    public int nodeId() {
        return nodeId;
    }

    /**
     * The broker that coordinates a group. It may be fenced or drained: a voter leads its shards
     * whether or not it leads partitions.
     *
     * @throws RejectedException NOT_READY while the group's shard has no known leader
     */
    public BrokerImage find(RequestContext context, String groupId) {
        context.require(Operation.FIND_COORDINATOR, Resource.group(groupId));
        return brokerOf(shardOf(groupId));
    }

    /** The broker that coordinates a shard. Unlike {@link #find}, it does not authorize. */
    public BrokerImage brokerOf(int shard) {
        Optional<Integer> id = local(shard).isPresent() ? Optional.of(nodeId) : leaderOf(shard);
        return id.flatMap(published.get()::broker)
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.NOT_READY,
                                "Coordination shard " + shard + " has no leader yet."));
    }

    /**
     * The node to which a group's session must be forwarded.
     *
     * @throws RejectedException NOT_COORDINATOR if the request may not be forwarded, or the
     *     coordinator or its address is unknown
     */
    public int forwardTarget(RequestContext context, String groupId) {
        int shard = shardOf(groupId);
        return otherLeaderOf(shard)
                .filter(leader -> mayForward(context) && remote.isAddressable(leader))
                .orElseThrow(() -> notCoordinator(shard));
    }

    /** A metadata image that is at least as new as that of this node's coordinators. */
    public MetadataImage image() {
        return shards.image();
    }

    /** The number of coordination shards; zero until this node has the cluster's metadata. */
    public int shardCount() {
        return published.get().cluster().coordinationShardCount();
    }

    /** The shard of a group id or transactional id. */
    public int shardOf(String key) {
        int count = shardCount();
        if (count == 0) {
            throw new RejectedException(
                    ErrorCode.NOT_READY, "this node does not know its cluster yet");
        }
        return KeyHash.partition(key.getBytes(UTF_8), count);
    }

    /**
     * Returns the shards whose groups this node includes in its ListGroups response. A client sends
     * that request to every live broker on its listener, so each node lists the shards that it
     * coordinates. If a shard's leader is unknown or is not such a broker, the live broker with the
     * lowest id lists it, so that its groups are never silently missing.
     */
    public List<Integer> ownShards(String listener) {
        MetadataImage image = published.get();
        Set<Integer> live =
                image.brokers().values().stream()
                        .filter(broker -> !broker.fenced() && broker.endpoint(listener).isPresent())
                        .map(BrokerImage::id)
                        .collect(Collectors.toSet());
        boolean lowest = live.stream().allMatch(id -> id >= nodeId);
        return IntStream.range(0, shardCount())
                .filter(shard ->
                        local(shard).isPresent()
                                || leaderOf(shard)
                                        .filter(live::contains)
                                        .map(leader -> leader == nodeId)
                                        .orElse(lowest))
                .boxed()
                .toList();
    }

    /** The node that coordinates a group, as far as this one knows; -1 if it knows none. */
    int coordinatorId(String groupId) {
        int shard = shardOf(groupId);
        return local(shard).isPresent() ? nodeId : leaderOf(shard).orElse(-1);
    }

    /** The shard's coordinator, if it is active on this node. */
    Optional<CoordinatorLoop> local(int shard) {
        return shards.coordinator(shard).filter(CoordinatorLoop::isActive);
    }

    /**
     * The group's coordinator on this node.
     *
     * @throws RejectedException NOT_COORDINATOR, or INVALID_ARGUMENT for the group id
     */
    CoordinatorLoop requireLocal(String groupId) {
        int shard = shardOf(GroupLimits.groupId(groupId));
        return local(shard).orElseThrow(() -> notCoordinator(shard));
    }

    /** Runs a request at the group's coordinator. */
    <A> CompletableFuture<A> call(
            RequestContext context,
            String groupId,
            Function<CoordinatorLoop, CompletableFuture<A>> here,
            Forwarded<A> forwarded) {
        return call(context, shardOf(GroupLimits.groupId(groupId)), here, forwarded);
    }

    /** Runs a request at the shard's coordinator, or fails if it may not be forwarded there. */
    public <A> CompletableFuture<A> call(
            RequestContext context,
            int shard,
            Function<CoordinatorLoop, CompletableFuture<A>> here,
            Forwarded<A> forwarded) {
        return mayForward(context)
                ? callAnywhere(context, shard, here, forwarded)
                : router.locally(new ShardRole(shard), routed(context, here, forwarded));
    }

    /**
     * Runs a request at the shard's coordinator, and forwards it whatever the protocol. This is for
     * requests that the client cannot route itself.
     */
    public <A> CompletableFuture<A> callAnywhere(
            RequestContext context,
            int shard,
            Function<CoordinatorLoop, CompletableFuture<A>> here,
            Forwarded<A> forwarded) {
        return router.anywhere(
                new ShardRole(shard),
                routed(context, here, forwarded),
                context.timeLeft(TIMEOUT_MAX));
    }

    private <A> Router.Call<CoordinatorLoop, A> routed(
            RequestContext context,
            Function<CoordinatorLoop, CompletableFuture<A>> here,
            Forwarded<A> forwarded) {
        return new Router.Call<>(
                here,
                (leader, timeout) ->
                        forward(forwarded, new RemoteCoordinator.Target(leader, context, timeout)));
    }

    private <A> CompletableFuture<A> forward(
            Forwarded<A> request, RemoteCoordinator.Target target) {
        return request.send(remote, target)
                .exceptionallyCompose(failure ->
                        CompletableFuture.failedFuture(withNodeId(target.nodeId(), failure)));
    }

    /** Adds the node's id to an UNREACHABLE error, because the transport's message lacks it. */
    private static Throwable withNodeId(int leader, Throwable failure) {
        return Retries.rejection(failure)
                .filter(error -> error.code() == ErrorCode.UNREACHABLE)
                .<Throwable>map(error ->
                        new RejectedException(
                                error.code(),
                                "Node " + leader + ", the coordinator, does not respond.",
                                error.definite(),
                                error.metadata()))
                .orElse(failure);
    }

    private boolean mayForward(RequestContext context) {
        return forwardingEnabled
                && !context.isForwarded()
                && context.origin().protocol() != RequestOrigin.Protocol.KAFKA;
    }

    private Optional<Integer> leaderOf(int shard) {
        return published.get().coordination().coordinator(shard).map(Coordinator::nodeId);
    }

    private Optional<Integer> otherLeaderOf(int shard) {
        return leaderOf(shard).filter(id -> id != nodeId);
    }

    private RejectedException notCoordinator(int shard) {
        RejectedException error =
                new RejectedException(
                        ErrorCode.NOT_COORDINATOR,
                        "node " + nodeId + " does not coordinate shard " + shard);
        return otherLeaderOf(shard)
                .map(id -> error.with("leader_id", Integer.toString(id)))
                .orElse(error);
    }

    /** Tells the {@link Router} which node coordinates one shard. */
    private final class ShardRole implements Role<CoordinatorLoop> {

        private final int shard;

        ShardRole(int shard) {
            this.shard = shard;
        }

        @Override
        public Location<CoordinatorLoop> locate() {
            Optional<CoordinatorLoop> here = local(shard);
            if (here.isPresent()) {
                return new Local<>(here.get());
            }
            int leader =
                    otherLeaderOf(shard)
                            .filter(remote::isAddressable)
                            .orElseThrow(() -> notCoordinator(shard));
            return new Remote<>(leader, () -> notCoordinator(shard));
        }

        @Override
        public boolean isHeldBy(int leader) {
            return leaderOf(shard).equals(Optional.of(leader));
        }

        @Override
        public RejectedException lostBy(int leader) {
            return new RejectedException(
                    ErrorCode.NOT_COORDINATOR,
                    "Node "
                            + leader
                            + " did not respond and no longer coordinates shard "
                            + shard
                            + ".");
        }
    }
}
