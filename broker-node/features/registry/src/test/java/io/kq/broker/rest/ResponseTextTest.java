package io.kq.broker.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResponseTextTest {

    private static final List<String> CHARACTERS = List.of("a", "\"", "\\", "\n", "€", "😀");

    @Test
    void fragmentsThatAreEncodedOneByOneMakeUpTheJson() {
        for (long seed = 0; seed < 50; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            List<String> texts = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                StringBuilder text = new StringBuilder();
                for (int n = random.nextInt(3) * random.nextInt(5_000); n > 0; n--) {
                    text.append(CHARACTERS.get(random.nextInt(CHARACTERS.size())));
                }
                texts.add(text.toString());
            }
            JsonArray expected = new JsonArray();
            texts.forEach(expected::add);

            ResponseText response = RestJson.strings(texts.stream());
            StringBuilder received = new StringBuilder();
            for (Optional<String> next = response.next();
                    next.isPresent();
                    next = response.next()) {
                assertThat(next.get().length()).isLessThan(3 * ResponseText.SLICE_LENGTH);
                received.append(new String(next.get().getBytes(UTF_8), UTF_8));
            }
            assertThat(received.toString()).as("seed %d", seed).isEqualTo(expected.toString());
        }
    }

    @Test
    void anElementIsComputedWhenItIsRead() {
        AtomicInteger computed = new AtomicInteger();
        ResponseText endless = RestJson.numbers(Stream.generate(computed::incrementAndGet));
        assertThat(Stream.generate(endless::next).limit(4).map(Optional::orElseThrow))
                .containsExactly("[", "1", ",", "2");
        assertThat(computed).hasValue(2);
    }
}
