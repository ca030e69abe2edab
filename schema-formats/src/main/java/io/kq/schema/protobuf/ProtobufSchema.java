package io.kq.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.SchemaType;
import io.kq.schema.format.Footprint;
import io.kq.schema.format.ParsedSchema;
import io.kq.schema.format.PayloadProblem;
import io.kq.schema.format.Sources;
import io.kq.schema.format.WorkBudget;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A parsed Protobuf schema: one file. Its payloads start with the index of their message. */
public final class ProtobufSchema implements ParsedSchema {

    /** A file has no name in the registry. Confluent's clients expect this one. */
    private static final String NAME = "default";

    private final Sources sources;
    private final LinkedFile file;
    private final Footprint footprint;
    private final Storage storage;
    private final MessageNumbering numbering;

    /** How a text is written if the entry type of a map precedes a nested message (ADR 101). */
    private enum Storage {
        /** With map fields, and the mark for protoc's numbering. */
        MARKED,
        /** With map fields, whose entries count last. */
        ENTRIES_LAST,
        /** With the entry types as messages. */
        SPELLED_OUT
    }

    private ProtobufSchema(
            Sources sources,
            LinkedFile file,
            MessageNumbering numbering,
            Footprint footprint,
            Storage storage) {
        this.storage = storage;
        this.numbering = numbering;
        this.sources = sources;
        this.file = file;
        this.footprint = footprint;
    }

    /**
     * Parses a {@code .proto} file, or a FileDescriptorProto in base64 as some clients send it.
     *
     * @throws RejectedException INVALID_SCHEMA, and the errors of the budget
     */
    public static ProtobufSchema parse(Sources sources, WorkBudget budget) {
        Map<String, FileDescriptor> imports = new HashMap<>();
        for (Sources.Reference reference : sources.references()) {
            String name = reference.name();
            Supplier<FileDescriptor> linked =
                    () -> LinkedFile.of(name, reference.text(), imports, budget).descriptor();
            imports.put(name, BuiltInFiles.wellKnown(name).orElseGet(linked));
        }
        LinkedFile file = LinkedFile.of(NAME, sources.text(), imports, budget);
        LinkingCost.after(file.descriptor(), budget);
        return new ProtobufSchema(
                sources, file, new MessageNumbering(file), budget.footprint(), Storage.MARKED);
    }

    /** Whether a file can be imported without a reference. */
    public static boolean isBuiltIn(String name) {
        return BuiltInFiles.find(name).isPresent();
    }

    /**
     * A stored text as protoc accepts it. For Confluent's Java deserializer, the registry may have
     * spelled out the entry types of maps, or lowered an edition.
     */
    public static String forProtoc(String text) {
        boolean lowered = Editions.marked(text).isPresent();
        if (!lowered && !text.contains("map_entry")) {
            return text;
        }
        FileDescriptorProto source =
                ProtoText.parse(NAME, SourceScan.rewrite(text, WorkBudget.unlimited()));
        if (MapEntries.hasExplicit(source)) {
            FileDescriptorProto withMaps = MapEntries.withMapFields(source);
            return ProtoPrinter.print(withMaps, false) + indexMark(withMaps);
        }
        return lowered
                ? ProtoPrinter.print(source, false)
                        + (text.contains(MapEntries.MARK) ? indexMark(source) : "")
                : text;
    }

    private static String indexMark(FileDescriptorProto source) {
        return MapEntries.shiftIndexes(source) ? "\n" + MapEntries.MARK : "";
    }

    /** A serializer's file is lowered, since other clients have to read what it writes. */
    private String print(FileDescriptorProto source, boolean sorted) {
        boolean lowered =
                (isSerialized() || Editions.marked(sources.text()).isPresent())
                        && Editions.canLower(descriptor());
        return lowered
                ? Editions.mark(source.getEdition())
                        + ProtoPrinter.print(Editions.lowered(source), sorted)
                : ProtoPrinter.print(source, sorted);
    }

    private boolean isSerialized() {
        return LinkedFile.isSerialized(sources.text());
    }

    /** Whether nodes of 0.2.0 cannot parse it, or would read it as proto2. */
    public boolean hasNewSyntax() {
        return file.hasGroups() || file.hasTypeUrls() || Editions.isUsedBy(file.source());
    }

    @Override
    public ParsedSchema forRequest(boolean senderNormalizes, BooleanSupplier oldIndexes) {
        return new ProtobufSchema(
                sources, file, numbering, footprint, storage(senderNormalizes, oldIndexes));
    }

    private Storage storage(boolean senderNormalizes, BooleanSupplier oldIndexes) {
        if (!file.countsEntries() && MapEntries.hasExplicit(file.source())) {
            // Confluent's Java serializer counts the entries that it sends, unless it normalizes.
            return senderNormalizes ? Storage.ENTRIES_LAST : Storage.SPELLED_OUT;
        }
        if (!MapEntries.shiftIndexes(file.source())) {
            return Storage.MARKED;
        }
        if (file.countsEntries() && file.hasGroups()) {
            // A group cannot be spelled out.
            return Storage.MARKED;
        }
        if (isSerialized() && MapEntries.confuseIndexes(file.source())) {
            return Storage.SPELLED_OUT;
        }
        if (!oldIndexes.getAsBoolean()) {
            return Storage.MARKED;
        }
        return file.countsEntries() ? Storage.SPELLED_OUT : Storage.ENTRIES_LAST;
    }

    /** Whether this stored text numbers some nested message differently from protoc. */
    public boolean hasOldIndexes() {
        return !file.countsEntries() && MapEntries.shiftIndexes(file.source());
    }

    private String stored(FileDescriptorProto source, boolean sorted) {
        return switch (storage) {
            case MARKED -> print(source, sorted) + indexMark(source);
            case ENTRIES_LAST -> print(source, sorted);
            case SPELLED_OUT ->
                    print(
                            MapEntries.shiftIndexes(source)
                                    ? MapEntries.spelledOut(source)
                                    : source,
                            sorted);
        };
    }

    public FileDescriptor descriptor() {
        return file.descriptor();
    }

    /** The FileDescriptorProto in base64: {@code format=serialized} of the REST API. */
    public String serializedText() {
        return Base64.getEncoder().encodeToString(file.compiled().toByteArray());
    }

    @Override
    public void checkStrictly() {
        sources.checkNamesAreUnique("Protobuf");
        LanguageRules.check(descriptor());
    }

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public String canonicalText() {
        return MapEntries.hasExplicit(file.source()) && !file.countsEntries()
                ? importedText()
                : stored(file.source(), false);
    }

    @Override
    public String normalizedText() {
        FileDescriptorProto resolved = file.resolved(OptionWriter.Content.ALL);
        // With normalization, Confluent's Java serializer does not count the entries that it sends.
        boolean skipsEntries =
                MapEntries.hasExplicit(file.source()) && storage != Storage.SPELLED_OUT;
        return stored(skipsEntries ? MapEntries.movedLast(resolved) : resolved, true);
    }

    @Override
    public String importedText() {
        return print(file.source(), false) + (file.countsEntries() ? indexMark(file.source()) : "");
    }

    @Override
    public Optional<String> misreadText() {
        return file.misread(sources.text());
    }

    /** Two files are the same if protoc compiles them alike, and payloads index them alike. */
    @Override
    public Predicate<ParsedSchema> sameAs(boolean normalize) {
        FileDescriptorProto own = file.resolved(OptionWriter.Content.RUNTIME);
        String identity = identity(own, normalize);
        boolean needsExplicit =
                MapEntries.hasExplicit(file.source())
                        && (normalize
                                ? storage == Storage.SPELLED_OUT && MapEntries.confuseIndexes(own)
                                : MapEntries.shiftIndexes(own));
        return other -> {
            LinkedFile stored = ((ProtobufSchema) other).file;
            if (!hasEditionOf(stored.source())
                    || !identity.equals(
                            identity(stored.resolved(OptionWriter.Content.RUNTIME), normalize))
                    || (needsExplicit && !MapEntries.hasExplicit(stored.source()))) {
                return false;
            }
            // A text does not say how its sender counts, so it matches a text that does not either.
            return (!file.countsEntries() && !stored.countsEntries() && !needsExplicit)
                    || ((ProtobufSchema) other).numbering.readsIndexesOf(own);
        };
    }

    /**
     * Confluent's registry and its Java serializer drop the edition of a descriptor, which leaves a
     * text without a {@code syntax}.
     */
    private boolean hasEditionOf(FileDescriptorProto stored) {
        FileDescriptorProto own = file.source();
        return own.getEdition() == stored.getEdition()
                || (isSerialized() ? !stored.hasSyntax() : !own.hasSyntax());
    }

    private static String identity(FileDescriptorProto resolved, boolean sorted) {
        return ProtoPrinter.print(Editions.lowered(MapEntries.movedLast(resolved)), sorted);
    }

    @Override
    public Footprint footprint() {
        return footprint;
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer, WorkBudget budget) {
        return ProtobufCompatibility.problems(
                descriptor(), ((ProtobufSchema) writer).descriptor(), budget);
    }

    @Override
    public String recordName(ByteBuffer payload, WorkBudget batch) {
        return readTypes(payload.duplicate(), batch).get(0).getFullName();
    }

    /**
     * Reads a payload's index and moves the position past it.
     *
     * @throws RejectedException INVALID_RECORD, also if the payload can be one of several messages,
     *     and the errors of the budget
     */
    public Descriptor readType(ByteBuffer payload, WorkBudget batch) {
        List<Descriptor> types = readTypes(payload, batch);
        if (types.size() > 1) {
            throw new PayloadProblem(
                            types.stream()
                                    .map(Descriptor::getFullName)
                                    .collect(
                                            Collectors.joining(
                                                    " or a ",
                                                    "it can be a ",
                                                    ", which clients number differently; declare"
                                                            + " them before the map fields and"
                                                            + " groups")))
                    .rejection();
        }
        return types.get(0);
    }

    /**
     * The same for a caller that knows which message it expects. If clients mean several messages
     * by the index, the result has those for which the payload is valid (ADR 101). It is not empty.
     */
    public List<Descriptor> readTypes(ByteBuffer payload, WorkBudget batch) {
        List<Descriptor> named = numbering.candidates(MessageIndex.read(payload));
        if (named.size() == 1) {
            return named;
        }
        // A text without the mark may be an older registry's, whose records keep their meaning.
        List<Descriptor> valid =
                named.stream()
                        .filter(type -> mayBe(type, payload, batch))
                        .limit(file.countsEntries() ? named.size() : 1)
                        .toList();
        return valid.isEmpty() ? named.subList(0, 1) : valid;
    }

    private static boolean mayBe(Descriptor type, ByteBuffer message, WorkBudget batch) {
        try (WorkBudget budget = batch.payload(message.remaining())) {
            return MessageCheck.mayBe(type, message.duplicate(), budget);
        }
    }

    @Override
    public void validate(ByteBuffer payload, WorkBudget batch) {
        ByteBuffer message = payload.duplicate();
        Descriptor type = readTypes(message, batch).get(0);
        try (WorkBudget budget = batch.payload(message.remaining())) {
            MessageCheck.check(type, message, budget);
        }
    }

    @Override
    public String decode(ByteBuffer payload, WorkBudget batch) {
        ByteBuffer message = payload.duplicate();
        Descriptor type = readType(message, batch);
        try (WorkBudget budget = batch.payload(message.remaining())) {
            MessageCheck.checkAndChargeTree(type, message, budget);
            return MessageJson.print(type, message, budget);
        }
    }

    @Override
    public byte[] encode(String json, String messageName) {
        Descriptor type = message(messageName);
        byte[] message = MessageJson.parse(type, json);
        return file.countsEntries()
                ? MessageIndex.prepend(numbering.unambiguousPath(type), message)
                : MessageIndex.prepend(type, message);
    }

    private Descriptor message(String name) {
        List<Descriptor> messages = LinkedFile.messages(descriptor());
        String qualified = descriptor().getPackage() + "." + name;
        return (name.isEmpty() ? numbering.first().stream() : messages.stream())
                .filter(message ->
                        name.isEmpty()
                                || message.getFullName().equals(name)
                                || message.getFullName().equals(qualified))
                .findFirst()
                .orElseThrow(() ->
                        new RejectedException(
                                ErrorCode.INVALID_ARGUMENT,
                                "The schema has no message '"
                                        + name
                                        + "'. It has "
                                        + messages.stream()
                                                .limit(20)
                                                .map(Descriptor::getFullName)
                                                .toList()
                                        + "."));
    }
}
