package io.kq.mirror.sync;

import io.kq.broker.request.schema.SchemaOperations;
import io.kq.metadata.image.MirrorsImage;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.source.SourceFile;
import io.kq.protocol.acl.AclBinding;
import io.kq.protocol.acl.AclOperation;
import io.kq.protocol.acl.AclPermission;
import io.kq.protocol.acl.AclRules;
import io.kq.protocol.acl.ResourceType;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.schema.copy.ImportPlan;
import io.kq.schema.copy.RegistryCopy;
import io.kq.schema.copy.SourceRegistry;
import io.kq.schema.copy.TargetRegistry;
import java.net.URL;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows the source's schema registry, with its ids. Until the cutover the registry here is in
 * IMPORT mode, and assigns none.
 */
public record SchemaSync(Round round) {

    private static final String URL = "schema.registry.url";
    private static final List<String> MODE_NOTE = List.of("mode");

    void sync() {
        SourceFile file = round.source().file();
        String url = file.find(URL).orElse(null);
        if (url == null) {
            if (Stream.of("_schemas", RegistryRecord.TOPIC)
                    .anyMatch(round.cluster().topics()::containsKey)) {
                round.report()
                        .differs(
                                "The source has a schema registry, but "
                                        + file
                                        + " has no "
                                        + URL
                                        + ". Add it, or skip the schemas.");
            }
            return;
        }
        if (!SourceRegistry.isPlainHttp(url)) {
            throw new SourceException(
                    URL + " must be an http:// or https:// URL without credentials or a query.");
        }
        SourceRegistry source =
                new SourceRegistry(
                        url,
                        file.find("basic.auth.user.info").or(() -> file.find("bearer.auth.token")),
                        file.find("schema.registry.ssl.truststore.location").map(Path::of));
        RegistryCopy copy =
                RegistryCopy.read(
                        source,
                        subject -> {
                            round.target().cancellation().check();
                            return false;
                        },
                        warning -> round.report().warn(warning.replaceFirst("^WARNING: ", "")));
        TargetRegistry local = readLocal();
        ImportPlan plan = ImportPlan.of(copy.versions(), local);
        Stream.concat(copy.problems().stream(), plan.problems().stream())
                .forEach(
                        problem -> round.report().differs("A schema cannot be copied: " + problem));
        write(plan, copy, local);
        warnOfLockedOutUsers();
    }

    private void write(ImportPlan plan, RegistryCopy copy, TargetRegistry local) {
        Target target = round.target();
        SchemaOperations registry = target.registry().get();
        if (round.mode() == Round.Mode.APPLY && target.link().state() == MirrorLink.State.ACTIVE) {
            target.note(MirrorNote.Kind.REGISTRY, MODE_NOTE);
            if (!local.config(SubjectConfig.GLOBAL)
                    .mode()
                    .equals(Optional.of(RegistryMode.IMPORT))) {
                alter(
                        target,
                        new SubjectConfigChange(
                                SubjectConfig.GLOBAL,
                                SubjectConfig.of(RegistryMode.IMPORT),
                                false,
                                false,
                                true));
            }
        }
        for (SchemaVersion version : plan.versions()) {
            if (!plan.isCopied(version)) {
                NewSchema schema =
                        new NewSchema(
                                version.subject(),
                                version.definition(),
                                false,
                                version.id(),
                                version.version());
                round.change(
                        "The schema " + version.key(),
                        () -> target.await(registry.register(target.context(), schema)));
            }
        }
        plan.toDelete()
                .forEach(
                        name ->
                                round.change(
                                        "The deletion of " + name,
                                        () ->
                                                target.await(
                                                        registry.delete(
                                                                target.context(), name, false))));
        copy.configs()
                .forEach(
                        (subject, config) -> {
                            if (!config.or(local.config(subject)).equals(local.config(subject))) {
                                round.change(
                                        "The config of "
                                                + (subject.isEmpty()
                                                        ? "the registry"
                                                        : "subject '" + subject + "'"),
                                        () ->
                                                alter(
                                                        target,
                                                        SubjectConfigChange.set(subject, config)));
                            }
                        });
    }

    private TargetRegistry readLocal() {
        Target target = round.target();
        Map<String, RegistryRecord> byKey = new LinkedHashMap<>();
        LogPosition from = LogPosition.START;
        boolean more = target.image().topic(RegistryRecord.TOPIC).isPresent();
        while (more) {
            LogPage page = target.await(target.registry().get().readLog(target.context(), from));
            if (page.restarted()) {
                byKey.clear();
            }
            page.records().forEach(record -> byKey.put(record.key(), record));
            from = page.next();
            more = !page.complete();
        }
        return new TargetRegistry(List.copyOf(byKey.values()));
    }

    /** Kafka's protocol has no ACLs on subjects, and kq's registry needs them. */
    private void warnOfLockedOutUsers() {
        Target target = round.target();
        if (!target.host().requests().security().acls().isEnforced()
                || round.link().selection().skipped().contains(MirrorSelection.Part.ACLS)) {
            return;
        }
        AclRules local = target.image().acls();
        round.source().admin().acls().stream()
                .flatMap(acls -> acls.bindings().stream())
                .filter(
                        acl ->
                                acl.type() == ResourceType.TOPIC
                                        && acl.permission() == AclPermission.ALLOW)
                .map(AclBinding::principal)
                .distinct()
                .filter(
                        principal ->
                                !local.allowsAny(
                                        principal, AclOperation.READ, ResourceType.SUBJECT))
                .forEach(
                        principal ->
                                round.report()
                                        .warn(
                                                principal
                                                        + " has no ACL to read schemas here. Use"
                                                        + " 'kq acls --add --subject'."));
    }

    /** Lets the registry assign ids again, unless another mirror still imports. */
    public static void release(Target target) {
        MirrorsImage mirrors = target.image().mirrors();
        List<String> importing =
                mirrors.links().keySet().stream()
                        .filter(name -> !mirrors.noted(name, MirrorNote.Kind.REGISTRY).isEmpty())
                        .toList();
        if (importing.equals(List.of(target.mirror()))) {
            alter(
                    target,
                    new SubjectConfigChange(
                            SubjectConfig.GLOBAL, SubjectConfig.NONE, false, true, false));
        }
        target.forget(MirrorNote.Kind.REGISTRY, target.noted(MirrorNote.Kind.REGISTRY));
    }

    private static void alter(Target target, SubjectConfigChange change) {
        target.await(target.registry().get().alter(target.context(), change));
    }
}
