package io.kq.metadata.coordinator;

import static io.kq.metadata.coordinator.ClassicClient.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.metadata.classic.ConsumerProtocol;
import io.kq.metadata.classic.JoinResponse;
import io.kq.metadata.classic.SyncResponse;
import io.kq.metadata.group.ClassicMember.Protocol;
import io.kq.metadata.group.GroupError;
import io.kq.metadata.group.OpaqueBytes;
import io.kq.protocol.TopicPartition;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A consumer of topic "a" that follows the classic protocol, one request per {@link #step}. */
final class ClassicConsumer {

    final ClassicClient client;

    /** The partitions that it consumes. */
    final Set<Integer> owned = new TreeSet<>();

    private final SimulatedShard shard;
    private final boolean cooperative;
    private @Nullable CompletableFuture<SyncResponse> synced;
    private boolean joining;
    private boolean mustJoin = true;

    /** How often it had to give up its partitions without a chance to commit. */
    int losses;

    ClassicConsumer(SimulatedShard shard, String name, boolean cooperative) {
        this.shard = shard;
        this.cooperative = cooperative;
        this.client = new ClassicClient(shard, name);
        client.version = 9;
    }

    /** Version 1 of a subscription to topic "a". */
    static OpaqueBytes subscription(Set<Integer> owned) {
        ByteBuffer bytes = ByteBuffer.allocate(24 + Integer.BYTES * owned.size());
        bytes.putShort((short) 1).putInt(1).putShort((short) 1).put((byte) 'a').putInt(-1);
        bytes.putInt(1).putShort((short) 1).put((byte) 'a').putInt(owned.size());
        owned.forEach(bytes::putInt);
        return OpaqueBytes.of(bytes.array());
    }

    boolean isSettled() {
        return !mustJoin && !joining && synced == null;
    }

    void step() {
        CompletableFuture<SyncResponse> sync = synced;
        if (mustJoin) {
            if (!cooperative) {
                owned.clear();
            }
            client.protocols = List.of(new Protocol("sticky", subscription(owned)));
            client.join();
            mustJoin = false;
            joining = true;
        } else if (joining) {
            afterJoin();
        } else if (sync != null) {
            afterSync(sync);
        } else {
            handle(client.heartbeat());
        }
    }

    private void afterJoin() {
        if (client.joined.isDone()) {
            joining = false;
            if (client.joined.isCompletedExceptionally()) {
                mustJoin = true;
            } else if (handle(client.response().error())) {
                synced =
                        client.sync(
                                assign(client.response().members()),
                                client.response().protocolName());
            }
        }
    }

    private void afterSync(CompletableFuture<SyncResponse> sync) {
        if (sync.isDone()) {
            synced = null;
            if (sync.isCompletedExceptionally()) {
                mustJoin = true;
            } else if (handle(sync.join().error())) {
                Set<Integer> assigned = new TreeSet<>();
                ConsumerProtocol.parseAssignment(sync.join().assignment())
                        .orElseThrow()
                        .partitions()
                        .forEach(one -> assigned.add(one.partition()));
                mustJoin = owned.retainAll(assigned);
                owned.addAll(assigned);
            }
        }
    }

    private boolean handle(GroupError error) {
        assertThat(error)
                .isNotIn(GroupError.INCONSISTENT_GROUP_PROTOCOL, GroupError.FENCED_INSTANCE_ID);
        if (error == GroupError.UNKNOWN_MEMBER_ID || error == GroupError.ILLEGAL_GENERATION) {
            losses += owned.isEmpty() ? 0 : 1;
            owned.clear();
        }
        if (error == GroupError.UNKNOWN_MEMBER_ID) {
            client.memberId = "";
        }
        mustJoin = error != GroupError.NONE;
        return !mustJoin;
    }

    /** Round robin, except that a partition is withheld until its previous owner has let go. */
    private Map<String, OpaqueBytes> assign(List<JoinResponse.Member> members) {
        Map<TopicPartition, String> owners = new HashMap<>();
        for (JoinResponse.Member member : members) {
            ConsumerProtocol.parseSubscription(member.metadata())
                    .orElseThrow()
                    .owned()
                    .forEach(one -> owners.put(one, member.memberId()));
        }
        int count = shard.topics.values().iterator().next().partitionCount();
        Map<String, OpaqueBytes> assignments = new HashMap<>();
        for (int i = 0; i < members.size(); i++) {
            String id = members.get(i).memberId();
            assignments.put(
                    id,
                    ConsumerProtocol.assignment(
                            IntStream.iterate(
                                            i,
                                            number -> number < count,
                                            number -> number + members.size())
                                    .mapToObj(number -> new TopicPartition("a", number))
                                    .filter(partition ->
                                            owners.getOrDefault(partition, id).equals(id))
                                    .toList()));
        }
        return assignments;
    }
}
