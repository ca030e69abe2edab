package io.kq.broker.console.rpc;

import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.codec.SchemaCodec;
import io.kq.schema.SchemaParser;
import io.kq.schema.format.ParsedSchema;
import io.kq.v1.GetSchemaRequest;
import io.kq.v1.GetSchemaVersionRequest;
import io.kq.v1.RegisteredSchema;
import io.kq.v1.Schema;
import io.kq.v1.SchemaServiceGrpc;
import java.util.Optional;

/** Fetches the schemas that one request's caller may read, and parses them in its memory. */
record RegisteredSchemas(OwnNode node) {

    ParsedSchema byId(int id) {
        return parse(
                node.ask(
                                SchemaServiceGrpc.getGetSchemaMethod(),
                                GetSchemaRequest.newBuilder().setId(id).build())
                        .getDefinition());
    }

    RegisteredSchema version(String subject, int version, boolean includeDeleted) {
        GetSchemaVersionRequest request =
                GetSchemaVersionRequest.newBuilder()
                        .setSubject(subject)
                        .setVersion(version)
                        .setIncludeDeleted(includeDeleted)
                        .build();
        return node.ask(SchemaServiceGrpc.getGetSchemaVersionMethod(), request).getVersion();
    }

    ParsedSchema parse(Schema definition) {
        long keptBytes = node.memory().bytes();
        try {
            ParsedSchema parsed =
                    SchemaParser.parseStored(
                            SchemaCodec.fromProto(definition), this::referenced, node.memory());
            keptBytes += parsed.footprint().heapBytes();
            return parsed;
        } finally {
            node.memory().shrinkTo(keptBytes);
        }
    }

    private Optional<SchemaDefinition> referenced(SubjectVersion target) {
        return Optional.of(
                SchemaCodec.fromProto(
                        version(target.subject(), target.version(), true).getDefinition()));
    }
}
