package io.kq.mirror.sync;

import io.kq.metadata.decision.AlterMemberships;
import io.kq.metadata.decision.AlterScramCredentials;
import io.kq.metadata.decision.MetadataOperation.AlterQuotas;
import io.kq.metadata.decision.MetadataOperation.CreateAcls;
import io.kq.metadata.decision.MetadataOperation.DeleteAcls;
import io.kq.metadata.decision.MirrorOperation;
import io.kq.metadata.image.MetadataImage;
import io.kq.metadata.record.MembershipChanged;
import io.kq.metadata.record.MetadataRecord;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclFilter;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.NameFilter;
import io.kq.protocol.acl.PatternType;
import io.kq.protocol.acl.Principal;
import io.kq.protocol.acl.UserMembership;
import io.kq.protocol.mirror.MirrorNotes;
import io.kq.protocol.quota.Quota;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The {@linkplain EntryType types} of the entries that decide on access. */
record AccessEntries(Target target, MirrorScope scope) {

    record QuotaKey(QuotaEntity entity, String name) {}

    record Login(String user, ScramMechanism mechanism) {}

    EntryType<AclBinding, Boolean> acls() {
        return new EntryType<>(
                MirrorNotes::acl,
                acl -> "The " + describe(acl),
                scope::includes,
                scope::conflict,
                this::writeAcl,
                (acl, present) ->
                        List.of(
                                present.isPresent()
                                        ? new MetadataRecord.AclCreated(acl)
                                        : new MetadataRecord.AclDeleted(acl)));
    }

    EntryType<UserMembership, Boolean> memberships() {
        return new EntryType<>(
                MirrorNotes::membership,
                one -> "The membership of user '" + one.user() + "' in group '" + one.group() + "'",
                one -> scope.includesMembersOf(Principal.group(one.group())),
                scope::conflict,
                this::writeMembership,
                (one, present) -> List.of(new MembershipChanged(one, present.isPresent())));
    }

    EntryType<QuotaKey, Double> quotas() {
        return new EntryType<>(
                key -> MirrorNotes.quota(key.entity(), key.name()),
                key -> "The quota " + key.name() + " of " + key.entity(),
                key -> scope.includes(key.entity()),
                key -> scope.conflict(key.entity()),
                (key, value) ->
                        target.submit(
                                new AlterQuotas(key.entity(), Map.of(key.name(), value), false)));
    }

    EntryType<Login, ScramCredential> credentials() {
        return new EntryType<>(
                login -> MirrorNotes.credential(login.user(), login.mechanism()),
                login ->
                        "The "
                                + login.mechanism().saslName()
                                + " credential of user '"
                                + login.user()
                                + "'",
                login -> scope.includes(new Principal(login.user())),
                login -> scope.conflict(new Principal(login.user())),
                this::writeCredential,
                (login, value) ->
                        List.of(
                                new MetadataRecord.ScramCredentialChanged(
                                        login.user(), login.mechanism(), value)));
    }

    static Map<QuotaKey, Double> byKey(Stream<Quota> quotas) {
        Map<QuotaKey, Double> values = new LinkedHashMap<>();
        quotas.forEach(one -> values.put(new QuotaKey(one.entity(), one.name()), one.value()));
        return values;
    }

    static Map<Login, ScramCredential> credentialsIn(MetadataImage image) {
        Map<Login, ScramCredential> credentials = new LinkedHashMap<>();
        for (var user : image.users().byName().entrySet()) {
            user.getValue()
                    .forEach((mechanism, one) ->
                            credentials.put(new Login(user.getKey(), mechanism), one));
        }
        return credentials;
    }

    static String describe(AclBinding acl) {
        return String.format(
                Locale.ROOT,
                "ACL %s %s %s on %s %s '%s' from %s",
                acl.permission(),
                acl.principal(),
                acl.operation(),
                acl.pattern(),
                acl.type(),
                acl.name(),
                acl.host());
    }

    private void copy(MetadataRecord validated) {
        target.submit(new MirrorOperation.CopyAccess(target.mirror(), validated, scope.seen()));
    }

    private void writeMembership(UserMembership one, Optional<Boolean> present) {
        if (present.isPresent()) {
            target.submit(new AlterMemberships(List.of(one), List.of(), /* validateOnly= */ true));
            copy(new MembershipChanged(one, true));
        } else {
            target.submit(new AlterMemberships(List.of(), List.of(one), false));
        }
    }

    private void writeCredential(Login login, Optional<ScramCredential> value) {
        target.submit(
                new AlterScramCredentials(
                        login.user(),
                        Map.of(login.mechanism(), value),
                        /* validateOnly= */ value.isPresent()));
        value.ifPresent(one -> copy(MetadataRecord.ScramCredentialChanged.of(login.user(), one)));
    }

    private void writeAcl(AclBinding acl, Optional<Boolean> present) {
        if (present.isPresent()) {
            boolean grants = acl.permission() == AclPermission.ALLOW;
            target.submit(new CreateAcls(List.of(acl), /* validateOnly= */ grants));
            if (grants) {
                copy(new MetadataRecord.AclCreated(acl));
            }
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
        target.submit(new DeleteAcls(List.of(exact), false));
    }
}
