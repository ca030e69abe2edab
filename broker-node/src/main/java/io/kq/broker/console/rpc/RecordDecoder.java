package io.kq.broker.console.rpc;

import com.google.protobuf.ByteString;
import io.kq.internal.v1.PartitionPage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SubjectVersion;
import io.kq.protocol.schema.codec.SchemaCodec;
import io.kq.schema.SchemaParser;
import io.kq.schema.WireFormat;
import io.kq.schema.format.ParsedSchema;
import io.kq.v1.GetSchemaRequest;
import io.kq.v1.GetSchemaVersionRequest;
import io.kq.v1.Record;
import io.kq.v1.SchemaServiceGrpc;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decodes the records of one response with the schemas that its caller may read. Whatever cannot be
 * decoded is left out, and the page shows its bytes. One thread; blocking.
 */
final class RecordDecoder {

    /** Binary data can look like any number of ids, and each costs a call. */
    private static final int SCHEMAS_MAX = 20;

    private static final int DECODED_LENGTH_MAX = 4 << 20;

    private final OwnNode node;
    private final Map<Integer, Optional<ParsedSchema>> schemas = new HashMap<>();
    private long decodedLength;
    private boolean unavailable;

    RecordDecoder(OwnNode node) {
        this.node = node;
    }

    /** Adds the decoded keys and values of the page's records. */
    void addTo(PartitionPage.Builder page) {
        for (Record record : page.getRecordsList()) {
            decode(record.getValue())
                    .ifPresent(json -> page.putDecodedValues(record.getOffset(), json));
        }
        for (Record record : page.getRecordsList()) {
            decode(record.getKey())
                    .ifPresent(json -> page.putDecodedKeys(record.getOffset(), json));
        }
    }

    private Optional<String> decode(ByteString bytes) {
        ByteBuffer framed = bytes.asReadOnlyByteBuffer().slice();
        int id = WireFormat.schemaId(framed, 0, bytes.size());
        if (id < 1
                || unavailable
                || decodedLength > DECODED_LENGTH_MAX
                || (schemas.size() == SCHEMAS_MAX && !schemas.containsKey(id))) {
            return Optional.empty();
        }
        try {
            Optional<String> json =
                    schemas.computeIfAbsent(id, this::fetch)
                            .map(schema -> schema.decode(framed.position(WireFormat.HEADER_BYTES)));
            decodedLength += json.map(String::length).orElse(0);
            return json.filter(text -> decodedLength <= DECODED_LENGTH_MAX);
        } catch (RejectedException mismatch) {
            return Optional.empty();
        }
    }

    private Optional<ParsedSchema> fetch(int id) {
        try {
            SchemaDefinition definition =
                    SchemaCodec.fromProto(
                            node.ask(
                                            SchemaServiceGrpc.getGetSchemaMethod(),
                                            GetSchemaRequest.newBuilder().setId(id).build())
                                    .getDefinition());
            return Optional.of(SchemaParser.parse(definition, this::referenced));
        } catch (RejectedException rejection) {
            unavailable =
                    rejection.code().isRetriable()
                            || rejection.code() == ErrorCode.DEADLINE_EXCEEDED;
            return Optional.empty();
        }
    }

    private Optional<SchemaDefinition> referenced(SubjectVersion target) {
        GetSchemaVersionRequest request =
                GetSchemaVersionRequest.newBuilder()
                        .setSubject(target.subject())
                        .setVersion(target.version())
                        .setIncludeDeleted(true)
                        .build();
        return Optional.of(
                SchemaCodec.fromProto(
                        node.ask(SchemaServiceGrpc.getGetSchemaVersionMethod(), request)
                                .getVersion()
                                .getDefinition()));
    }
}
