package io.kq.runtime.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.runtime.RandomSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextFileTest {

    private static List<String> lines(byte[] content) throws InputException {
        TextFile file = TextFile.of("f", content);
        List<String> lines = new ArrayList<>();
        for (TextFile.Line line : file.lines()) {
            lines.add(file.textOf(line));
        }
        return lines;
    }

    @Test
    void everySavedFormHasTheSameLines() throws InputException {
        for (var form : SavedForms.of("city=K\u00f6ln\n\nface=\ud83d\ude00\n").entrySet()) {
            assertThat(lines(form.getValue()))
                    .as(form.getKey())
                    .containsExactly("city=K\u00f6ln", "", "face=\ud83d\ude00");
        }
        assertThat(lines("\ufeffa\r\r\n\ufeffb\r\n\u001a".getBytes(UTF_8)))
                .containsExactly("a", "b");
    }

    @Test
    void bytesThatAreNotTextAreReportedWithTheirLine() {
        assertThatThrownBy(() -> TextFile.of("f", "a\r\nK\u00f6ln\r\n".getBytes(ISO_8859_1)).text())
                .hasMessage("f line 2: it is not UTF-8 text; save the file as UTF-8");
        assertThatThrownBy(() -> lines("first line\nsecond line\nb\0=\0".getBytes(UTF_8)))
                .hasMessageStartingWith("f line 3: it has zero bytes");
        assertThatThrownBy(() -> lines("PK\3\4sheet".getBytes(UTF_8)))
                .hasMessageStartingWith("f: it is a ZIP archive");
    }

    @Test
    void secretIsTheOnlyLineAndIsNeverQuoted() throws InputException {
        assertThat(
                        TextFile.of("f", "\ufeff pa ss \r\n\r\n".getBytes(UTF_16LE))
                                .onlyLine("the password"))
                .isEqualTo(" pa ss ");
        assertThatThrownBy(() -> TextFile.of("f", "a\nb".getBytes(UTF_8)).onlyLine("the password"))
                .hasMessage("f line 2: the file must contain exactly one line, the password");
    }

    @Test
    void arbitraryBytesAreDecodedWithoutReplacementOrRefused() {
        long seed = Long.getLong("kq.seed", 1);
        RandomSource random = RandomSource.seeded(seed);
        int[] alphabet = {'a', '\n', '\r', 0, 0xff, 0xfe, 0xef, 0xbb, 0xbf, 0xc3, 0xb6, 0xd8, 0xdc};
        for (int round = 0; round < 20_000; round++) {
            byte[] content = new byte[random.nextInt(12)];
            for (int i = 0; i < content.length; i++) {
                content[i] = (byte) alphabet[random.nextInt(alphabet.length)];
            }
            try {
                assertThat(TextFile.of("f", content).text())
                        .as("-Dkq.seed=%d", seed)
                        .doesNotContain("\ufffd", "\0");
            } catch (InputException refused) {
                assertThat(refused).as("-Dkq.seed=%d", seed).hasMessageStartingWith("f line ");
            }
        }
    }
}
