package io.kq.cli.acls;

import static io.kq.protocol.acl.AclOperation.CREATE;
import static io.kq.protocol.acl.AclOperation.DESCRIBE;
import static io.kq.protocol.acl.AclOperation.IDEMPOTENT_WRITE;
import static io.kq.protocol.acl.AclOperation.READ;
import static io.kq.protocol.acl.AclOperation.WRITE;

import io.kq.cli.acls.AclOptions.Party;
import io.kq.cli.acls.ResourceOptions.Resource;
import io.kq.cli.failure.CommandFailure;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.ResourceType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * From what was typed to ACLs, and to filters that choose ACLs: every resource with every operation
 * with everybody who was named, and what Kafka's tool means where something was left out.
 */
final class AclSelection {

    private final ResourceOptions resources;
    private final AclOptions acls;

    AclSelection(ResourceOptions resources, AclOptions acls) {
        this.resources = resources;
        this.acls = acls;
    }

    /**
     * What is done to one resource.
     *
     * @param operations none: any
     */
    private record Use(Resource resource, Set<AclOperation> operations) {}

    /** The ACLs to add. */
    SortedSet<AclBinding> bindings() {
        List<Party> parties = acls.parties();
        if (parties.isEmpty()) {
            throw CommandFailure.usage("--add requires --allow-principal or --deny-principal");
        }
        List<Use> uses = uses(Set.of(AclOperation.ALL));
        if (uses.isEmpty()) {
            throw noResource("--add");
        }
        PatternType pattern = resources.pattern();
        SortedSet<AclBinding> bindings = new TreeSet<>();
        for (Use use : uses) {
            for (AclOperation operation : use.operations()) {
                for (Party party : parties) {
                    bindings.add(binding(use.resource(), pattern, operation, party));
                }
            }
        }
        return bindings;
    }

    private static AclBinding binding(
            Resource resource, PatternType pattern, AclOperation operation, Party party) {
        AclBinding binding =
                new AclBinding(
                        resource.type(),
                        resource.name(),
                        resource.type() == ResourceType.CLUSTER ? PatternType.LITERAL : pattern,
                        party.principal(),
                        operation,
                        party.permission(),
                        party.host());
        binding.problem()
                .ifPresent(problem -> {
                    throw CommandFailure.usage(problem);
                });
        return binding;
    }

    /** Of the ACLs to list: about a resource, of a principal, or all. */
    List<AclFilter> listed() {
        return filters(uses(Set.of()), List.of());
    }

    /**
     * Of the ACLs to remove. As with Kafka's tool, who is named without operations means those with
     * {@code All}, and who is not named at all means everybody's.
     */
    List<AclFilter> removed() {
        List<Party> parties = acls.parties();
        List<Use> uses = uses(parties.isEmpty() ? Set.of() : Set.of(AclOperation.ALL));
        if (uses.isEmpty() && acls.principals.isEmpty()) {
            throw noResource("--remove");
        }
        return filters(uses, parties);
    }

    private static CommandFailure noResource(String verb) {
        return CommandFailure.usage(
                verb + " requires a resource: --topic, --group, --transactional-id or --cluster");
    }

    private List<Use> uses(Set<AclOperation> otherwise) {
        List<Resource> all = resources.all();
        if (!acls.hasRole()) {
            Set<AclOperation> named = acls.operations();
            Set<AclOperation> meant = named.isEmpty() ? otherwise : named;
            return all.stream().map(resource -> new Use(resource, meant)).toList();
        }
        checkRole(all);
        List<Use> uses = new ArrayList<>();
        for (Resource resource : all) {
            if (acls.producer) {
                uses.add(new Use(resource, ofProducer(resource.type())));
            }
            if (acls.consumer) {
                uses.add(new Use(resource, ofConsumer(resource.type())));
            }
        }
        if (acls.idempotent) {
            uses.add(
                    new Use(
                            new Resource(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME),
                            Set.of(IDEMPOTENT_WRITE)));
        }
        // The other role's resources.
        uses.removeIf(use -> use.operations().isEmpty());
        return Collections.unmodifiableList(uses);
    }

    private static Set<AclOperation> ofProducer(ResourceType type) {
        return switch (type) {
            case TOPIC -> Set.of(WRITE, DESCRIBE, CREATE);
            case TRANSACTIONAL_ID -> Set.of(WRITE, DESCRIBE);
            case SUBJECT -> Set.of(READ, WRITE);
            case GROUP, CLUSTER, DELEGATION_TOKEN, USER, UNKNOWN -> Set.of();
        };
    }

    private static Set<AclOperation> ofConsumer(ResourceType type) {
        return switch (type) {
            case TOPIC -> Set.of(READ, DESCRIBE);
            case GROUP -> Set.of(READ);
            case SUBJECT -> Set.of(READ);
            case TRANSACTIONAL_ID, CLUSTER, DELEGATION_TOKEN, USER, UNKNOWN -> Set.of();
        };
    }

    /** What a role does not use would be left out without a word. */
    private void checkRole(List<Resource> all) {
        if (!acls.operations.isEmpty() || !acls.denied.isEmpty()) {
            throw CommandFailure.usage(
                    "--producer and --consumer cannot be combined with --operation or"
                            + " --deny-principal");
        }
        if (resources.topics.isEmpty() || (acls.consumer && resources.groups.isEmpty())) {
            throw CommandFailure.usage(
                    acls.consumer
                            ? "--consumer requires --topic and --group"
                            : "--producer requires --topic");
        }
        for (Resource resource : all) {
            boolean used =
                    (acls.producer && !ofProducer(resource.type()).isEmpty())
                            || (acls.consumer && !ofConsumer(resource.type()).isEmpty());
            if (!used) {
                throw CommandFailure.usage(
                        switch (resource.type()) {
                            case GROUP -> "--group with --producer also requires --consumer";
                            case TRANSACTIONAL_ID ->
                                    "--transactional-id with --consumer also requires --producer";
                            case DELEGATION_TOKEN, USER ->
                                    "--delegation-token and --user-principal cannot be combined"
                                            + " with --producer or --consumer";
                            case CLUSTER, TOPIC, SUBJECT, UNKNOWN ->
                                    "--cluster cannot be combined with --producer or --consumer;"
                                        + " use --idempotent for a producer's cluster permission";
                        });
            }
        }
    }

    private List<AclFilter> filters(List<Use> uses, List<Party> parties) {
        NameFilter names = resources.names();
        List<AclFilter> filters = new ArrayList<>();
        if (uses.isEmpty()) {
            Set<AclOperation> operations = acls.operations();
            AclFilter any = AclFilter.ALL.with(names);
            filters.addAll(withOperations(any, operations));
        }
        for (Use use : uses) {
            Resource resource = use.resource();
            NameFilter meant = resource.type() == ResourceType.CLUSTER ? NameFilter.ANY : names;
            filters.addAll(
                    withOperations(
                            AclFilter.of(resource.type(), resource.name(), meant),
                            use.operations()));
        }
        return filters.stream().flatMap(filter -> withParties(filter, parties).stream()).toList();
    }

    private static List<AclFilter> withOperations(AclFilter filter, Set<AclOperation> operations) {
        return operations.isEmpty()
                ? List.of(filter)
                : operations.stream().map(filter::with).toList();
    }

    private List<AclFilter> withParties(AclFilter filter, List<Party> parties) {
        if (!parties.isEmpty()) {
            return parties.stream()
                    .map(party ->
                            filter.with(party.principal())
                                    .with(party.permission())
                                    .withHost(party.host()))
                    .toList();
        }
        AclFilter meant = acls.hasRole() ? filter.with(AclPermission.ALLOW) : filter;
        List<Principal> principals = acls.principals();
        return principals.isEmpty()
                ? List.of(meant)
                : principals.stream().map(meant::with).toList();
    }
}
