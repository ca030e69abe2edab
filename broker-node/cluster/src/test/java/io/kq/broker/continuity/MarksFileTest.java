package io.kq.broker.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.continuity.core.Marks;
import io.kq.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarksFileTest {

    private static final UUID NAME = new UUID(1, 1);

    @TempDir private Path directory;

    @Test
    void readsWhatWasWrittenAndNothingFromADamagedFile() throws IOException {
        MarksFile file = new MarksFile(directory, "cluster");
        Path path = directory.resolve("voter-marks");
        RandomSource random = RandomSource.seeded(1);
        Marks marks = Marks.none(NAME);
        for (int i = 0; i < 40; i++) {
            Marks other = Marks.none(new UUID(2, i % 3)).advanced(random.nextLong());
            marks = marks.advanced(random.nextLong()).learning(other);
            file.write(marks);
            assertThat(file.read(NAME)).isEqualTo(marks);

            byte[] bytes = Files.readAllBytes(path);
            bytes[random.nextInt(bytes.length)]++;
            Files.write(path, bytes);
            assertThat(file.read(NAME)).isEqualTo(Marks.none(NAME));
        }
    }

    @Test
    void ignoresTheMarksOfAnotherCluster() throws IOException {
        new MarksFile(directory, "before").write(Marks.none(NAME).advanced(7));

        assertThat(new MarksFile(directory, "restored").read(NAME)).isEqualTo(Marks.none(NAME));
    }
}
