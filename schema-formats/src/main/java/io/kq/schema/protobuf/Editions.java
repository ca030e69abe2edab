package io.kq.schema.protobuf;

import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.List;
import java.util.Optional;

/**
 * The editions of Protobuf's language. Confluent's Java client cannot parse the {@code edition}
 * statement, so its registry holds such a file <i>lowered</i>: in the grammar of proto2, with the
 * features as options. kq names the edition of a lowered text in its first line (ADR 101).
 */
final class Editions {

    /** The {@code syntax} of a descriptor that has an edition. */
    static final String SYNTAX = "editions";

    private static final List<Edition> SUPPORTED =
            List.of(Edition.EDITION_2023, Edition.EDITION_2024);

    private Editions() {}

    /** The edition for the string literal of an {@code edition} statement. */
    static Edition named(String literal) {
        return SUPPORTED.stream()
                .filter(edition -> literal.equals(StringLiterals.quote(name(edition))))
                .findFirst()
                .orElseThrow(() ->
                        LinkedFile.invalid(
                                "the edition "
                                        + literal
                                        + " is not one of "
                                        + SUPPORTED.stream().map(Editions::name).toList()));
    }

    static String name(Edition edition) {
        return edition.name().substring("EDITION_".length());
    }

    static boolean isUsedBy(FileDescriptorProto file) {
        return file.getSyntax().equals(SYNTAX);
    }

    /** Starts a lowered text. It is stored, so it is fixed. */
    static String mark(Edition edition) {
        return "// Edition " + name(edition) + ", in the grammar of proto2.\n";
    }

    /** The edition of a text that kq has lowered. */
    static Optional<Edition> marked(String text) {
        return SUPPORTED.stream()
                .filter(edition -> text.startsWith(mark(edition).strip()))
                .findFirst();
    }

    /** The file without its edition, if it has one. */
    static FileDescriptorProto lowered(FileDescriptorProto file) {
        return isUsedBy(file) ? file.toBuilder().clearSyntax().clearEdition().buildPartial() : file;
    }

    /** The grammar of proto2 lacks {@code export}, {@code local} and {@code import option}. */
    static boolean canLower(FileDescriptor file) {
        FileDescriptorProto proto = file.toProto();
        return isUsedBy(proto)
                && proto.getOptionDependencyCount() == 0
                && !anyHasVisibility(proto.getEnumTypeList())
                && LinkedFile.messages(file).stream()
                        .map(message -> message.toProto())
                        .noneMatch(message ->
                                message.hasVisibility()
                                        || anyHasVisibility(message.getEnumTypeList()));
    }

    private static boolean anyHasVisibility(List<EnumDescriptorProto> enums) {
        return enums.stream().anyMatch(EnumDescriptorProto::hasVisibility);
    }
}
