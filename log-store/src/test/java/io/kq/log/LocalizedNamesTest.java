package io.kq.log;

import static io.kq.log.Batches.NOW;
import static io.kq.log.Compactions.FILLER;
import static io.kq.log.Compactions.fileNames;
import static io.kq.log.Compactions.fill;
import static io.kq.log.Compactions.partition;
import static io.kq.log.Compactions.requireSound;
import static io.kq.log.Compactions.segments;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.log.io.LogFiles;
import io.kq.log.layout.StoreLayout;
import io.kq.log.recovery.Damage;
import io.kq.log.recovery.QuarantineFile;
import io.kq.protocol.RejectedException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** File names never depend on the locale, and those that version 0.1.0 localized are read. */
class LocalizedNamesTest {

    private static final char PERSIAN_ZERO = '\u06f0';
    private static final char ARABIC_ZERO = '\u0660';
    private static final char BENGALI_ZERO = '\u09e6';

    @TempDir Path temp;
    private Path directory;

    @BeforeEach
    void chooseDirectory() {
        directory = temp.resolve("store");
    }

    @Test
    void namesAreAsciiInEveryLocale() throws IOException {
        Locale before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("fa-IR"));
        try {
            Map<Long, String> written = write(directory, 10, 1);
            assertThat(fileNames(directory)).contains("00000000000000000004.log");
            assertThat(read()).isEqualTo(written);
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }
    }

    @ParameterizedTest
    @ValueSource(chars = {PERSIAN_ZERO, ARABIC_ZERO, BENGALI_ZERO})
    void localizedSegmentsAreInspectedAndOpened(char zero) throws IOException {
        try (TestStore test = new TestStore(directory)) {
            fill(test.open(), 22, 3);
            test.runBackground();
            Compactions.compact(test.open());
        }
        Map<Long, String> written = read();
        var names = fileNames(directory);
        int segmentCount = segments(directory).size();
        localize(directory, logOf(directory), zero, name -> true);

        assertThat(segments(directory)).hasSize(segmentCount);
        requireSound(directory);
        assertThat(read()).isEqualTo(written);
        assertThat(fileNames(directory)).isEqualTo(names);
    }

    @Test
    void scriptsMayAlternateWithinOneLog() throws IOException {
        Map<Long, String> written = write(directory, 18, 1);
        localize(directory, logOf(directory), PERSIAN_ZERO, name -> name.matches("0+(16)?\\..*"));
        localize(directory, logOf(directory), ARABIC_ZERO, name -> name.matches("0+8\\..*"));

        assertThat(read()).isEqualTo(written);
    }

    @Test
    void quarantineForUnrecognizedNamesIsLifted() throws IOException {
        Map<Long, String> written = write(directory, 10, 1);
        localize(directory, logOf(directory), PERSIAN_ZERO, name -> true);
        quarantine("expected records 0 to 10, found no segment");

        assertThat(read()).isEqualTo(written);
        assertThat(read()).as("at the next start").isEqualTo(written);
    }

    @Test
    void quarantineForRealDamageStays() throws IOException {
        write(directory, 10, 1);
        localize(directory, logOf(directory), PERSIAN_ZERO, name -> true);
        quarantine("the CRC does not match");

        assertThatThrownBy(this::read).isInstanceOf(RejectedException.class);
    }

    @Test
    void logThatWasCheckpointedAsEmptyGetsItsRecordsBack() throws IOException {
        write(directory, 0, 1);
        Map<Long, String> hidden = hide(10, PERSIAN_ZERO);
        Files.createFile(logOf(directory).resolve("00000000000000000000.log"));

        assertThat(read()).isEqualTo(hidden);
    }

    @Test
    void overlappingSegmentsAreKeptAsideAndTheNewerLogOpens() throws IOException {
        Map<Long, String> newer = write(directory, 4, 2);
        hide(10, PERSIAN_ZERO);

        assertThat(read()).isEqualTo(newer);
        assertThat(fileNames(directory)).filteredOn(n -> n.endsWith(".displaced")).hasSize(3);
        assertThat(segments(directory)).hasSize(4);
        requireSound(directory);
    }

    @Test
    void displacedRecordsAreAppendedOnce() throws IOException {
        List<String> all = new ArrayList<>(write(directory, 4, 2).values());
        all.addAll(hide(10, PERSIAN_ZERO).values());

        try (TestStore test = new TestStore(directory)) {
            DisplacedRecords.restore(test.open(), 3, NOW);
            DisplacedRecords.restore(test.open(), 4, NOW);
        }

        assertThat(read().values()).containsExactlyElementsOf(all);
        assertThat(fileNames(directory)).noneMatch(name -> name.endsWith(".displaced"));
        requireSound(directory);
    }

    @Test
    void displacedSegmentWithDamageIsKept() throws IOException {
        write(directory, 4, 2);
        hide(10, PERSIAN_ZERO);

        try (TestStore test = new TestStore(directory)) {
            PartitionLog log = test.open();
            Path damaged = log.recovery().displaced().get(0);
            byte[] bytes = Files.readAllBytes(damaged);
            bytes[bytes.length / 3] ^= 1;
            Files.write(damaged, bytes);

            DisplacedRecords.restore(log, 3, NOW);

            assertThat(damaged.resolveSibling(damaged.getFileName() + ".damaged"))
                    .hasBinaryContent(bytes);
        }
        assertThat(read()).hasSizeGreaterThan(4);
    }

    @Test
    void displacedCopyOfTheLogAddsOnlyWhatIsMissing() throws IOException {
        write(directory, 3, 1);
        Map<Long, String> whole = hide(10, ARABIC_ZERO);

        try (TestStore test = new TestStore(directory)) {
            DisplacedRecords.restore(test.open(), 2, NOW);
        }

        assertThat(read()).isEqualTo(whole);
    }

    private Map<Long, String> read() {
        try (TestStore test = new TestStore(directory)) {
            return KeyedBatches.records(test.open());
        }
    }

    private static Map<Long, String> write(Path store, int count, int leaderEpoch) {
        try (TestStore test = new TestStore(store)) {
            PartitionLog log = test.open();
            for (int i = 0; i < count; i++) {
                log.append(KeyedBatches.of(leaderEpoch + "-" + i + "=" + FILLER), leaderEpoch, NOW);
            }
            test.runBackground();
            return KeyedBatches.records(log);
        }
    }

    /** Adds the localized files of an earlier process, which the checkpoint knows nothing of. */
    private Map<Long, String> hide(int count, char zero) throws IOException {
        Path earlier = temp.resolve("earlier");
        Map<Long, String> written = write(earlier, count, 1);
        localize(earlier, logOf(directory), zero, name -> true);
        return written;
    }

    private void quarantine(String problem) throws IOException {
        Path log = logOf(directory);
        new QuarantineFile(log).write(LogFiles.onDisk(), new Damage(log, 0, problem));
    }

    private static Path logOf(Path store) {
        return partition(store).directory();
    }

    /** Through a URI, which gives UTF-8 names whatever the encoding of this JVM. */
    private static void localize(Path store, Path target, char zero, Predicate<String> chosen)
            throws IOException {
        for (Path file : StoreLayout.entries(logOf(store))) {
            String name = StoreLayout.nameOf(file);
            if (name.matches("\\d{20}\\..*") && chosen.test(name)) {
                StringBuilder localized = new StringBuilder(name);
                for (int i = 0; i < 20; i++) {
                    localized.setCharAt(i, (char) (zero + name.charAt(i) - '0'));
                }
                URI uri = URI.create(target.toUri().toString() + localized);
                Files.move(file, Path.of(URI.create(uri.toASCIIString())));
            }
        }
    }
}
