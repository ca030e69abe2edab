package io.kq.mirror.sync;

import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.metadata.decision.MetadataOperation.CreateAcls;
import io.kq.metadata.decision.MetadataOperation.DeleteAcls;
import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.SourceAcls;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the source's ACLs and quotas. */
record AccessSync(Round round) {

    private record QuotaKey(QuotaEntity entity, String name) {}

    /**
     * At no step is more allowed here than on the source: denials come first and go last.
     *
     * @return whether all denials are here
     */
    boolean acls() {
        // A fence may be added or removed while the ACLs are read.
        Set<String> fenced = round.target().noted(MirrorNote.Kind.FENCE);
        SourceAcls acls = round.source().admin().acls().orElse(null);
        fenced.addAll(round.target().noted(MirrorNote.Kind.FENCE));
        warnOfGaps(acls != null && !acls.bindings().isEmpty());
        if (acls == null) {
            return true;
        }
        acls.unsupported().forEach(acl -> round.report().differs("kq cannot store the ACL " + acl));
        Map<AclBinding, Boolean> wanted = present(acls.bindings().stream().filter(selection()));
        fenced.forEach(topic -> wanted.remove(SourceAcls.fence(topic)));
        OwnedEntries<AclBinding, Boolean> entries =
                new OwnedEntries<>(
                        round,
                        MirrorNote.Kind.ACL,
                        wanted,
                        present(round.target().image().acls().bindings().stream()),
                        AccessSync::name,
                        this::write);
        Predicate<AclBinding> denial = acl -> acl.permission() == AclPermission.DENY;
        boolean denied = entries.copy(denial) && !acls.lacksDenial();
        if (denied) {
            entries.copy(denial.negate());
        }
        if (entries.prune(denial.negate()) && denied) {
            entries.prune(denial);
        }
        return denied;
    }

    /** Lets the sync delete the fence that the other cluster's promotion has left on a topic. */
    void adoptFence(String topic) {
        if (round.target().image().acls().bindings().contains(SourceAcls.fence(topic))) {
            round.target().note(MirrorNote.Kind.ACL, List.of(name(SourceAcls.fence(topic))));
        }
    }

    private static String name(AclBinding acl) {
        return "The ACL %s %s %s on %s %s '%s' from %s"
                .formatted(
                        acl.permission(),
                        acl.principal(),
                        acl.operation(),
                        acl.pattern(),
                        acl.type(),
                        acl.name(),
                        acl.host());
    }

    private static Map<AclBinding, Boolean> present(Stream<AclBinding> acls) {
        Map<AclBinding, Boolean> present = new TreeMap<>();
        acls.forEach(acl -> present.put(acl, true));
        return present;
    }

    /** Leaves out what is allowed on single topics and groups that the mirror does not copy. */
    private Predicate<AclBinding> selection() {
        Names topics = Names.topics(round.link().selection());
        Names groups = Names.groups(round.link().selection());
        Set<String> copied =
                round.target().topics().stream().map(TopicImage::name).collect(Collectors.toSet());
        return acl ->
                acl.permission() == AclPermission.DENY
                        || acl.pattern() != PatternType.LITERAL
                        || acl.name().equals("*")
                        || switch (acl.type()) {
                            case TOPIC -> topics.test(acl.name()) || copied.contains(acl.name());
                            case GROUP -> groups.test(acl.name());
                            default -> true;
                        };
    }

    private void warnOfGaps(boolean sourceHasAcls) {
        boolean enforced = round.target().host().requests().security().acls().isEnforced();
        if (sourceHasAcls && !enforced) {
            round.report()
                    .warn(
                            "The source has ACLs, but this cluster does not enforce them: set"
                                    + " authorization.enabled.");
        } else if (!sourceHasAcls && enforced) {
            round.report()
                    .warn(
                            "The source shows no ACLs. IAM policies and Confluent's roles are not"
                                    + " copied.");
        }
    }

    private void write(AclBinding acl, Optional<Boolean> present) {
        if (present.isPresent()) {
            round.target().submit(new CreateAcls(List.of(acl), false));
            return;
        }
        NameFilter names =
                acl.pattern() == PatternType.LITERAL ? NameFilter.LITERAL : NameFilter.PREFIXED;
        AclFilter exact =
                AclFilter.of(acl.type(), acl.name(), names)
                        .with(acl.principal())
                        .with(acl.operation())
                        .with(acl.permission())
                        .withHost(acl.host());
        round.target().submit(new DeleteAcls(List.of(exact), false));
    }

    void quotas() {
        new OwnedEntries<QuotaKey, Double>(
                        round,
                        MirrorNote.Kind.QUOTA,
                        byKey(round.source().admin().quotas(round.report()::warn).stream()),
                        byKey(round.target().image().quotas().quotas()),
                        key -> "The quota " + key.name() + " of " + key.entity(),
                        (key, value) ->
                                round.target()
                                        .submit(
                                                new AlterQuotas(
                                                        key.entity(),
                                                        Map.of(key.name(), value),
                                                        false)))
                .sync();
    }

    private static Map<QuotaKey, Double> byKey(Stream<Quota> quotas) {
        return quotas.collect(
                Collectors.toMap(
                        quota -> new QuotaKey(quota.entity(), quota.name()), Quota::value));
    }
}
