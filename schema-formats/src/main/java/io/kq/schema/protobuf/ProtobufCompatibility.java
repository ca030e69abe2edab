package io.kq.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.kq.schema.format.Reasons;
import io.kq.schema.format.WorkBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Protobuf's rules for updating a message type, applied to each message of a file. One use. */
final class ProtobufCompatibility {

    /** Types that can read each other's encoding. */
    private static final List<Set<FieldDescriptor.Type>> INTERCHANGEABLE =
            List.of(
                    Set.of(
                            FieldDescriptor.Type.INT32,
                            FieldDescriptor.Type.UINT32,
                            FieldDescriptor.Type.INT64,
                            FieldDescriptor.Type.UINT64,
                            FieldDescriptor.Type.BOOL,
                            FieldDescriptor.Type.ENUM),
                    Set.of(FieldDescriptor.Type.SINT32, FieldDescriptor.Type.SINT64),
                    Set.of(FieldDescriptor.Type.STRING, FieldDescriptor.Type.BYTES),
                    Set.of(FieldDescriptor.Type.FIXED32, FieldDescriptor.Type.SFIXED32),
                    Set.of(FieldDescriptor.Type.FIXED64, FieldDescriptor.Type.SFIXED64));

    private static final int BYTES_PER_PAIR = 80;

    private record Pair(Descriptor reader, Descriptor writer) {}

    private final Reasons reasons = new Reasons();
    private final Set<Pair> seen = new HashSet<>();
    private final Deque<Pair> pending = new ArrayDeque<>();

    private ProtobufCompatibility() {}

    static List<String> problems(FileDescriptor reader, FileDescriptor writer, WorkBudget budget) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            return List.of(
                    "the reader's package '"
                            + reader.getPackage()
                            + "' differs from '"
                            + writer.getPackage()
                            + "' (PACKAGE_CHANGED)");
        }
        ProtobufCompatibility check = new ProtobufCompatibility();
        Map<String, Descriptor> byName = new HashMap<>();
        LinkedFile.messages(reader).forEach(message -> byName.put(message.getFullName(), message));
        for (Descriptor written : LinkedFile.messages(writer)) {
            if (written.getOptions().getMapEntry()) {
                continue;
            }
            Descriptor read = byName.get(written.getFullName());
            if (read == null) {
                check.reasons.add(
                        written.getFullName(), "the reader lacks this message (MESSAGE_REMOVED)");
            } else {
                check.add(read, written);
            }
        }
        while (!check.pending.isEmpty()) {
            Pair pair = check.pending.remove();
            budget.spend(steps(pair.reader()) + steps(pair.writer()));
            budget.allocate(BYTES_PER_PAIR);
            check.compare(pair.reader(), pair.writer());
        }
        return check.reasons.toList();
    }

    /** Names are compared, and copied into reasons. */
    private static long steps(Descriptor message) {
        return message.getFields().stream()
                .mapToLong(field ->
                        1 + (field.getFullName().length() + typeName(field).length()) / 256)
                .sum();
    }

    private void add(Descriptor reader, Descriptor writer) {
        Pair pair = new Pair(reader, writer);
        if (seen.add(pair)) {
            pending.add(pair);
        }
    }

    private void compare(Descriptor reader, Descriptor writer) {
        for (FieldDescriptor read : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(read.getNumber());
            if (read.isRequired() && (written == null || !written.isRequired())) {
                reasons.add(
                        read.getFullName(),
                        "the reader requires this field, but the writer does not"
                                + " (REQUIRED_FIELD_ADDED)");
            }
            if (written != null) {
                compare(read, written);
            }
        }
        for (FieldDescriptor written : writer.getFields()) {
            if (reader.findFieldByNumber(written.getNumber()) != null) {
                continue;
            }
            if (written.isRequired()) {
                reasons.add(
                        written.getFullName(),
                        "the reader lacks this required field (REQUIRED_FIELD_REMOVED)");
            } else if (written.getRealContainingOneof() != null) {
                reasons.add(
                        written.getFullName(),
                        "the reader lacks this member of a oneof (ONEOF_FIELD_REMOVED)");
            }
        }
        reader.getRealOneofs().forEach(oneof -> compare(oneof, writer));
    }

    private void compare(FieldDescriptor read, FieldDescriptor written) {
        String place = read.getFullName();
        if (isMessage(read) && read.getType() == written.getType()) {
            if ((read.isMapField() && written.isMapField())
                    || typeName(read).equals(typeName(written))) {
                add(read.getMessageType(), written.getMessageType());
            } else {
                reasons.add(place, changed(read, written) + " (FIELD_NAMED_TYPE_CHANGED)");
            }
        } else if (read.getType() != written.getType()
                && INTERCHANGEABLE.stream()
                        .noneMatch(group ->
                                group.contains(read.getType())
                                        && group.contains(written.getType()))) {
            boolean scalars = !isMessage(read) && !isMessage(written);
            reasons.add(
                    place,
                    changed(read, written)
                            + (scalars ? " (FIELD_SCALAR_KIND_CHANGED)" : " (FIELD_KIND_CHANGED)"));
        } else if (read.isRepeated() != written.isRepeated() && read.getLiteType().isPackable()) {
            reasons.add(
                    place,
                    "a numeric field is repeated in only one of the schemas"
                            + " (FIELD_NUMERIC_LABEL_CHANGED)");
        }
    }

    /** The reader keeps one member of a oneof, so the writer must never set two of them. */
    private void compare(OneofDescriptor oneof, Descriptor writer) {
        long independent =
                oneof.getFields().stream()
                        .map(read -> writer.findFieldByNumber(read.getNumber()))
                        .filter(Objects::nonNull)
                        .map(written ->
                                Objects.<Object>requireNonNullElse(
                                        written.getRealContainingOneof(), written))
                        .distinct()
                        .count();
        if (independent > 1) {
            reasons.add(
                    oneof.getFullName(),
                    "the writer can set several members of this oneof at once"
                            + " (MULTIPLE_FIELDS_MOVED_TO_ONEOF)");
        }
    }

    private static String changed(FieldDescriptor read, FieldDescriptor written) {
        return "the reader's type "
                + typeName(read)
                + " cannot read "
                + typeName(written)
                + " in field "
                + read.getNumber();
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }

    /** A group, or a delimited message of an edition, is not encoded like other messages. */
    private static String typeName(FieldDescriptor field) {
        String encoding = field.getType() == FieldDescriptor.Type.GROUP ? "delimited " : "";
        return isMessage(field)
                ? encoding + field.getMessageType().getFullName()
                : field.getType().name().toLowerCase(Locale.ROOT);
    }
}
