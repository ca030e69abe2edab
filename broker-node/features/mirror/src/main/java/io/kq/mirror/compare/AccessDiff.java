package io.kq.mirror.compare;

import io.kq.mirror.compare.AccessModel.Resource;
import io.kq.mirror.compare.AccessModel.Rule;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.Principal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds, for each principal, a request that only one of two clusters allows. Pure. */
final class AccessDiff {
    private final AccessModel source;
    private final AccessModel local;
    private final Collection<Resource> resources;
    private final Relevance relevance;
    private final Set<Resource> openOnSource;
    private final Set<Resource> openHere;

    /**
     * A request with different outcomes.
     *
     * @param wider only this cluster allows it
     * @param everywhere from every address
     */
    private record Change(
            Resource resource, AclOperation operation, boolean wider, boolean everywhere) {}

    /** Selects the changes that count. */
    interface Relevance {
        /** {@code wider}: only this cluster allows it. */
        boolean test(Principal who, Resource resource, AclOperation operation, boolean wider);
    }

    AccessDiff(
            AccessModel source,
            AccessModel local,
            Collection<Resource> resources,
            Relevance relevance) {
        this.relevance = relevance;
        this.source = source;
        this.local = local;
        this.resources = resources;
        this.openOnSource = resources.stream().filter(source::isOpen).collect(Collectors.toSet());
        this.openHere = resources.stream().filter(local::isOpen).collect(Collectors.toSet());
    }

    /** A sentence for each that is a super user on only one cluster. */
    Map<Principal, String> superUsers() {
        Map<Principal, String> found = new TreeMap<>();
        for (Principal who : principals()) {
            if (source.isSuperUser(who) != local.isSuperUser(who)) {
                found.put(who, who + " is a super user " + where(local.isSuperUser(who)));
            }
        }
        return found;
    }

    /** The same for the others. What changes for every user is only said of {@code User:*}. */
    Map<Principal, String> byPrincipal() {
        Map<Principal, String> found = new TreeMap<>();
        Set<Change> forAll = changes(Principal.ANYBODY);
        describe("Every user", forAll).ifPresent(text -> found.put(Principal.ANYBODY, text));
        for (Principal who : principals()) {
            if (!source.isSuperUser(who) && !local.isSuperUser(who)) {
                Set<Change> own = changes(who);
                own.removeAll(forAll);
                describe(who.toString(), own).ifPresent(text -> found.put(who, text));
            }
        }
        return found;
    }

    private List<Principal> principals() {
        return Stream.concat(source.principals(), local.principals()).distinct().toList();
    }

    private Set<Change> changes(Principal who) {
        Set<Rule> there = source.rulesOf(who);
        Set<Rule> here = local.rulesOf(who);
        List<AclBinding> differing =
                Stream.concat(there.stream(), here.stream())
                        .filter(rule -> there.contains(rule) != here.contains(rule))
                        .map(Rule::acl)
                        .toList();
        Set<Change> changes = new LinkedHashSet<>();
        if (differing.isEmpty() && openOnSource.equals(openHere)) {
            return changes;
        }
        for (Resource resource : resources) {
            if (openOnSource.contains(resource) != openHere.contains(resource)
                    || differing.stream().anyMatch(resource::isMatchedBy)) {
                changes.addAll(
                        changes(resource, matching(there, resource), matching(here, resource)));
            }
        }
        changes.removeIf(change ->
                !relevance.test(who, change.resource(), change.operation(), change.wider()));
        return changes;
    }

    private List<Change> changes(Resource resource, List<Rule> there, List<Rule> here) {
        // An outcome can only change at an address where a rule's span starts or ends.
        List<BigInteger> addresses =
                Stream.concat(
                                Stream.of(HostSpan.ALL),
                                Stream.concat(there.stream(), here.stream()).map(Rule::hosts))
                        .flatMap(span -> Stream.of(span.start(), span.end()))
                        .filter(HostSpan.ALL::contains)
                        .distinct()
                        .toList();
        List<Change> changes = new ArrayList<>();
        for (AclOperation operation : resource.type().operations()) {
            if (operation == AclOperation.ALL) {
                continue;
            }
            Map<Boolean, Integer> counts = new TreeMap<>();
            for (BigInteger address : addresses) {
                boolean before =
                        openOnSource.contains(resource)
                                || AccessModel.allows(there, operation, address);
                boolean after =
                        openHere.contains(resource) || AccessModel.allows(here, operation, address);
                if (before != after) {
                    counts.merge(after, 1, Integer::sum);
                }
            }
            counts.forEach((wider, count) ->
                    changes.add(new Change(resource, operation, wider, count == addresses.size())));
        }
        return changes;
    }

    private static List<Rule> matching(Set<Rule> rules, Resource resource) {
        return rules.stream().filter(rule -> resource.isMatchedBy(rule.acl())).toList();
    }

    private static Optional<String> describe(String who, Set<Change> changes) {
        long others = changes.stream().map(Change::resource).distinct().count() - 1;
        return changes.stream()
                .filter(Change::wider)
                .findFirst()
                .or(() -> changes.stream().findFirst())
                .map(change ->
                        who
                                + " may "
                                + change.operation()
                                + " "
                                + change.resource()
                                + (change.everywhere() ? " " : " from some addresses ")
                                + where(change.wider())
                                + (others > 0
                                        ? " Access to " + others + " more resource(s) differs too."
                                        : ""));
    }

    private static String where(boolean here) {
        return here ? "here, but not on the source." : "on the source, but not here.";
    }
}
