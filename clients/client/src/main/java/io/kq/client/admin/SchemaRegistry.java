package io.kq.client.admin;

import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.RegistryRecord;
import io.kq.protocol.schema.RegistryRecord.VersionRecord;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectSummary;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.TextForm;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The cluster's schema registry. A read sees every change that was acknowledged before it.
 * Thread-safe. Futures complete on the client's I/O thread, which must not be blocked, and fail
 * with {@link io.kq.protocol.RejectedException}: SUBJECT_NOT_FOUND, SCHEMA_NOT_FOUND,
 * INVALID_SCHEMA, INCOMPATIBLE_SCHEMA or SCHEMA_CONFLICT.
 */
public interface SchemaRegistry {

    /** Adds a schema to its subject, or returns the version that already has it. */
    CompletableFuture<SchemaVersion> register(NewSchema schema);

    /** The subject's version that has this schema. */
    CompletableFuture<SchemaVersion> lookup(NewSchema schema, boolean includeDeleted);

    /**
     * Checks a schema's compatibility, and returns the problems. The list is empty if it is
     * compatible.
     *
     * @param version the one version to compare with, or 0 for those that a registration compares
     *     with
     */
    CompletableFuture<List<String>> check(NewSchema schema, int version);

    /** The schema of an id, even if all its versions are soft-deleted. */
    CompletableFuture<SchemaDefinition> schema(int id);

    /**
     * Like {@link #schema(int)}, with the text in another form. Nodes before 0.3.0 return the
     * stored text.
     */
    default CompletableFuture<SchemaDefinition> schema(int id, TextForm form) {
        return schema(id);
    }

    /** One version, or {@link SubjectVersion#LATEST}. */
    CompletableFuture<SchemaVersion> version(SubjectVersion name, boolean includeDeleted);

    /** Lists the subjects with this prefix that the caller may describe, sorted by name. */
    CompletableFuture<List<SubjectSummary>> subjects(String prefix, boolean includeDeleted);

    /** A subject's versions, oldest first. */
    CompletableFuture<List<VersionRecord>> versions(String subject, boolean includeDeleted);

    /**
     * Deletes one version, and returns its number. If a lost response makes the client retry, the
     * call can fail because the version is already deleted.
     *
     * @param permanent the version must be soft-deleted already
     */
    CompletableFuture<Integer> deleteVersion(SubjectVersion name, boolean permanent);

    /**
     * Like {@link #deleteVersion}, for all versions of a subject. Also unsets its compatibility
     * level.
     */
    CompletableFuture<List<Integer>> deleteSubject(String subject, boolean permanent);

    /** The settings of a subject, or of {@link SubjectConfig#GLOBAL}. */
    CompletableFuture<ConfigView> config(String subject);

    /** Changes settings, and returns them as they were before. */
    CompletableFuture<ConfigView> alterConfig(SubjectConfigChange change);

    /** Exports a consistent snapshot of the whole registry, for a backup. */
    CompletableFuture<List<RegistryRecord>> export();
}
