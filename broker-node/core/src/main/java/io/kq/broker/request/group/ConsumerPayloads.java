package io.kq.broker.request.group;

import io.kq.metadata.classic.ConsumerProtocol;
import io.kq.metadata.group.OpaqueBytes;
import java.util.List;

/** Parses the assignments of classic groups that use the consumer protocol. */
final class ConsumerPayloads {

    private ConsumerPayloads() {}

    /** The assigned partitions in order; none if the assignment is malformed. */
    static List<NamedPartition> partitions(OpaqueBytes assignment) {
        return ConsumerProtocol.parseAssignment(assignment).stream()
                .flatMap(parsed -> parsed.partitions().stream())
                .map(one -> new NamedPartition(one.topic(), one.partition()))
                .sorted()
                .toList();
    }
}
