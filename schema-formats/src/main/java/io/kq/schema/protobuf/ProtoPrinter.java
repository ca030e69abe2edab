package io.kq.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SymbolVisibility;
import com.google.protobuf.Message;
import io.kq.protocol.RejectedException;
import io.kq.protocol.schema.RegistryError;
import io.kq.protocol.schema.SchemaLimits;
import io.kq.schema.protobuf.SourceOptions.Option;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a source form as a {@code .proto} file, in one fixed layout and without comments. */
final class ProtoPrinter {

    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*+");

    private final boolean proto3;
    private final boolean edition;

    /** Whether imports, options and fields are sorted. Messages never are: payloads index them. */
    private final boolean sorted;

    private ProtoPrinter(FileDescriptorProto file, boolean sorted) {
        this.proto3 = file.getSyntax().equals("proto3");
        this.edition = Editions.isUsedBy(file);
        this.sorted = sorted;
    }

    static String print(FileDescriptorProto file, boolean sorted) {
        return new ProtoPrinter(file, sorted).file(file);
    }

    private String syntax(FileDescriptorProto file) {
        if (edition) {
            return "edition = \"" + Editions.name(file.getEdition()) + "\";\n";
        }
        return proto3 || (file.hasSyntax() && !sorted)
                ? "syntax = \"" + (proto3 ? "proto3" : "proto2") + "\";\n"
                : "";
    }

    private String imports(FileDescriptorProto file) {
        List<String> imports = new ArrayList<>();
        Set<Integer> publicImports = new HashSet<>(file.getPublicDependencyList());
        Set<Integer> weakImports = new HashSet<>(file.getWeakDependencyList());
        for (int i = 0; i < file.getDependencyCount(); i++) {
            String kind =
                    publicImports.contains(i) ? "public " : weakImports.contains(i) ? "weak " : "";
            imports.add("import " + kind + StringLiterals.quote(file.getDependency(i)) + ";\n");
        }
        // protoc wants the option imports last.
        return each(order(imports, Comparator.naturalOrder()), line -> line)
                + each(
                        order(file.getOptionDependencyList(), Comparator.naturalOrder()),
                        name -> "import option " + StringLiterals.quote(name) + ";\n");
    }

    private String file(FileDescriptorProto file) {
        TypeOrder types = new TypeOrder(file.getMessageTypeList(), this::message);
        String extensions = extensions(file.getExtensionList(), types);
        String text =
                sections(
                        syntax(file)
                                + (file.getPackage().isEmpty()
                                        ? ""
                                        : "package " + file.getPackage() + ";\n"),
                        imports(file),
                        options(file.getOptions()),
                        types.rest() + each(file.getEnumTypeList(), this::enumeration),
                        extensions,
                        each(file.getServiceList(), this::service));
        return text.isEmpty() ? "syntax = \"proto2\";\n" : text;
    }

    private String message(DescriptorProto message) {
        return typeBlock(message.getVisibility(), "message " + message.getName(), body(message));
    }

    private static String typeBlock(SymbolVisibility visibility, String head, String... sections) {
        String modifier =
                switch (visibility) {
                    case VISIBILITY_EXPORT -> "export ";
                    case VISIBILITY_LOCAL -> "local ";
                    case VISIBILITY_UNSET -> "";
                };
        return block(modifier + head, sections);
    }

    private String body(DescriptorProto message) {
        TypeOrder types = new TypeOrder(message.getNestedTypeList(), this::message);
        Map<Integer, List<FieldDescriptorProto>> byOneof =
                order(
                                message.getFieldList(),
                                Comparator.comparingInt(FieldDescriptorProto::getNumber))
                        .stream()
                        .collect(
                                Collectors.groupingBy(
                                        field -> isInOneof(field) ? field.getOneofIndex() : -1,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        List<Supplier<String>> plain =
                plainFields(message, byOneof.getOrDefault(-1, List.of()), types);
        byOneof.remove(-1);
        List<Supplier<String>> oneofs = new ArrayList<>();
        byOneof.forEach(
                (index, fields) -> oneofs.add(oneof(message.getOneofDecl(index), fields, types)));
        String extensions = extensions(message.getExtensionList(), types);
        return sections(
                reserved(
                        message.getReservedRangeList().stream()
                                .map(range -> range(range.getStart(), range.getEnd() - 1))
                                .toList(),
                        message.getReservedNameList()),
                options(message.getOptions())
                        + (MapEntries.isEntry(message) ? "option map_entry = true;\n" : ""),
                each(plain, Supplier::get),
                each(oneofs, Supplier::get),
                each(
                        message.getExtensionRangeList(),
                        range ->
                                "extensions "
                                        + range(range.getStart(), range.getEnd() - 1)
                                        + ";\n"),
                extensions,
                types.rest() + each(message.getEnumTypeList(), this::enumeration));
    }

    private List<Supplier<String>> plainFields(
            DescriptorProto message, List<FieldDescriptorProto> fields, TypeOrder types) {
        Set<Integer> maps = mapFields(message);
        // No payload is an entry, so sorted maps can take each other's positions.
        Iterator<Integer> entries =
                fields.stream()
                        .filter(field -> maps.contains(field.getNumber()))
                        .map(types::position)
                        .sorted()
                        .iterator();
        List<Supplier<String>> declarations = new ArrayList<>();
        for (FieldDescriptorProto field : fields) {
            declarations.add(
                    maps.contains(field.getNumber())
                            ? placed(
                                    List.of(entries.next()),
                                    () -> map(field, types.type(field)),
                                    types)
                            : placed(
                                    groups(List.of(field), types),
                                    () -> field(field, types),
                                    types));
        }
        return declarations;
    }

    private Supplier<String> oneof(
            OneofDescriptorProto oneof, List<FieldDescriptorProto> fields, TypeOrder types) {
        List<FieldDescriptorProto> inTypeOrder =
                order(
                        fields,
                        Comparator.comparingInt(
                                field -> MapEntries.isGroup(field) ? types.position(field) : -1));
        return placed(
                groups(fields, types),
                () ->
                        block(
                                "oneof " + oneof.getName(),
                                options(oneof.getOptions()),
                                each(inTypeOrder, field -> field(field, types))),
                types);
    }

    private static List<Integer> groups(List<FieldDescriptorProto> fields, TypeOrder types) {
        return fields.stream().filter(MapEntries::isGroup).map(types::position).toList();
    }

    /** A declaration of the types at these positions, preceded by the earlier types. */
    private static Supplier<String> placed(
            List<Integer> positions, Supplier<String> declaration, TypeOrder types) {
        if (positions.isEmpty()) {
            return declaration;
        }
        types.declare(positions, declaration);
        return () -> types.through(Collections.min(positions));
    }

    private static boolean isInOneof(FieldDescriptorProto field) {
        return field.hasOneofIndex() && !field.getProto3Optional();
    }

    /** The numbers of the fields that can be written as {@code map<K, V>}. */
    private static Set<Integer> mapFields(DescriptorProto message) {
        Map<String, Integer> numbers = new HashMap<>();
        for (FieldDescriptorProto field : message.getFieldList()) {
            String entry = MapEntries.simpleTypeName(field);
            if (field.getLabel() == Label.LABEL_REPEATED
                    && !isInOneof(field)
                    && entry.equals(ProtoText.entryName(field.getName()))) {
                numbers.put(entry, field.getNumber());
            }
        }
        Set<Integer> maps = new HashSet<>();
        for (DescriptorProto nested : message.getNestedTypeList()) {
            if (MapEntries.isEntry(nested)
                    && nested.getFieldCount() == 2
                    && numbers.containsKey(nested.getName())) {
                maps.add(numbers.get(nested.getName()));
            }
        }
        return maps;
    }

    private String map(FieldDescriptorProto field, DescriptorProto entry) {
        return "map<"
                + type(entry.getField(0))
                + ", "
                + type(entry.getField(1))
                + "> "
                + field.getName()
                + assignment(field)
                + ";\n";
    }

    private String field(FieldDescriptorProto field, TypeOrder types) {
        String label =
                switch (field.getLabel()) {
                    case LABEL_REPEATED -> "repeated ";
                    case LABEL_REQUIRED -> "required ";
                    case LABEL_OPTIONAL ->
                            field.getProto3Optional() || (!proto3 && !edition && !isInOneof(field))
                                    ? "optional "
                                    : "";
                };
        if (MapEntries.isGroup(field)) {
            DescriptorProto group = types.type(field);
            // The text has only the type's name, so it would rename or drop any other field.
            if (!field.getName().equals(group.getName().toLowerCase(Locale.ROOT))) {
                throw LinkedFile.invalid(
                        field.getName()
                                + ": a group's field must have the lowercase name of its type, "
                                + group.getName());
            }
            return block(label + "group " + group.getName() + assignment(field), body(group));
        }
        return label + type(field) + " " + field.getName() + assignment(field) + ";\n";
    }

    private static String type(FieldDescriptorProto field) {
        return field.hasTypeName()
                ? field.getTypeName()
                : field.getType().name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
    }

    private String assignment(FieldDescriptorProto field) {
        List<Option> options = new ArrayList<>(SourceOptions.of(field.getOptions()));
        if (field.hasDefaultValue()) {
            options.add(new Option("default", defaultValue(field)));
        }
        if (field.hasJsonName()
                && !field.getJsonName().equals(ProtoText.camelCase(field.getName()))) {
            options.add(new Option("json_name", StringLiterals.quote(field.getJsonName())));
        }
        return " = " + field.getNumber() + bracketed(options);
    }

    private static String defaultValue(FieldDescriptorProto field) {
        if (field.getType() == FieldDescriptorProto.Type.TYPE_BYTES) {
            return "\"" + field.getDefaultValue() + "\"";
        }
        return field.getType() == FieldDescriptorProto.Type.TYPE_STRING
                ? StringLiterals.quote(field.getDefaultValue())
                : field.getDefaultValue();
    }

    private String enumeration(EnumDescriptorProto type) {
        // The first value is the default, so it stays first.
        List<EnumValueDescriptorProto> values = type.getValueList();
        Function<EnumValueDescriptorProto, String> line =
                value ->
                        value.getName()
                                + " = "
                                + value.getNumber()
                                + bracketed(SourceOptions.of(value.getOptions()))
                                + ";\n";
        return typeBlock(
                type.getVisibility(),
                "enum " + type.getName(),
                reserved(
                        type.getReservedRangeList().stream()
                                .map(range ->
                                        range(range.getStart(), range.getEnd(), Integer.MAX_VALUE))
                                .toList(),
                        type.getReservedNameList()),
                options(type.getOptions()),
                line.apply(values.get(0))
                        + each(
                                order(
                                        values.subList(1, values.size()),
                                        Comparator.comparingInt(
                                                EnumValueDescriptorProto::getNumber)),
                                line));
    }

    /** Without the groups, each of which gets a block at the position of its type. */
    private String extensions(List<FieldDescriptorProto> fields, TypeOrder types) {
        Map<String, List<FieldDescriptorProto>> byExtendee = new LinkedHashMap<>();
        for (FieldDescriptorProto field : fields) {
            if (MapEntries.isGroup(field)) {
                types.declare(List.of(types.position(field)), () -> extend(List.of(field), types));
            } else {
                byExtendee
                        .computeIfAbsent(field.getExtendee(), first -> new ArrayList<>())
                        .add(field);
            }
        }
        return each(byExtendee.values(), block -> extend(block, types));
    }

    private String extend(List<FieldDescriptorProto> fields, TypeOrder types) {
        return block(
                "extend " + fields.get(0).getExtendee(),
                each(fields, field -> field(field, types)));
    }

    private String service(ServiceDescriptorProto service) {
        return block(
                "service " + service.getName(),
                options(service.getOptions()),
                each(service.getMethodList(), this::method));
    }

    private String method(MethodDescriptorProto method) {
        String head =
                "rpc "
                        + method.getName()
                        + " ("
                        + (method.getClientStreaming() ? "stream " : "")
                        + method.getInputType()
                        + ") returns ("
                        + (method.getServerStreaming() ? "stream " : "")
                        + method.getOutputType()
                        + ")";
        String options = options(method.getOptions());
        return options.isEmpty() ? head + ";\n" : block(head, options);
    }

    private String reserved(List<String> ranges, List<String> names) {
        return each(order(ranges, Comparator.naturalOrder()), range -> "reserved " + range + ";\n")
                + each(
                        order(names, Comparator.naturalOrder()),
                        name -> "reserved " + reservedName(name) + ";\n");
    }

    private String reservedName(String name) {
        return edition && IDENTIFIER.matcher(name).matches() ? name : StringLiterals.quote(name);
    }

    private static String range(int first, int last) {
        return range(first, last, LanguageRules.FIELD_NUMBER_MAX);
    }

    private static String range(int first, int last, int max) {
        return first == last
                ? Integer.toString(first)
                : first + " to " + (last >= max ? "max" : last);
    }

    private String options(Message options) {
        return each(
                order(SourceOptions.of(options), Comparator.comparing(Option::name)),
                option -> "option " + option + ";\n");
    }

    private String bracketed(List<Option> options) {
        return options.isEmpty()
                ? ""
                : order(options, Comparator.comparing(Option::name)).stream()
                        .map(Option::toString)
                        .collect(Collectors.joining(", ", " [", "]"));
    }

    private <T> List<T> order(List<T> items, Comparator<T> comparator) {
        return sorted ? items.stream().sorted(comparator).toList() : items;
    }

    static <T> String each(Collection<T> items, Function<T, String> text) {
        StringBuilder joined = new StringBuilder();
        for (T item : items) {
            // Indentation and the names of options make the text far longer than a descriptor.
            if (joined.append(text.apply(item)).length() > 2 * SchemaLimits.LENGTH_MAX) {
                throw tooLong();
            }
        }
        return joined.toString();
    }

    static RejectedException tooLong() {
        return RegistryError.SCHEMA_TOO_LARGE.because(
                "The formatted schema is longer than " + SchemaLimits.LENGTH_MAX + " characters.");
    }

    private static String block(String head, String... sections) {
        String body = sections(sections);
        if (body.length() > SchemaLimits.LENGTH_MAX) {
            throw tooLong();
        }
        return body.isEmpty()
                ? head + " {}\n"
                : head
                        + " {\n"
                        + each(
                                body.lines().toList(),
                                line -> line.isEmpty() ? "\n" : "  " + line + "\n")
                        + "}\n";
    }

    private static String sections(String... sections) {
        return Arrays.stream(sections)
                .filter(section -> !section.isEmpty())
                .collect(Collectors.joining("\n"));
    }
}
