package io.kq.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.kq.protocol.schema.SchemaType;
import io.kq.schema.format.JsonTrees;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.PayloadProblem;
import io.kq.schema.format.Sources;
import io.kq.schema.format.WorkBudget;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** A parsed JSON Schema. */
public final class JsonSchema implements ParsedSchema {

    private final Sources sources;
    private final SchemaBundle bundle;
    private final Validator validator;

    private JsonSchema(Sources sources, SchemaBundle bundle) {
        this.sources = sources;
        this.bundle = bundle;
        this.validator = Validator.of(bundle);
    }

    /**
     * Parses a schema. It may violate its meta-schema, which {@link #checkStrictly} rejects.
     *
     * @throws RejectedException INVALID_SCHEMA
     */
    public static JsonSchema parse(Sources sources) {
        return new JsonSchema(sources, SchemaBundle.of(sources));
    }

    private JsonNode tree() {
        return JsonTrees.read(sources.text(), SchemaBundle::invalid);
    }

    @Override
    public void checkStrictly() {
        try {
            Validator.ofSchemas(bundle.dialect()).check(tree(), sources.text().length());
        } catch (PayloadProblem problem) {
            throw SchemaBundle.invalid(problem.rejection().getMessage());
        }
    }

    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    @Override
    public String canonicalText() {
        return tree().toString();
    }

    @Override
    public String normalizedText() {
        return JsonTrees.sorted(tree(), Comparator.naturalOrder()).toString();
    }

    @Override
    public long length() {
        return sources.length();
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer, WorkBudget budget) {
        return JsonCompatibility.problems(bundle, ((JsonSchema) writer).bundle, budget);
    }

    @Override
    public String recordName(ByteBuffer payload) {
        return bundle.root().path("title").asText("");
    }

    @Override
    public void validate(ByteBuffer payload) {
        JsonNode unused = checked(() -> JsonTrees.utf8(payload));
    }

    @Override
    public String decode(ByteBuffer payload) {
        return checked(() -> JsonTrees.utf8(payload)).toString();
    }

    @Override
    public byte[] encode(String json, String messageName) {
        return checked(() -> json).toString().getBytes(UTF_8);
    }

    private JsonNode checked(Supplier<String> source) {
        try {
            String text = source.get();
            JsonNode value = JsonTrees.read(text, PayloadProblem::new);
            validator.check(value, text.length());
            return value;
        } catch (PayloadProblem problem) {
            throw problem.rejection();
        }
    }
}
