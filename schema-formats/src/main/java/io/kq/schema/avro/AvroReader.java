package io.kq.schema.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.schema.format.JsonOutput;
import io.kq.schema.format.PayloadProblem;
import io.kq.schema.format.Utf8Reader;
import io.kq.schema.format.WorkBudget;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Checks Avro's binary encoding, and optionally writes it as JSON. One use. */
final class AvroReader {

    private static final int SHOWN_KEY_BYTES_MAX = 300;

    /** A string or bytes on their way to the output: in an array, and in a string. */
    private static final long COPY_BYTES_PER_BYTE = 4;

    private final ByteBuffer in;
    private final @Nullable JsonOutput out;
    private final boolean timesAsText;
    private final WorkBudget budget;

    private AvroReader(
            ByteBuffer payload, @Nullable JsonOutput out, boolean timesAsText, WorkBudget budget) {
        this.in = payload.slice().order(ByteOrder.LITTLE_ENDIAN);
        this.out = out;
        this.timesAsText = timesAsText;
        this.budget = budget;
    }

    /**
     * Reads the whole payload.
     *
     * @param out null: only check it
     */
    static void read(
            Schema schema,
            ByteBuffer payload,
            @Nullable JsonOutput out,
            boolean timesAsText,
            WorkBudget budget) {
        AvroReader reader = new AvroReader(payload, out, timesAsText, budget);
        try {
            if (schema.getType() == Schema.Type.BYTES) {
                // Confluent's serializers write top-level bytes without a length.
                reader.bytes(schema, payload.remaining());
            } else {
                reader.value(schema, 0);
            }
            if (reader.in.hasRemaining()) {
                throw new PayloadProblem(reader.in.remaining() + " bytes follow the last field");
            }
        } catch (PayloadProblem problem) {
            throw problem.rejection();
        }
    }

    /** Whether JSON shows the union's values without the name of their branch. */
    static boolean isPlain(Schema union) {
        int branches = union.getTypes().size();
        return branches == 1 || (branches == 2 && union.isNullable());
    }

    private void value(Schema schema, int depth) {
        budget.spend(1);
        switch (schema.getType()) {
            case NULL -> emit("null");
            case BOOLEAN -> bool();
            case INT -> count(schema, integer());
            case LONG -> count(schema, varint());
            case FLOAT -> floating(take(Float.BYTES).order(ByteOrder.LITTLE_ENDIAN).getFloat());
            case DOUBLE -> floating(take(Double.BYTES).order(ByteOrder.LITTLE_ENDIAN).getDouble());
            case STRING -> quote(utf8());
            case BYTES -> bytes(schema, varint());
            case FIXED -> bytes(schema, schema.getFixedSize());
            case ENUM -> quote(choose(schema.getEnumSymbols(), "enum symbols"));
            case UNION -> union(schema, depth);
            case RECORD -> fields(schema, depth + 1);
            case ARRAY -> blocks(schema.getElementType(), false, depth + 1);
            case MAP -> blocks(schema.getValueType(), true, depth + 1);
        }
    }

    private void bool() {
        byte value = take(1).get();
        if (value != 0 && value != 1) {
            throw new PayloadProblem("the byte " + value + " is not a boolean");
        }
        emit(value == 1 ? "true" : "false");
    }

    private long integer() {
        long value = varint();
        if (value != (int) value) {
            throw new PayloadProblem(value + " is out of range for an int");
        }
        return value;
    }

    private void count(Schema schema, long value) {
        TimeType time = timesAsText ? TimeType.of(schema) : null;
        if (time != null && time.allows(value)) {
            quote(time.format(value));
        } else {
            emit(value);
        }
    }

    private void floating(Number value) {
        if (out != null) {
            out.append(
                    Double.isFinite(value.doubleValue()) ? value.toString() : "\"" + value + "\"");
        }
    }

    private ByteBuffer utf8() {
        ByteBuffer text = take(varint());
        budget.spend(text.remaining() / 16);
        Utf8Reader.check(text);
        return text;
    }

    private void bytes(Schema schema, long length) {
        ByteBuffer view = take(length);
        if (out == null) {
            // Only here: a record that is already stored must stay readable.
            if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
                DecimalValues.checkPrecision(decimal, view, budget);
            }
            return;
        }
        budget.allocate(COPY_BYTES_PER_BYTE * length);
        logical(schema, view)
                .ifPresentOrElse(this::emit, () -> quote(ISO_8859_1.decode(view).toString()));
    }

    /** The JSON of a logical type on bytes. Empty if there is none, or the bytes are not one. */
    private Optional<String> logical(Schema schema, ByteBuffer bytes) {
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return DecimalValues.decode(decimal, bytes).map(BigDecimal::toString);
        }
        if (schema.getLogicalType() instanceof LogicalTypes.BigDecimal) {
            return new AvroReader(bytes, null, false, budget)
                    .bigDecimal()
                    .map(BigDecimal::toString);
        }
        if (FixedValues.isUuid(schema)) {
            return Optional.of(FixedValues.uuidJson(bytes));
        }
        return FixedValues.isDuration(schema)
                ? Optional.of(FixedValues.durationJson(bytes))
                : Optional.empty();
    }

    /** The unscaled value as bytes, and then the scale. */
    private Optional<BigDecimal> bigDecimal() {
        try {
            Optional<BigInteger> unscaled = DecimalValues.unscaled(take(varint()));
            long scale = varint();
            return unscaled.filter(number -> scale == (int) scale && !in.hasRemaining())
                    .map(number -> new BigDecimal(number, (int) scale));
        } catch (PayloadProblem malformed) {
            return Optional.empty();
        }
    }

    private <T> T choose(List<T> choices, String what) {
        long index = varint();
        if (index < 0 || index >= choices.size()) {
            throw new PayloadProblem(
                    "index " + index + " is not one of the " + choices.size() + " " + what);
        }
        return choices.get((int) index);
    }

    private void union(Schema union, int depth) {
        Schema branch = choose(union.getTypes(), "union branches");
        if (isPlain(union) || branch.getType() == Schema.Type.NULL) {
            value(branch, depth);
            return;
        }
        emit("{");
        quote(branch.getFullName());
        emit(":");
        value(branch, depth);
        emit("}");
    }

    private void fields(Schema record, int depth) {
        PayloadProblem.checkDepth(depth);
        emit("{");
        for (Schema.Field field : record.getFields()) {
            emit(field.pos() == 0 ? "" : ",");
            member(field.name(), field.schema(), depth);
        }
        emit("}");
    }

    private void member(String name, Schema schema, int depth) {
        try {
            quote(name);
            emit(":");
            value(schema, depth);
        } catch (PayloadProblem problem) {
            throw problem.within(name);
        }
    }

    private void entry(ByteBuffer key, Schema schema, int depth) {
        try {
            quote(key);
            emit(":");
            value(schema, depth);
        } catch (PayloadProblem problem) {
            ByteBuffer start = key.limit(Math.min(key.limit(), SHOWN_KEY_BYTES_MAX));
            throw problem.within(UTF_8.decode(start).toString());
        }
    }

    private void blocks(Schema element, boolean isMap, int depth) {
        PayloadProblem.checkDepth(depth);
        emit(isMap ? "{" : "[");
        long index = 0;
        for (long count = varint(); count != 0; count = varint()) {
            // A negative count is followed by the block's size, which decoders use to skip it.
            long end = count < 0 ? varint() + in.position() : -1;
            for (long left = count; left != 0; left -= Long.signum(count)) {
                emit(index == 0 ? "" : ",");
                if (isMap) {
                    entry(utf8(), element, depth);
                } else {
                    element(index, element, depth);
                }
                index++;
            }
            if (count < 0 && end != in.position()) {
                throw new PayloadProblem("a block does not have the size that it states");
            }
        }
        emit(isMap ? "}" : "]");
    }

    private void element(long index, Schema schema, int depth) {
        try {
            value(schema, depth);
        } catch (PayloadProblem problem) {
            throw problem.within(index);
        }
    }

    private long varint() {
        long bits = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (!in.hasRemaining()) {
                throw new PayloadProblem("the payload ends too early");
            }
            byte next = in.get();
            bits |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (bits >>> 1) ^ -(bits & 1);
            }
        }
        throw new PayloadProblem("a number is longer than ten bytes");
    }

    private ByteBuffer take(long length) {
        if (length < 0 || length > in.remaining()) {
            throw new PayloadProblem(
                    "its length is " + length + ", but " + in.remaining() + " bytes remain");
        }
        ByteBuffer taken = in.slice(in.position(), (int) length);
        in.position(in.position() + (int) length);
        return taken;
    }

    private void emit(String text) {
        if (out != null) {
            out.append(text);
        }
    }

    private void emit(long number) {
        if (out != null) {
            out.append(Long.toString(number));
        }
    }

    private void quote(ByteBuffer text) {
        if (out != null) {
            budget.allocate(COPY_BYTES_PER_BYTE * text.remaining());
            out.quote(UTF_8.decode(text.duplicate()).toString());
        }
    }

    private void quote(String text) {
        if (out != null) {
            out.quote(text);
        }
    }
}
