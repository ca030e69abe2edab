package io.kq.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SymbolVisibility;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kotlin.ranges.IntRange;

/**
 * Turns a {@code .proto} file into its source form: a descriptor whose type names and options are
 * still as they were written. One use.
 */
final class ProtoText {

    private static final Pattern MAP = Pattern.compile("map<(\\S+), (\\S+)>");
    private static final Pattern UNDERSCORES = Pattern.compile("_+(.?)");
    private static final Comparator<Location> SOURCE_ORDER =
            Comparator.comparingInt(Location::getLine).thenComparingInt(Location::getColumn);
    private static final Map<String, SymbolVisibility> VISIBILITIES =
            Map.of(
                    "export", SymbolVisibility.VISIBILITY_EXPORT,
                    "local", SymbolVisibility.VISIBILITY_LOCAL);
    private static final Set<String> SCALARS =
            Set.of(
                    "double",
                    "float",
                    "int32",
                    "int64",
                    "uint32",
                    "uint64",
                    "sint32",
                    "sint64",
                    "fixed32",
                    "fixed64",
                    "sfixed32",
                    "sfixed64",
                    "bool",
                    "string",
                    "bytes");

    private final boolean proto3;
    private final Optional<Edition> edition;

    /** Wire lists nested {@code extend} blocks with those of the file, in some versions. */
    private final Set<Location> nestedExtends = new HashSet<>();

    private ProtoText(boolean proto3, Optional<Edition> edition) {
        this.proto3 = proto3;
        this.edition = edition;
    }

    static FileDescriptorProto parse(String name, SourceScan.Rewritten rewritten) {
        ProtoFileElement file;
        try {
            file = ProtoParser.Companion.parse(Location.get("the schema"), rewritten.text());
        } catch (RuntimeException e) {
            // Wire reports malformed input with several types of exception.
            throw LinkedFile.invalid(e.getMessage());
        }
        boolean proto3 = file.getSyntax() == Syntax.PROTO_3 && rewritten.edition().isEmpty();
        return new ProtoText(proto3, rewritten.edition()).file(file).setName(name).build();
    }

    private FileDescriptorProto.Builder file(ProtoFileElement file) {
        FileDescriptorProto.Builder proto = FileDescriptorProto.newBuilder();
        if (edition.isPresent()) {
            proto.setSyntax(Editions.SYNTAX).setEdition(edition.get());
        } else if (file.getSyntax() != null) {
            proto.setSyntax(proto3 ? "proto3" : "proto2");
        }
        if (file.getPackageName() != null) {
            proto.setPackage(file.getPackageName());
        }
        file.getImports().forEach(name -> proto.addDependency(StringLiterals.text(name)));
        file.getPublicImports()
                .forEach(name ->
                        proto.addPublicDependency(proto.getDependencyCount())
                                .addDependency(StringLiterals.text(name)));
        for (String name : file.getWeakImports()) {
            if (isEdition2024()) {
                proto.addOptionDependency(StringLiterals.text(name));
            } else {
                proto.addWeakDependency(proto.getDependencyCount())
                        .addDependency(StringLiterals.text(name));
            }
        }
        SourceOptions.add(proto, file.getOptions());
        types(file.getTypes(), (place, type) -> proto.addMessageType(type), proto::addEnumType);
        proto.addAllExtension(
                extensions(
                        file.getExtendDeclarations().stream()
                                .filter(extend -> !nestedExtends.contains(extend.getLocation()))
                                .toList()));
        file.getServices().forEach(service -> proto.addService(service(service)));
        return proto;
    }

    private boolean isEdition2024() {
        return edition.equals(Optional.of(Edition.EDITION_2024));
    }

    /** The name of a type, whose {@code export} or {@code local} goes to {@code visibility}. */
    private String name(TypeElement type, Consumer<SymbolVisibility> visibility) {
        String[] parts = type.getName().split(Statements.VISIBILITY_SEPARATOR, 2);
        if (!isEdition2024() || parts.length < 2 || !VISIBILITIES.containsKey(parts[0])) {
            return type.getName();
        }
        visibility.accept(VISIBILITIES.get(parts[0]));
        return parts[1];
    }

    private void types(
            List<TypeElement> types,
            BiConsumer<Location, DescriptorProto> messages,
            Consumer<EnumDescriptorProto> enums) {
        for (TypeElement type : types) {
            if (type instanceof MessageElement message) {
                messages.accept(message.getLocation(), message(message));
            } else {
                enums.accept(enumeration((EnumElement) type));
            }
        }
    }

    private DescriptorProto message(MessageElement message) {
        DescriptorProto.Builder proto = DescriptorProto.newBuilder();
        proto.setName(name(message, proto::setVisibility));
        SourceOptions.add(proto, message.getOptions());
        // As with protoc, the entry type of a map stands where its field does.
        Map<Location, DescriptorProto> nested = new TreeMap<>(SOURCE_ORDER);
        types(message.getNestedTypes(), nested::put, proto::addEnumType);
        message.getFields().forEach(field -> proto.addField(member(field, nested)));
        proto.addAllNestedType(nested.values());
        addOneofs(proto, message.getOneOfs());
        addSyntheticOneofs(proto);
        message.getReserveds()
                .forEach(reserved ->
                        ranges(
                                reserved.getValues(),
                                proto::addReservedName,
                                (first, last) ->
                                        proto.addReservedRangeBuilder()
                                                .setStart(first)
                                                .setEnd(last + 1)));
        message.getExtensions()
                .forEach(range ->
                        ranges(
                                range.getValues(),
                                name -> {},
                                (first, last) ->
                                        proto.addExtensionRangeBuilder()
                                                .setStart(first)
                                                .setEnd(last + 1)));
        message.getExtendDeclarations().forEach(extend -> nestedExtends.add(extend.getLocation()));
        return proto.addAllExtension(extensions(message.getExtendDeclarations())).build();
    }

    private void addOneofs(DescriptorProto.Builder message, List<OneOfElement> oneofs) {
        List<List<OptionElement>> options = new ArrayList<>();
        for (OneOfElement oneof : oneofs) {
            if (options.isEmpty() || !oneof.getName().equals(Statements.CONTINUED)) {
                message.addOneofDeclBuilder().setName(oneof.getName());
                options.add(new ArrayList<>());
            }
            int index = options.size() - 1;
            options.get(index).addAll(oneof.getOptions());
            oneof.getFields().forEach(field -> message.addField(field(field).setOneofIndex(index)));
        }
        for (int i = 0; i < options.size(); i++) {
            SourceOptions.add(message.getOneofDeclBuilder(i), options.get(i));
        }
    }

    /** Each optional field of proto3 is the only member of a oneof, which needs an unused name. */
    private static void addSyntheticOneofs(DescriptorProto.Builder message) {
        Set<String> names = new HashSet<>();
        message.getFieldBuilderList().forEach(field -> names.add(field.getName()));
        message.getOneofDeclBuilderList().forEach(oneof -> names.add(oneof.getName()));
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getProto3Optional()) {
                String name = "_" + field.getName();
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName(names.add(name) ? name : "X" + name);
            }
        }
    }

    /** A field of a message, to whose nested types it adds the entry type if the field is a map. */
    private FieldDescriptorProto.Builder member(
            FieldElement element, Map<Location, DescriptorProto> nested) {
        FieldDescriptorProto.Builder field = field(element);
        Matcher map = MAP.matcher(element.getType());
        if (!map.matches()) {
            return field;
        }
        DescriptorProto.Builder entry =
                DescriptorProto.newBuilder().setName(entryName(element.getName()));
        entry.getOptionsBuilder().setMapEntry(true);
        entry.addField(typed(map.group(1)).setName("key").setNumber(1));
        entry.addField(typed(map.group(2)).setName("value").setNumber(2));
        nested.put(element.getLocation(), entry.build());
        return field.setLabel(Label.LABEL_REPEATED).setTypeName(entry.getName());
    }

    /** The name that protoc gives the entries of a map field. */
    static String entryName(String field) {
        return camelCase("_" + field) + "Entry";
    }

    /** The default JSON name of a field. */
    static String camelCase(String name) {
        return UNDERSCORES
                .matcher(name)
                .replaceAll(
                        match -> Matcher.quoteReplacement(match.group(1).toUpperCase(Locale.ROOT)));
    }

    private FieldDescriptorProto.Builder field(FieldElement element) {
        FieldDescriptorProto.Builder field =
                element.getType().equals(Statements.GROUP)
                        ? group(element.getName())
                        : typed(element.getType()).setName(element.getName());
        field.setNumber(element.getTag());
        if (element.getLabel() == Field.Label.REPEATED) {
            field.setLabel(Label.LABEL_REPEATED);
        } else if (element.getLabel() == Field.Label.REQUIRED) {
            field.setLabel(Label.LABEL_REQUIRED);
        } else if (element.getLabel() == Field.Label.OPTIONAL && proto3) {
            field.setProto3Optional(true);
        }
        String fallback = element.getDefaultValue();
        if (fallback != null) {
            field.setDefaultValue(
                    field.getType() == FieldDescriptorProto.Type.TYPE_BYTES
                            ? TextFormat.escapeBytes(StringLiterals.bytes(fallback))
                            : StringLiterals.text(fallback));
        }
        if (element.getJsonName() != null) {
            field.setJsonName(StringLiterals.text(element.getJsonName()));
        }
        SourceOptions.add(field, element.getOptions());
        return field;
    }

    private FieldDescriptorProto.Builder group(String name) {
        if (proto3 || edition.isPresent()) {
            throw LinkedFile.invalid(
                    name + ": only proto2 has groups; declare a message, and a field of its type");
        }
        if (!Character.isUpperCase(name.charAt(0))) {
            throw LinkedFile.invalid(name + ": a group's name must start with a capital letter");
        }
        return typed(name)
                .setType(FieldDescriptorProto.Type.TYPE_GROUP)
                .setName(name.toLowerCase(Locale.ROOT));
    }

    private static FieldDescriptorProto.Builder typed(String type) {
        FieldDescriptorProto.Builder field =
                FieldDescriptorProto.newBuilder().setLabel(Label.LABEL_OPTIONAL);
        return SCALARS.contains(type)
                ? field.setType(
                        FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)))
                : field.setTypeName(type);
    }

    private List<FieldDescriptorProto> extensions(List<ExtendElement> blocks) {
        List<FieldDescriptorProto> fields = new ArrayList<>();
        String extendee = Statements.CONTINUED;
        for (ExtendElement block : blocks) {
            extendee = block.getName().equals(Statements.CONTINUED) ? extendee : block.getName();
            for (FieldElement element : block.getFields()) {
                fields.add(field(element).setExtendee(extendee).build());
            }
        }
        return fields;
    }

    private EnumDescriptorProto enumeration(EnumElement element) {
        EnumDescriptorProto.Builder proto = EnumDescriptorProto.newBuilder();
        proto.setName(name(element, proto::setVisibility));
        SourceOptions.add(proto, element.getOptions());
        for (EnumConstantElement constant : element.getConstants()) {
            SourceOptions.add(
                    proto.addValueBuilder()
                            .setName(constant.getName())
                            .setNumber(constant.getTag()),
                    constant.getOptions());
        }
        element.getReserveds()
                .forEach(reserved ->
                        ranges(
                                reserved.getValues(),
                                proto::addReservedName,
                                (first, last) ->
                                        proto.addReservedRangeBuilder()
                                                .setStart(first)
                                                .setEnd(enumEnd(first, last))));
        return proto.build();
    }

    /** Wire reads {@code max} as the highest field number, also in an enum. */
    private static int enumEnd(int first, int last) {
        return last == LanguageRules.FIELD_NUMBER_MAX && first != last ? Integer.MAX_VALUE : last;
    }

    private static void ranges(
            List<Object> values, Consumer<String> names, BiConsumer<Integer, Integer> ranges) {
        for (Object value : values) {
            if (value instanceof IntRange range) {
                ranges.accept(range.getFirst(), range.getLast());
            } else if (value instanceof Integer number) {
                ranges.accept(number, number);
            } else {
                names.accept(StringLiterals.text(value.toString()));
            }
        }
    }

    private static ServiceDescriptorProto service(ServiceElement service) {
        ServiceDescriptorProto.Builder proto =
                ServiceDescriptorProto.newBuilder().setName(service.getName());
        SourceOptions.add(proto, service.getOptions());
        for (RpcElement rpc : service.getRpcs()) {
            SourceOptions.add(
                    proto.addMethodBuilder()
                            .setName(rpc.getName())
                            .setInputType(rpc.getRequestType())
                            .setOutputType(rpc.getResponseType())
                            .setClientStreaming(rpc.getRequestStreaming())
                            .setServerStreaming(rpc.getResponseStreaming()),
                    rpc.getOptions());
        }
        return proto.build();
    }
}
