package io.kq.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SchemaType;
import io.kq.schema.format.JsonOutput;
import io.kq.schema.format.JsonTrees;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.Reasons;
import io.kq.schema.format.Sources;
import io.kq.schema.format.WorkBudget;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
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

    private AvroSchema(Sources sources, Schema schema, List<Schema> imported) {
        this.sources = sources;
        this.schema = schema;
        this.imported = imported;
    }

    /**
     * Parses a schema. It may have names and defaults that the checks of a new schema reject.
     *
     * @throws RejectedException INVALID_SCHEMA
     */
    public static AvroSchema parse(Sources sources) {
        return parse(sources, false, false);
    }

    private static AvroSchema parse(
            Sources sources, boolean validateNames, boolean validateDefaults) {
        JsonNode unused = JsonTrees.readCommented(sources.text(), AvroSchema::invalid);
        try {
            Schema.Parser references = lenientParser();
            sources.references().values().forEach(references::parse);
            List<Schema> imported = List.copyOf(references.getTypes().values());
            Schema.Parser parser =
                    validateNames
                            ? new Schema.Parser(NameValidator.UTF_VALIDATOR)
                                    .setValidateDefaults(validateDefaults)
                                    .addTypes(imported)
                            : references;
            return new AvroSchema(sources, parser.parse(sources.text()), imported);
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
        AvroCycles.check(schema);
        AvroSchema unused = parse(sources, true, false);
    }

    @Override
    public void checkDefaults() {
        AvroSchema unused = parse(sources, true, true);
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
    public long length() {
        return sources.length();
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer, WorkBudget budget) {
        return AvroCompatibility.problems(schema, ((AvroSchema) writer).schema, budget);
    }

    @Override
    public String recordName(ByteBuffer payload) {
        return schema.getFullName();
    }

    @Override
    public void validate(ByteBuffer payload) {
        AvroReader.read(schema, payload, null);
    }

    @Override
    public String decode(ByteBuffer payload) {
        JsonOutput json = new JsonOutput();
        AvroReader.read(schema, payload, json);
        return json.toString();
    }

    @Override
    public byte[] encode(String json, String messageName) {
        return AvroWriter.write(schema, json);
    }
}
