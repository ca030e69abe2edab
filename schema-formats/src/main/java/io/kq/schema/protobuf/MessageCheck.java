package io.kq.schema.protobuf;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.kq.schema.format.PayloadProblem;
import io.kq.schema.format.WorkBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Locale;

/**
 * Checks a serialized message against its type. Protobuf's own parser keeps fields of the wrong
 * type as unknown fields, and so accepts nearly any message as any other. One use.
 */
final class MessageCheck {

    private final CodedInputStream in;
    private final WorkBudget budget;

    private MessageCheck(ByteBuffer message) {
        this.in = CodedInputStream.newInstance(message);
        this.budget = WorkBudget.forPayload(message.remaining());
    }

    /** Throws INVALID_RECORD unless the remaining bytes are such a message. */
    static void check(Descriptor type, ByteBuffer message) {
        try {
            new MessageCheck(message).message(type, 0);
        } catch (PayloadProblem problem) {
            throw problem.rejection();
        } catch (IOException e) {
            throw malformed().rejection();
        }
    }

    private static PayloadProblem malformed() {
        return new PayloadProblem("truncated, or not in Protobuf's encoding");
    }

    private void message(Descriptor type, int depth) throws IOException {
        PayloadProblem.checkDepth(depth + 1);
        BitSet present = new BitSet();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            FieldDescriptor field = type.findFieldByNumber(number);
            if (field == null) {
                if (!type.isExtensionNumber(number) || !in.skipField(tag)) {
                    throw new PayloadProblem(type.getFullName() + " has no field with this number")
                            .within(Integer.toString(number));
                }
                continue;
            }
            present.set(field.getIndex());
            try {
                field(field, WireFormat.getTagWireType(tag), depth);
            } catch (PayloadProblem problem) {
                throw problem.within(field.getName());
            } catch (IOException e) {
                throw malformed().within(field.getName());
            }
        }
        if (!type.getFile().toProto().getSyntax().equals("proto3")) {
            requireAll(type, present);
        }
    }

    private void requireAll(Descriptor type, BitSet present) {
        budget.spend(type.getFieldCount() / 10);
        for (int i = 0; i < type.getFieldCount(); i++) {
            if (type.getField(i).isRequired() && !present.get(i)) {
                throw new PayloadProblem("required, but missing")
                        .within(type.getField(i).getName());
            }
        }
    }

    private void field(FieldDescriptor field, int wireType, int depth) throws IOException {
        if (wireType == field.getLiteType().getWireType()) {
            value(field, depth);
        } else if (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED && field.isPackable()) {
            int outer = enter();
            while (in.getBytesUntilLimit() > 0) {
                value(field, depth);
            }
            in.popLimit(outer);
        } else {
            throw new PayloadProblem(
                    "wire type "
                            + wireType
                            + " is not that of "
                            + field.getType().name().toLowerCase(Locale.ROOT));
        }
    }

    private int enter() throws IOException {
        return in.pushLimit(in.readRawVarint32());
    }

    private void value(FieldDescriptor field, int depth) throws IOException {
        switch (field.getType()) {
            case MESSAGE -> {
                int outer = enter();
                message(field.getMessageType(), depth + 1);
                if (in.getBytesUntilLimit() != 0) {
                    throw malformed();
                }
                in.popLimit(outer);
            }
            case STRING -> {
                if (!in.readBytes().isValidUtf8()) {
                    throw new PayloadProblem("not valid UTF-8");
                }
            }
            case ENUM -> {
                int number = in.readEnum();
                if (field.getEnumType().isClosed()
                        && field.getEnumType().findValueByNumber(number) == null) {
                    throw new PayloadProblem(
                            number + " is not a value of " + field.getEnumType().getFullName());
                }
            }
            default -> in.skipField((field.getNumber() << 3) | field.getLiteType().getWireType());
        }
    }
}
