package io.kq.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.common.internals.Topic;

/**
 * Passes running nodes from one test of a class to the next, without their topics and groups.
 * Starting a cluster takes longer than most tests.
 */
final class NodePool implements AutoCloseable {

    private Optional<Nodes> idle = Optional.empty();

    Nodes acquire(ClusterSpec spec) {
        Optional<Nodes> reused = idle.filter(nodes -> nodes.spec().equals(spec));
        if (reused.isPresent()) {
            idle = Optional.empty();
            return reused.get();
        }
        close();
        return Nodes.start(spec);
    }

    /** Keeps the nodes only if the next test cannot tell them from new ones. */
    void release(Nodes nodes, boolean testPassed) throws InterruptedException {
        if (testPassed && nodes.isUndisturbed() && !nodes.spec().sasl() && clear(nodes)) {
            idle = Optional.of(nodes);
        } else {
            nodes.close();
        }
    }

    private static boolean clear(Nodes nodes) throws InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()))) {
            Set<String> topics =
                    admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
            if (topics.stream().anyMatch(Topic::isInternal)) {
                // They cannot be deleted, and tests create them or count their records.
                return false;
            }
            List<String> groups =
                    admin.listGroups().all().get().stream().map(GroupListing::groupId).toList();
            admin.deleteConsumerGroups(groups).all().get();
            admin.deleteTopics(admin.listTopics().names().get()).all().get();
            return true;
        } catch (ExecutionException e) {
            // Typically a group that still has a member.
            return false;
        }
    }

    @Override
    public void close() {
        Optional<Nodes> nodes = idle;
        idle = Optional.empty();
        nodes.ifPresent(Nodes::close);
    }
}
