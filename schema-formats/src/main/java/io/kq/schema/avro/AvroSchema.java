package io.kq.schema.avro;

import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SchemaType;
import io.kq.schema.format.Footprint;
import io.kq.schema.format.JsonOutput;
import io.kq.schema.format.JsonTrees;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.Reasons;
import io.kq.schema.format.Sources;
import io.kq.schema.format.WorkBudget;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** A parsed Avro schema. */
public final class AvroSchema implements ParsedSchema {

    /** The attributes of a normalized schema come in this order, and then by name. */
    private static final List<String> LEADING = List.of("name", "namespace", "type");

    private static final Comparator<String> ATTRIBUTE_ORDER =
            Comparator.<String>comparingInt(
                            name -> LEADING.contains(name) ? LEADING.indexOf(name) : LEADING.size())
                    .thenComparing(Comparator.naturalOrder());

    private final Sources sources;
    private final Schema schema;

    /** The named types that references define. */
    private final List<Schema> imported;

    private final Footprint footprint;

    private AvroSchema(Sources sources, Schema schema, List<Schema> imported, Footprint footprint) {
        this.sources = sources;
        this.schema = schema;
        this.imported = imported;
        this.footprint = footprint;
    }

    /**
     * Parses a schema. It may have names and defaults that the checks of a new schema reject.
     *
     * @throws RejectedException INVALID_SCHEMA, and the errors of the budget
     */
    public static AvroSchema parse(Sources sources, WorkBudget budget) {
        ParsingCost cost = new ParsingCost(budget);
        for (String text : sources.texts()) {
            // The result takes about as much as the tree that it is made from.
            long treeBytes = JsonTrees.heapBytes(text);
            budget.allocate(treeBytes);
            budget.reserve(treeBytes);
            cost.charge(JsonTrees.readCommented(text, AvroSchema::invalid), text.length());
        }
        return parse(sources, false, budget.footprint());
    }

    private static AvroSchema parse(Sources sources, boolean validateNames, Footprint footprint) {
        try {
            Schema.Parser references = lenientParser();
            sources.references().forEach(reference -> references.parse(reference.text()));
            List<Schema> imported = List.copyOf(references.getTypes().values());
            Schema.Parser parser =
                    validateNames
                            ? new Schema.Parser(NameValidator.UTF_VALIDATOR)
                                    .setValidateDefaults(false)
                                    .addTypes(imported)
                            : references;
            return new AvroSchema(sources, parser.parse(sources.text()), imported, footprint);
        } catch (RuntimeException e) {
            // The library reports malformed input with many types, NullPointerException included.
            throw invalid(e.getMessage() == null ? "it is malformed" : e.getMessage());
        }
    }

    private static Schema.Parser lenientParser() {
        return new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
    }

    private static RejectedException invalid(@Nullable String cause) {
        return Reasons.invalid("Avro", cause);
    }

    /** The library's form of the schema. */
    public Schema avro() {
        return schema;
    }

    @Override
    public void checkStrictly() {
        sources.checkNamesAreUnique("Avro");
        AvroCycles.check(schema);
        AvroSchema unused = parse(sources, true, footprint);
    }

    @Override
    public void checkDefaults() {
        AvroDefaults.check(schema);
    }

    @Override
    public SchemaType type() {
        return SchemaType.AVRO;
    }

    @Override
    @SuppressWarnings("deprecation") // its replacement cannot leave referenced types undefined
    public String canonicalText() {
        try {
            return schema.toString(imported, false);
        } catch (RuntimeException e) {
            throw invalid(e.getMessage());
        }
    }

    @Override
    public String normalizedText() {
        return JsonTrees.sorted(
                        JsonTrees.read(canonicalText(), AvroSchema::invalid), ATTRIBUTE_ORDER)
                .toString();
    }

    @Override
    public Optional<String> resolvedText() {
        return Optional.of(schema.toString());
    }

    @Override
    public Footprint footprint() {
        return footprint;
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer, WorkBudget budget) {
        return AvroCompatibility.problems(schema, ((AvroSchema) writer).schema, budget);
    }

    @Override
    public String recordName(ByteBuffer payload, WorkBudget batch) {
        return schema.getFullName();
    }

    @Override
    public void validate(ByteBuffer payload, WorkBudget batch) {
        try (WorkBudget budget = batch.payload(payload.remaining())) {
            AvroReader.read(schema, payload, null, false, budget);
        }
    }

    @Override
    public String decode(ByteBuffer payload, WorkBudget batch) {
        return toJson(payload, false, batch);
    }

    @Override
    public String decodeWithTimes(ByteBuffer payload, WorkBudget batch) {
        return toJson(payload, true, batch);
    }

    private String toJson(ByteBuffer payload, boolean timesAsText, WorkBudget batch) {
        try (WorkBudget budget = batch.payload(payload.remaining())) {
            JsonOutput json = new JsonOutput(budget);
            AvroReader.read(schema, payload, json, timesAsText, budget);
            return json.toString();
        }
    }

    @Override
    public byte[] encode(String json, String messageName) {
        return AvroWriter.write(schema, json);
    }
}
