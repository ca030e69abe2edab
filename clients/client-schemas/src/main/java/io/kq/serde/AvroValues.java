package io.kq.serde;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.schema.WireFormat;
import io.kq.schema.avro.AvroSchema;
import io.kq.schema.format.ParsedSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericContainer;
import org.apache.avro.generic.GenericData;
import org.apache.avro.io.DatumReader;
import org.apache.avro.io.DatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.specific.SpecificRecordBase;

/** Avro objects in the binary encoding, by Avro's own reader and writer. */
final class AvroValues {

    private AvroValues() {}

    @SuppressWarnings("unchecked") // the library's factory returns a raw type
    static byte[] write(GenericContainer value) {
        GenericData model =
                value instanceof SpecificRecordBase specific
                        ? specific.getSpecificData()
                        : GenericData.get();
        DatumWriter<Object> writer = model.createDatumWriter(value.getSchema());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            writer.write(value, EncoderFactory.get().directBinaryEncoder(bytes, null));
        } catch (IOException | AvroRuntimeException | NullPointerException | ClassCastException e) {
            // The last two are how the library reports a missing field and one of the wrong type.
            throw new RejectedException(
                    ErrorCode.INVALID_RECORD,
                    "The value does not match its schema: " + e.getMessage());
        }
        return bytes.toByteArray();
    }

    static Object read(
            ParsedSchema written, byte[] framed, Optional<Schema> readAs, GenericData model) {
        // The library allocates whatever a length in the payload claims.
        ByteBuffer payload = WireFormat.payload(framed);
        written.validate(payload);
        Schema writer = ((AvroSchema) written).avro();
        if (writer.getType() == Schema.Type.BYTES) {
            return payload;
        }
        DatumReader<?> reader = model.createDatumReader(writer, readAs.orElse(writer));
        try {
            return reader.read(
                    null,
                    DecoderFactory.get()
                            .binaryDecoder(
                                    framed, WireFormat.HEADER_BYTES, payload.remaining(), null));
        } catch (IOException | AvroRuntimeException e) {
            throw new RejectedException(
                    ErrorCode.INVALID_RECORD,
                    "The reader's schema cannot read the value: " + e.getMessage());
        }
    }
}
