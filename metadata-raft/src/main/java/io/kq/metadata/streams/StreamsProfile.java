package io.kq.metadata.streams;

import io.kq.protocol.SortedCopy;
import java.util.Map;
import java.util.Optional;

/**
 * What a member of a streams group, which is one stream thread, says about itself. Immutable.
 *
 * @param processId the same for all threads of one instance of the application
 * @param endpoint its {@code application.server}, for interactive queries
 * @param rackId only shown; empty if it has none
 * @param clientTags only shown
 * @param standbyReplicas its group's setting, stored so that the assignment depends on committed
 *     state alone. The highest of the members' values applies.
 */
public record StreamsProfile(
        String processId,
        Optional<Endpoint> endpoint,
        String rackId,
        Map<String, String> clientTags,
        int standbyReplicas) {
    /** Where an instance serves queries. */
    public record Endpoint(String host, int port) {
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    public StreamsProfile {
        clientTags = SortedCopy.of(clientTags);
    }

    public StreamsProfile withStandbyReplicas(int replicas) {
        return replicas == standbyReplicas
                ? this
                : new StreamsProfile(processId, endpoint, rackId, clientTags, replicas);
    }
}
