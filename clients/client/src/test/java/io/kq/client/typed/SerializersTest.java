package io.kq.client.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.client.ConsumerRecord;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SerializersTest {

    @Test
    void writesAndReadsTheSameBytesAsKafka() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 500; i++) {
            same(Serdes.Integer(), Serializers.int32(), Deserializers.int32(), random.nextInt());
            same(Serdes.Long(), Serializers.int64(), Deserializers.int64(), random.nextLong());
            double number = Double.longBitsToDouble(i == 0 ? -1 : random.nextLong());
            same(Serdes.Double(), Serializers.float64(), Deserializers.float64(), number);
            UUID id = new UUID(random.nextLong(), random.nextLong());
            same(Serdes.UUID(), Serializers.uuid(), Deserializers.uuid(), id);
            int[] codePoints =
                    random.ints(i % 9, 0, 0x20000).filter(c -> c < 0xD800 || c > 0xDFFF).toArray();
            String text = new String(codePoints, 0, codePoints.length);
            same(Serdes.String(), Serializers.string(), Deserializers.string(), text);
        }
    }

    private static <T> void same(Serde<T> kafka, Serializer<T> out, Deserializer<T> in, T value) {
        byte[] bytes = out.serialize("t", value);
        assertThat(bytes).isEqualTo(kafka.serializer().serialize("t", value));
        assertThat(in.deserialize(bytes)).isEqualTo(value);
    }

    @Test
    void replacesNothingSilently() {
        assertThatThrownBy(() -> Serializers.string().serialize("t", "cut \uD83D"))
                .hasMessage("the string has an unpaired surrogate at index 4");
        assertThatThrownBy(() -> Deserializers.string().deserialize(new byte[] {'a', (byte) 0xE4}))
                .hasMessage("it is not UTF-8 at byte 1");
        assertThatThrownBy(() -> Deserializers.int32().deserialize(new byte[8]))
                .hasMessage("it has 8 bytes, but an int32 has 4");
        assertThatThrownBy(() -> Deserializers.uuid().deserialize("1-2-3-4-5".getBytes(UTF_8)))
                .hasMessageContaining("not a UUID");
    }

    @Test
    void aMalformedValueNamesItsRecordAndLeavesTheKeyReadable() {
        TypedRecord<String, Long> record = record(new byte[3], Deserializers.int64());

        assertThatThrownBy(record::value)
                .isInstanceOf(DeserializationException.class)
                .hasMessage(
                        "cannot deserialize the value of t-2 at offset 7: it has 3 bytes, but an"
                                + " int64 has 8");
        assertThat(record.key()).isEqualTo("k");
    }

    @Test
    void anApplicationsOwnExceptionIsTheCause() {
        TypedRecord<String, Integer> record =
                record(new byte[] {'x'}, bytes -> Integer.valueOf(new String(bytes, UTF_8)));

        assertThatThrownBy(record::value)
                .isInstanceOf(DeserializationException.class)
                .hasCauseInstanceOf(NumberFormatException.class);
    }

    @Test
    void anUnreachableRegistryIsNotAMalformedRecord() {
        AtomicInteger calls = new AtomicInteger();
        TypedRecord<String, String> record =
                record(
                        new byte[1],
                        bytes -> {
                            if (calls.incrementAndGet() == 1) {
                                throw new RejectedException(ErrorCode.UNREACHABLE, "no node");
                            }
                            return "read";
                        });

        assertThatThrownBy(record::value).isInstanceOf(RejectedException.class);
        assertThat(record.value()).isEqualTo("read");
        assertThat(record.value()).isEqualTo("read");
        assertThat(calls).hasValue(2);
    }

    @Test
    void aTombstoneDoesNotReachTheDeserializer() {
        assertThat(record(null, Deserializers.int64()).value()).isNull();
    }

    private static <V> TypedRecord<String, V> record(byte @Nullable [] value, Deserializer<V> in) {
        ConsumerRecord raw =
                new ConsumerRecord("t", 2, 7, 0, false, new byte[] {'k'}, value, List.of());
        return new TypedRecord<>(raw, Deserializers.string(), in);
    }
}
