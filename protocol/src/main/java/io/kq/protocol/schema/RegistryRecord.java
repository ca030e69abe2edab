package io.kq.protocol.schema;

import java.util.Optional;
import java.util.UUID;

/**
 * One entry of the registry, as its topic and a backup store it. A record replaces the previous one
 * with the same key. No key is ever removed, so a reader of the compacted topic cannot miss a
 * deletion, and an id is never reused.
 */
public sealed interface RegistryRecord {

    /** The internal topic. It has one partition. */
    String TOPIC = "__kq_schemas";

    /** The key in the topic. */
    String key();

    /**
     * What an id stands for.
     *
     * @param fingerprint of the definition; it outlives a permanent delete
     * @param definition empty: permanently deleted
     */
    record IdRecord(int id, UUID fingerprint, Optional<SchemaDefinition> definition)
            implements RegistryRecord {

        public static IdRecord of(int id, SchemaDefinition definition) {
            return new IdRecord(id, definition.fingerprint(), Optional.of(definition));
        }

        @Override
        public String key() {
            return "id/" + id;
        }
    }

    /** One version of a subject. */
    record VersionRecord(String subject, int version, int id, VersionState state)
            implements RegistryRecord {

        public SubjectVersion name() {
            return new SubjectVersion(subject, version);
        }

        public boolean isLive() {
            return state == VersionState.LIVE;
        }

        public VersionRecord with(VersionState other) {
            return new VersionRecord(subject, version, id, other);
        }

        @Override
        public String key() {
            return "version/" + subject + "/" + version;
        }
    }

    /** The settings of a subject, or of {@link SubjectConfig#GLOBAL}. */
    record ConfigRecord(String subject, SubjectConfig config) implements RegistryRecord {
        @Override
        public String key() {
            return "config/" + subject;
        }
    }
}
