package io.kq.cli.schemas;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.Session;
import io.kq.client.admin.SchemaRegistry;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryMode;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfig;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.copy.ImportPlan;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Carries out an import. The global mode is IMPORT meanwhile, so that no client is assigned one of
 * the source's ids. Each step can be repeated.
 */
final class ImportWriter {

    static final String FORCE = "add --force to import next to the existing schemas";

    private final Session session;
    private final SchemaRegistry registry;

    ImportWriter(Session session) {
        this.session = session;
        this.registry = session.admin().schemas();
    }

    void write(ImportPlan plan, Map<String, SubjectConfig> configs, boolean force) {
        enterImportMode(force);
        for (SchemaVersion version : plan.versions()) {
            if (!plan.isCopied(version)) {
                NewSchema schema =
                        new NewSchema(
                                version.subject(),
                                version.definition(),
                                false,
                                version.id(),
                                version.version());
                await(version.key(), registry.register(schema));
            }
        }
        plan.toDelete().forEach(name -> await(name, delete(name)));
        configs.forEach((subject, config) -> alter(SubjectConfigChange.set(subject, config)));
        alter(
                new SubjectConfigChange(
                        SubjectConfig.GLOBAL, SubjectConfig.NONE, false, true, false));
    }

    /** An earlier attempt may have deleted it, and the plan may not know. */
    private CompletableFuture<Integer> delete(SubjectVersion name) {
        return registry.version(name, true)
                .thenCompose(stored ->
                        stored.deleted()
                                ? CompletableFuture.completedFuture(name.version())
                                : registry.deleteVersion(name, false));
    }

    private void enterImportMode(boolean force) {
        SubjectConfig importing = SubjectConfig.of(RegistryMode.IMPORT);
        try {
            alter(new SubjectConfigChange(SubjectConfig.GLOBAL, importing, false, false, force));
        } catch (RejectedException rejection) {
            throw rejection.code() == ErrorCode.SCHEMA_CONFLICT
                    ? CommandFailure.from(rejection).next(FORCE)
                    : rejection;
        }
    }

    private void alter(SubjectConfigChange change) {
        session.await(registry.alterConfig(change));
    }

    private void await(SubjectVersion name, CompletableFuture<?> step) {
        try {
            session.await(step);
        } catch (RejectedException rejection) {
            throw CommandFailure.from(
                            rejection, "Cannot import " + name + ": " + rejection.getMessage())
                    .next("run the command again to continue; --exclude leaves a subject out")
                    .next("or leave IMPORT mode: kq schemas config --mode readwrite");
        }
    }
}
