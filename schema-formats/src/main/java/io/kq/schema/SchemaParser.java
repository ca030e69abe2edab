package io.kq.schema;

import io.kq.protocol.memory.HeapBudget.Reservation;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.SchemaDefinition;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.protocol.schema.SchemaReference;
import io.kq.schema.avro.AvroSchema;
import io.kq.schema.format.JsonTrees;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.Reasons;
import io.kq.schema.format.Sources;
import io.kq.schema.format.WorkBudget;
import io.kq.schema.json.JsonSchema;
import io.kq.schema.protobuf.ProtobufSchema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Parses schemas of all formats. A format's library is loaded at its first use. Any thread. */
public final class SchemaParser {

    private static final int CHARACTERS_PER_STEP = 4;

    private SchemaParser() {}

    /**
     * Parses a schema and all that it references, for a client. It counts no steps, because a
     * consumer must read every schema that a registry has stored.
     *
     * @throws RejectedException INVALID_SCHEMA
     */
    public static ParsedSchema parse(SchemaDefinition definition, ReferenceResolver resolver) {
        return parse(definition, resolver, WorkBudget.unlimited());
    }

    /**
     * The same for a new schema, within a node's budget. The memory for the result and for its
     * canonical form is added to {@code memory} first; close that when they are no longer needed.
     *
     * @throws RejectedException INVALID_SCHEMA, OVERLOADED, LIMIT_EXCEEDED
     */
    public static ParsedSchema parse(
            SchemaDefinition definition, ReferenceResolver resolver, Reservation memory) {
        return parse(definition, resolver, WorkBudget.forParsing(memory));
    }

    /** The same for a stored schema, whose steps have no limit. */
    public static ParsedSchema parseStored(
            SchemaDefinition definition, ReferenceResolver resolver, Reservation memory) {
        return parse(definition, resolver, WorkBudget.forStored(memory));
    }

    private static ParsedSchema parse(
            SchemaDefinition definition, ReferenceResolver resolver, WorkBudget budget) {
        SchemaLimits.check(definition);
        Sources sources = ReferenceGraph.sources(definition, resolver);
        budget.spend(sources.length() / CHARACTERS_PER_STEP);
        // The texts, and the canonical ones while they are written.
        budget.allocate(2 * sources.length());
        budget.reserve(4L * definition.length());
        budget.reserve(JsonTrees.heapBytes(definition.metadata()));
        budget.reserve(JsonTrees.heapBytes(definition.ruleSet()));
        return withinStack(() ->
                switch (definition.type()) {
                    case AVRO -> AvroSchema.parse(sources, budget);
                    case PROTOBUF -> ProtobufSchema.parse(sources, budget);
                    case JSON -> JsonSchema.parse(sources, budget);
                    case UNKNOWN ->
                            throw RegistryError.INVALID_SCHEMA.because(
                                    "The format of the schema needs a newer version of" + " kq.");
                });
    }

    /**
     * The form in which the registry stores and compares a schema.
     *
     * @param parsed the result of parsing {@code definition}
     * @throws RejectedException INVALID_SCHEMA
     */
    public static SchemaDefinition canonical(
            SchemaDefinition definition, ParsedSchema parsed, boolean normalize) {
        List<SchemaReference> references = new ArrayList<>(definition.references());
        Set<String> names = new HashSet<>();
        for (SchemaReference reference : references) {
            if (reference.name().isEmpty() || !names.add(reference.name())) {
                throw RegistryError.INVALID_SCHEMA.because(
                        "Each reference needs a name of its own, but '"
                                + Reasons.shorten(reference.name(), 200)
                                + "' is empty or repeated.");
            }
        }
        if (normalize) {
            references.sort(Comparator.comparing(SchemaReference::name));
        }
        return new SchemaDefinition(
                definition.type(),
                withinStack(normalize ? parsed::normalizedText : parsed::canonicalText),
                references,
                Contracts.metadata(definition.metadata()),
                Contracts.ruleSet(definition.ruleSet()));
    }

    /**
     * The same for a schema that another registry has accepted. Only its layout changes.
     *
     * @throws RejectedException INVALID_SCHEMA
     */
    public static SchemaDefinition imported(SchemaDefinition definition, ParsedSchema parsed) {
        return new SchemaDefinition(
                definition.type(),
                withinStack(parsed::importedText),
                definition.references(),
                Contracts.sorted("metadata", definition.metadata()),
                Contracts.sorted("ruleSet", definition.ruleSet()));
    }

    /**
     * Nesting is limited before parsing, but named types can form a chain that libraries follow.
     */
    public static <T> T withinStack(Supplier<T> work) {
        try {
            return work.get();
        } catch (StackOverflowError tooDeep) {
            throw RegistryError.INVALID_SCHEMA.because("The schema's types are nested too deeply.");
        }
    }
}
