package io.kq.broker.console.rpc;

import com.google.protobuf.ByteString;
import io.kq.internal.v1.PartitionPage;
import io.kq.internal.v1.RecordPage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.schema.WireFormat;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.WorkBudget;
import io.kq.v1.Record;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the records of one request with the schemas that its caller may read. Whatever cannot be
 * decoded within the node's budget is left out, and the response says why. One thread; blocking.
 */
final class RecordDecoder {

    private static final int SCHEMAS_MAX = 100;

    /** Binary data can look like any number of ids, and each costs a call. */
    private static final int UNKNOWN_IDS_MAX = 200;

    private static final int DECODED_LENGTH_MAX = 4 << 20;

    /** The text, and its escaped form in a buffer that doubles and in the response. */
    private static final long HEAP_BYTES_PER_CHARACTER = 10;

    /** A search is limited by time, so its budget is renewed long before it runs out of steps. */
    private static final long SEARCH_STEPS_MAX = 100_000_000;

    private final OwnNode node;
    private final WorkBudget pageBudget;
    private final Map<Integer, ParsedSchema> schemas = new HashMap<>();
    private final Set<Integer> unknownIds = new HashSet<>();
    private WorkBudget searchBudget;
    private long decodedLength;
    private boolean unavailable;
    private String problem = "";

    RecordDecoder(OwnNode node) {
        this.node = node;
        this.pageBudget = WorkBudget.forBatch(node.memory());
        this.searchBudget = WorkBudget.forBatch(node.memory());
    }

    /** Runs the test of one record. What it allocates from the budget is released afterwards. */
    boolean test(Predicate<WorkBudget> test) {
        if (searchBudget.footprint().steps() > SEARCH_STEPS_MAX) {
            searchBudget = WorkBudget.forBatch(node.memory());
        }
        try {
            return test.test(searchBudget);
        } finally {
            searchBudget.releaseTo(0);
        }
    }

    /** Adds the decoded keys and values of the page's records. */
    void addTo(RecordPage.Builder page, boolean isoTimes) {
        for (PartitionPage.Builder partition : page.getPartitionsBuilderList()) {
            for (Record record : partition.getRecordsList()) {
                decodeForPage(record.getValue(), isoTimes)
                        .ifPresent(json -> partition.putDecodedValues(record.getOffset(), json));
                decodeForPage(record.getKey(), isoTimes)
                        .ifPresent(json -> partition.putDecodedKeys(record.getOffset(), json));
            }
        }
        page.setDecodingProblem(problem);
    }

    private Optional<String> decodeForPage(ByteString bytes, boolean isoTimes) {
        if (decodedLength > DECODED_LENGTH_MAX) {
            return Optional.empty();
        }
        Optional<String> json =
                isoTimes ? decodeWithTimes(bytes, pageBudget) : decode(bytes, pageBudget);
        decodedLength += json.map(String::length).orElse(0);
        if (decodedLength > DECODED_LENGTH_MAX) {
            report("The decoded records of one page exceed " + DECODED_LENGTH_MAX + " characters.");
            return Optional.empty();
        }
        return json;
    }

    /** The key or value as JSON, whose memory stays allocated from the budget. */
    Optional<String> decode(ByteString bytes, WorkBudget budget) {
        return toJson(bytes, budget, (schema, payload) -> schema.decode(payload, budget));
    }

    /** The same with dates and times as ISO 8601 strings. */
    Optional<String> decodeWithTimes(ByteString bytes, WorkBudget budget) {
        return toJson(bytes, budget, (schema, payload) -> schema.decodeWithTimes(payload, budget));
    }

    private Optional<String> toJson(
            ByteString bytes,
            WorkBudget budget,
            BiFunction<ParsedSchema, ByteBuffer, String> decoding) {
        ByteBuffer framed = bytes.asReadOnlyByteBuffer().slice();
        int id = WireFormat.schemaId(framed, 0, bytes.size());
        if (id < 1) {
            return Optional.empty();
        }
        try {
            ByteBuffer payload = framed.position(WireFormat.HEADER_BYTES);
            Optional<String> json = schema(id).map(schema -> decoding.apply(schema, payload));
            budget.allocate(HEAP_BYTES_PER_CHARACTER * json.map(String::length).orElse(0));
            return json;
        } catch (RejectedException mismatchOrLimit) {
            report(mismatchOrLimit.getMessage());
            return Optional.empty();
        }
    }

    private Optional<ParsedSchema> schema(int id) {
        ParsedSchema known = schemas.get(id);
        if (known != null || unavailable || unknownIds.contains(id)) {
            return Optional.ofNullable(known);
        }
        if (schemas.size() == SCHEMAS_MAX || unknownIds.size() == UNKNOWN_IDS_MAX) {
            // Without any known id, the topic simply holds binary data.
            if (!schemas.isEmpty()) {
                report("The records have more schema ids than one request looks up.");
            }
            return Optional.empty();
        }
        try {
            ParsedSchema parsed = new RegisteredSchemas(node).byId(id);
            pageBudget.spend(parsed.footprint().steps());
            schemas.put(id, parsed);
            return Optional.of(parsed);
        } catch (RejectedException rejection) {
            unknownIds.add(id);
            unavailable =
                    rejection.code().isRetriable()
                            || rejection.code() == ErrorCode.DEADLINE_EXCEEDED
                            || rejection.code() == ErrorCode.MESSAGE_TOO_LARGE;
            if (rejection.code() != ErrorCode.SCHEMA_NOT_FOUND) {
                report(rejection.getMessage());
            }
            return Optional.empty();
        }
    }

    private void report(@Nullable String message) {
        if (problem.isEmpty() && message != null) {
            problem = message;
        }
    }
}
