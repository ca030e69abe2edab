package io.kq.broker.request.group;

import io.kq.metadata.classic.ConsumerProtocol;
import io.kq.metadata.group.ClassicMember;
import io.kq.metadata.group.OpaqueBytes;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the members of a classic group of consumers subscribe to and are assigned. Pure. */
final class ConsumerPayloads {

    private ConsumerPayloads() {}

    /** The topics under any of the member's protocols; empty if a subscription is malformed. */
    static Optional<Set<String>> topics(ClassicMember member) {
        Set<String> all = new HashSet<>();
        for (ClassicMember.Protocol protocol : member.protocols()) {
            Optional<ConsumerProtocol.MemberSubscription> subscription =
                    ConsumerProtocol.parseSubscription(protocol.metadata());
            if (subscription.isEmpty()) {
                return Optional.empty();
            }
            all.addAll(subscription.get().topics());
        }
        return Optional.of(all);
    }

    /** The assigned partitions in order; none if the assignment is malformed. */
    static List<NamedPartition> partitions(OpaqueBytes assignment) {
        return ConsumerProtocol.parseAssignment(assignment).stream()
                .flatMap(parsed -> parsed.partitions().stream())
                .map(one -> new NamedPartition(one.topic(), one.partition()))
                .sorted()
                .toList();
    }
}
