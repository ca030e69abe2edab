package io.kq.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.TypeRegistry;
import io.kq.protocol.RejectedException;
import io.kq.schema.format.Reasons;
import io.kq.schema.format.WorkBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Protobuf file whose imports and type names are resolved.
 *
 * @param source as it was written; see {@link ProtoText}
 * @param descriptor has the messages in the order that payloads index
 * @param countsEntries whether that is protoc's order; see {@link MapEntries}
 * @param hasTypeUrls whether an option was written with an {@code Any} in its expanded form
 */
record LinkedFile(
        FileDescriptorProto source,
        FileDescriptor descriptor,
        boolean countsEntries,
        boolean hasGroups,
        boolean hasTypeUrls) {

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]++={0,2}");

    /** Two bytes are enough for an empty message, which becomes several objects. */
    private static final int DESCRIPTOR_BYTES_PER_CHARACTER = 64;

    /**
     * Parses and links a file.
     *
     * @param imports the referenced files, by name
     */
    static LinkedFile of(
            String name, String text, Map<String, FileDescriptor> imports, WorkBudget budget) {
        boolean serialized = isSerialized(text);
        SourceScan.Rewritten rewritten =
                SourceScan.rewrite(
                        serialized ? decompile(text.strip(), imports, budget) : text, budget);
        FileDescriptorProto source = ProtoText.parse(name, rewritten);
        List<FileDescriptor> dependencies = dependencies(source, imports, budget);
        if (Editions.isUsedBy(source) || rewritten.hasTypeUrls()) {
            LinkingCost.search(closure(dependencies, FileDescriptor::getDependencies), budget);
        }
        boolean countsEntries = serialized || text.contains(MapEntries.MARK.strip());
        FileDescriptorProto numbered = countsEntries ? source : MapEntries.movedLast(source);
        FileDescriptor linked = link(withStandardOptions(numbered, dependencies), dependencies);
        return new LinkedFile(
                rewritten.hasTypeUrls() ? withPackedAny(source, linked) : source,
                linked,
                countsEntries,
                rewritten.hasGroups(),
                rewritten.hasTypeUrls());
    }

    /** Linking needs the standard options. In an edition, the features can contain extensions. */
    private static FileDescriptorProto withStandardOptions(
            FileDescriptorProto source, List<FileDescriptor> dependencies) {
        if (!Editions.isUsedBy(source)) {
            return OptionReader.known(source, ExtensionRegistry.getEmptyRegistry());
        }
        FileDescriptorProto known = OptionReader.known(source, extensions(dependencies));
        try {
            // The library expects Java's features as its own class, or as unknown fields.
            return FileDescriptorProto.parseFrom(known.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw invalid(e.getMessage());
        }
    }

    /** Each {@code Any} as a descriptor has it, since Confluent's clients parse no other form. */
    private static FileDescriptorProto withPackedAny(
            FileDescriptorProto source, FileDescriptor linked) {
        TypeRegistry.Builder types = TypeRegistry.newBuilder();
        withImports(linked).forEach(file -> types.add(file.getMessageTypes()));
        return OptionWriter.write(
                OptionReader.all(source, extensions(List.of(linked)), types.build()),
                OptionWriter.Content.ALL);
    }

    static boolean isSerialized(String text) {
        return BASE64.matcher(text.strip()).matches();
    }

    static RejectedException invalid(@Nullable String cause) {
        return Reasons.invalid("Protobuf", cause);
    }

    /** The text of a serialized descriptor. Its custom options can be read once it is linked. */
    private static String decompile(
            String base64, Map<String, FileDescriptor> imports, WorkBudget budget) {
        budget.reserve((long) DESCRIPTOR_BYTES_PER_CHARACTER * base64.length());
        try {
            byte[] bytes = Base64.getDecoder().decode(base64);
            FileDescriptorProto plain = FileDescriptorProto.parseFrom(bytes);
            FileDescriptor linked = link(plain, dependencies(plain, imports, budget));
            return decompile(bytes, linked, OptionWriter.Content.ALL);
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw invalid("it is neither a .proto file nor a FileDescriptorProto in base64");
        }
    }

    private static String decompile(
            byte[] bytes, FileDescriptor linked, OptionWriter.Content options)
            throws InvalidProtocolBufferException {
        FileDescriptorProto file =
                FileDescriptorProto.parseFrom(bytes, extensions(List.of(linked)));
        return ProtoPrinter.print(OptionWriter.write(file, options), false);
    }

    /** The text that this file was made from, as kq 0.2.0 read it, if that was wrong. */
    Optional<String> misread(String text) {
        if (!isSerialized(text)) {
            return Optional.of(StringLiterals.misread(text)).filter(old -> !old.equals(text));
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(text.strip());
            String old = decompile(bytes, descriptor, OptionWriter.Content.MISREAD);
            return old.equals(decompile(bytes, descriptor, OptionWriter.Content.ALL))
                    ? Optional.empty()
                    : Optional.of(old);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the descriptor was parsed before", e);
        }
    }

    /** Finds the file's imports, and charges for linking it with them. */
    private static List<FileDescriptor> dependencies(
            FileDescriptorProto proto, Map<String, FileDescriptor> imports, WorkBudget budget) {
        List<FileDescriptor> dependencies = new ArrayList<>();
        for (String name : proto.getDependencyList()) {
            dependencies.add(
                    find(name, imports)
                            .orElseThrow(() ->
                                    invalid(
                                            "import \""
                                                    + name
                                                    + "\" is not one of the schema's"
                                                    + " references. References resolve only"
                                                    + " inside the registry, never by URL"
                                                    + " or file.")));
        }
        // Serializers register no reference for an option import. Its options then stay as written.
        for (String name : proto.getOptionDependencyList()) {
            find(name, imports).ifPresent(dependencies::add);
        }
        LinkingCost.before(
                proto, closure(dependencies, FileDescriptor::getPublicDependencies), budget);
        return dependencies;
    }

    private static Optional<FileDescriptor> find(String name, Map<String, FileDescriptor> imports) {
        return Optional.ofNullable(imports.get(name)).or(() -> BuiltInFiles.find(name));
    }

    private static FileDescriptor link(
            FileDescriptorProto proto, List<FileDescriptor> dependencies) {
        try {
            return FileDescriptor.buildFrom(proto, dependencies.toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException | RuntimeException e) {
            // The library trusts protoc with some inconsistencies, and fails on them as it may.
            throw invalid(e.getMessage());
        }
    }

    /** The file and all that it imports, directly or not. */
    static Set<FileDescriptor> withImports(FileDescriptor file) {
        return closure(List.of(file), FileDescriptor::getDependencies);
    }

    private static Set<FileDescriptor> closure(
            List<FileDescriptor> roots, Function<FileDescriptor, List<FileDescriptor>> imports) {
        Set<FileDescriptor> files = new LinkedHashSet<>();
        Deque<FileDescriptor> pending = new ArrayDeque<>(roots);
        while (!pending.isEmpty()) {
            FileDescriptor next = pending.remove();
            if (files.add(next)) {
                pending.addAll(imports.apply(next));
            }
        }
        return files;
    }

    /** All messages of the file, the top-level ones first. */
    static List<Descriptor> messages(FileDescriptor file) {
        List<Descriptor> messages = new ArrayList<>(file.getMessageTypes());
        for (int i = 0; i < messages.size(); i++) {
            messages.addAll(messages.get(i).getNestedTypes());
        }
        return messages;
    }

    private static ExtensionRegistry extensions(List<FileDescriptor> roots) {
        ExtensionRegistry registry = ExtensionRegistry.newInstance();
        for (FileDescriptor file : closure(roots, FileDescriptor::getDependencies)) {
            List<FieldDescriptor> fields = new ArrayList<>(file.getExtensions());
            messages(file).forEach(message -> fields.addAll(message.getExtensions()));
            for (FieldDescriptor field : fields) {
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                    registry.add(field, DynamicMessage.getDefaultInstance(field.getMessageType()));
                } else {
                    registry.add(field);
                }
            }
        }
        return registry;
    }

    /** What protoc would produce, with the messages in the order that payloads index. */
    FileDescriptorProto compiled() {
        FileDescriptorProto qualified = QualifiedNames.of(source, descriptor);
        return withoutDefaultSyntax(
                OptionReader.known(
                        countsEntries ? qualified : MapEntries.movedLast(qualified),
                        extensions(List.of(descriptor))));
    }

    /** The source form with one spelling for each name, option, default and map. */
    FileDescriptorProto resolved(OptionWriter.Content options) {
        FileDescriptorProto qualified = QualifiedNames.of(source, descriptor);
        FileDescriptorProto real =
                OptionReader.all(
                        qualified,
                        extensions(List.of(descriptor)),
                        TypeRegistry.getEmptyTypeRegistry());
        return withoutDefaultSyntax(OptionWriter.write(real, options));
    }

    private static FileDescriptorProto withoutDefaultSyntax(FileDescriptorProto file) {
        return file.getSyntax().equals("proto2")
                ? file.toBuilder().clearSyntax().buildPartial()
                : file;
    }
}
