package io.kq.broker.request.group;

import io.kq.broker.request.Change;
import io.kq.broker.request.Operation;
import io.kq.broker.request.RequestContext;
import io.kq.broker.request.Resource;
import io.kq.protocol.RejectedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Authorizes the topics of one request, each once, so that a denial is audited once. */
final class TopicChecks {

    private final RequestContext context;
    private final Operation operation;
    private final Map<String, Optional<RejectedException>> checked = new LinkedHashMap<>();
    private final Resource group;

    private TopicChecks(RequestContext context, Operation operation, Resource group) {
        this.context = context;
        this.operation = operation;
        this.group = group;
    }

    /**
     * Authorizes the operation on the group, and returns the checks for its topics.
     *
     * @throws RejectedException if the operation is denied
     */
    static TopicChecks afterGroup(RequestContext context, Operation operation, String groupId) {
        Resource group = Resource.group(groupId);
        context.require(operation, group);
        return new TopicChecks(context, operation, group);
    }

    /** The denial for the partition's topic; empty if it is allowed. */
    Optional<RejectedException> check(NamedPartition partition) {
        return checked.computeIfAbsent(
                partition.topic(), topic -> context.check(operation, Resource.topic(topic)));
    }

    /** Throws the denial for the partition's topic. */
    void require(NamedPartition partition) {
        Optional<RejectedException> denial = check(partition);
        if (denial.isPresent()) {
            throw denial.get();
        }
    }

    /** The audit entry for the group and the allowed topics. */
    Change change(Supplier<String> detail, boolean validateOnly) {
        List<Resource> resources = new ArrayList<>(List.of(group));
        checked.forEach((topic, denial) -> {
            if (denial.isEmpty()) {
                resources.add(Resource.topic(topic));
            }
        });
        return new Change(operation, resources, detail, validateOnly);
    }
}
