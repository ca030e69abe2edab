package io.kq.serde;

import io.kq.client.admin.SchemaRegistry;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaType;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.schema.ParsedSchemas;
import io.kq.schema.SchemaParser;
import io.kq.schema.WireFormat;
import io.kq.schema.format.ParsedSchema;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Blocking calls to the registry, each of which is made once. Any thread. */
final class CachedRegistry {

    /** A program that makes a new schema object for each record must not run out of memory. */
    private static final int VERSIONS_MAX = 10_000;

    /** A schema object of a library, under a subject. */
    private record Use(String subject, Object schema) {}

    private final SchemaRegistry registry;
    private final ParsedSchemas parsed = new ParsedSchemas();
    private final Map<Use, SchemaVersion> versions = new ConcurrentHashMap<>();

    CachedRegistry(SchemaRegistry registry) {
        this.registry = registry;
    }

    /** The version of a schema in a subject; {@code definition} is called only on a miss. */
    SchemaVersion version(
            String subject,
            Object schema,
            boolean register,
            Supplier<SchemaDefinition> definition) {
        Use use = new Use(subject, schema);
        SchemaVersion version = versions.get(use);
        if (version == null) {
            NewSchema request = NewSchema.of(subject, definition.get());
            version =
                    await(register ? registry.register(request) : registry.lookup(request, false));
            if (versions.size() >= VERSIONS_MAX) {
                versions.clear();
            }
            versions.put(use, version);
        }
        return version;
    }

    SchemaVersion fetch(SubjectVersion name, boolean includeDeleted) {
        return await(registry.version(name, includeDeleted));
    }

    ParsedSchema parse(SchemaDefinition definition) {
        return SchemaParser.parse(
                definition, target -> Optional.of(fetch(target, true).definition()));
    }

    /** The schema that a key or value names. */
    ParsedSchema schemaOf(byte[] framed) {
        int id = WireFormat.schemaId(framed);
        if (id == WireFormat.NO_ID) {
            throw new RejectedException(
                    ErrorCode.INVALID_RECORD, "it does not start with a zero byte and a schema id");
        }
        return parsed.get(id, () -> parse(await(registry.schema(id))));
    }

    /** The same, if it is of this type. */
    ParsedSchema schemaOf(byte[] framed, SchemaType type) {
        ParsedSchema schema = schemaOf(framed);
        if (schema.type() != type) {
            throw new RejectedException(
                    ErrorCode.INVALID_RECORD,
                    "schema "
                            + WireFormat.schemaId(framed)
                            + " is of type "
                            + schema.type()
                            + ", not "
                            + type);
        }
        return schema;
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RejectedException rejection ? rejection : e;
        }
    }
}
