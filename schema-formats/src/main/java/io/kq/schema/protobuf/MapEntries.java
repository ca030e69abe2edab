package io.kq.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MessageOptions;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nested types that stand for map fields. protoc puts each where its field is declared, and
 * Confluent's registry puts them last, so the two can give a nested message different indexes in a
 * payload (ADR 101). The same holds for the type of a group. Both kinds are <i>implicit</i> types.
 */
final class MapEntries {

    /** Ends a stored text whose payloads have protoc's indexes. It is stored, so it is fixed. */
    static final String MARK = "// Message indexes count map entries, as protoc does.\n";

    private static final SourceOptions.Option ENTRY_OPTION =
            new SourceOptions.Option("map_entry", "true");

    private MapEntries() {}

    /** Whether the type is written as {@code map<K, V>}. */
    static boolean isEntry(DescriptorProto type) {
        return type.getOptions().getMapEntry();
    }

    static boolean isGroup(FieldDescriptorProto field) {
        return field.getType() == FieldDescriptorProto.Type.TYPE_GROUP;
    }

    static String simpleTypeName(FieldDescriptorProto field) {
        return field.getTypeName().substring(field.getTypeName().lastIndexOf('.') + 1);
    }

    /** Which of a message's nested types are declared by a map or a group. */
    static Predicate<DescriptorProto> implicitIn(DescriptorProto scope) {
        Set<String> groups =
                Stream.concat(scope.getFieldList().stream(), scope.getExtensionList().stream())
                        .filter(MapEntries::isGroup)
                        .map(MapEntries::simpleTypeName)
                        .collect(Collectors.toSet());
        return type -> isEntry(type) || groups.contains(type.getName());
    }

    /** The top level of a file as a message, since an extension there can be a group. */
    static DescriptorProto asScope(FileDescriptorProto file) {
        return DescriptorProto.newBuilder()
                .addAllNestedType(file.getMessageTypeList())
                .addAllExtension(file.getExtensionList())
                .buildPartial();
    }

    /** Whether the file spells an entry type out, as Confluent's Java serializer does. */
    static boolean hasExplicit(FileDescriptorProto file) {
        return any(
                file.getMessageTypeList(),
                type ->
                        SourceOptions.of(type.getOptions()).stream()
                                .anyMatch(option -> option.name().equals("map_entry")));
    }

    /** Whether an implicit type precedes a message, which makes the two numberings differ. */
    static boolean shiftIndexes(FileDescriptorProto file) {
        return any(
                List.of(asScope(file)),
                scope -> {
                    Predicate<DescriptorProto> declared = implicitIn(scope).negate();
                    return scope.getNestedTypeList().stream()
                            .dropWhile(declared)
                            .anyMatch(declared);
                });
    }

    /** Whether some index names one message in protoc's numbering, and another in Confluent's. */
    static boolean confuseIndexes(FileDescriptorProto file) {
        return any(
                file.getMessageTypeList(),
                type -> {
                    List<DescriptorProto> all = type.getNestedTypeList();
                    return all.stream()
                            .limit(all.stream().filter(nested -> !isEntry(nested)).count())
                            .dropWhile(nested -> !isEntry(nested))
                            .anyMatch(nested -> !isEntry(nested));
                });
    }

    /** The file with its entry types as ordinary messages, which every reader counts in place. */
    static FileDescriptorProto spelledOut(FileDescriptorProto file) {
        return SourceOptions.replace(
                file,
                (options, scope) -> {
                    if (!(options instanceof MessageOptions own) || !own.getMapEntry()) {
                        return options;
                    }
                    MessageOptions.Builder written = own.toBuilder().clearMapEntry();
                    SourceOptions.add(written, ENTRY_OPTION);
                    return written.buildPartial();
                });
    }

    /** The reverse of {@link #spelledOut}. */
    static FileDescriptorProto withMapFields(FileDescriptorProto file) {
        return SourceOptions.replace(
                file,
                (options, scope) -> {
                    List<SourceOptions.Option> written = SourceOptions.of(options);
                    return options instanceof MessageOptions && written.contains(ENTRY_OPTION)
                            ? MessageOptions.newBuilder().setMapEntry(true).build()
                            : options;
                });
    }

    private static boolean any(List<DescriptorProto> types, Predicate<DescriptorProto> test) {
        return types.stream()
                .anyMatch(type -> test.test(type) || any(type.getNestedTypeList(), test));
    }

    /** The file with the implicit types of each message after its other nested messages. */
    static FileDescriptorProto movedLast(FileDescriptorProto file) {
        return shiftIndexes(file)
                ? file.toBuilder()
                        .clearMessageType()
                        .addAllMessageType(movedLast(asScope(file)))
                        .buildPartial()
                : file;
    }

    private static List<DescriptorProto> movedLast(DescriptorProto scope) {
        return scope.getNestedTypeList().stream()
                .sorted(Comparator.comparing(implicitIn(scope)::test))
                .map(type ->
                        type.toBuilder()
                                .clearNestedType()
                                .addAllNestedType(movedLast(type))
                                .buildPartial())
                .toList();
    }
}
