package io.kq.broker.kerberos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.config.KerberosNames;
import io.kq.broker.listener.KerberosRules;
import io.kq.runtime.RandomSource;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.security.auth.kerberos.KerberosKey;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeytabFileTest {

    private static final List<String> PRINCIPALS = List.of("kafka/a@R", "HTTP/a@R", "alice@S");
    private static final short AES_256 = 18;

    @TempDir private Path directory;

    /** Has removed entries, and versions of one and of four bytes. */
    static byte[] keytab(RandomSource random, List<String> principals) {
        ByteBuffer out = ByteBuffer.allocate(4_096).putShort((short) 0x0502);
        for (String principal : principals) {
            if (random.nextInt(3) == 0) {
                out.putInt(-12).put(new byte[12]);
            }
            String[] parts = principal.split("[/@]", -1);
            ByteBuffer entry = ByteBuffer.allocate(256).putShort((short) (parts.length - 1));
            for (int i = -1; i < parts.length - 1; i++) {
                String part = parts[Math.floorMod(i, parts.length)];
                entry.putShort((short) part.length()).put(part.getBytes(UTF_8));
            }
            int version = 1 + random.nextInt(random.nextInt(2) == 0 ? 100 : 1_000);
            entry.putInt(1).putInt(0).put((byte) version).putShort(AES_256).putShort((short) 32);
            for (int i = 0; i < 4; i++) {
                entry.putLong(random.nextLong());
            }
            if (version > 100) {
                entry.putInt(version);
            }
            out.putInt(entry.position()).put(entry.flip());
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    @Test
    void readsTheKeysThatTheJdkReads() throws IOException {
        for (long seed = 0; seed < 50; seed++) {
            byte[] content = keytab(RandomSource.seeded(seed), PRINCIPALS);
            File file = Files.write(directory.resolve(seed + ".keytab"), content).toFile();
            List<KerberosKey> expected =
                    PRINCIPALS.stream()
                            .map(KerberosPrincipal::new)
                            .flatMap(owner ->
                                    Arrays.stream(KeyTab.getUnboundInstance(file).getKeys(owner)))
                            .toList();
            assertThat(KeytabFile.parse(content))
                    .as("seed %d", seed)
                    .hasSize(3)
                    .isEqualTo(expected);
        }
    }

    @Test
    void aDamagedFileGivesKeysOrAnIoException() {
        int rejected = 0;
        for (long seed = 0; seed < 3_000; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            byte[] content = keytab(random, PRINCIPALS);
            content[random.nextInt(content.length)] = (byte) random.nextLong();
            try {
                assertThat(
                                KeytabFile.parse(
                                        Arrays.copyOf(content, content.length - random.nextInt(2))))
                        .hasSizeLessThanOrEqualTo(3);
            } catch (IOException damaged) {
                rejected++;
            }
        }
        assertThat(rejected).isBetween(1_500, 2_900);
    }

    @Test
    void keysOutliveADamagedFileButNotTheirRemoval() throws IOException {
        RandomSource random = RandomSource.seeded(1);
        Path file = Files.write(directory.resolve("node.keytab"), keytab(random, PRINCIPALS));
        ServiceKeys keys =
                new ServiceKeys(
                        new KerberosRules(
                                file, "kafka", Optional.empty(), KerberosNames.parse("DEFAULT")),
                        "R");
        keys.refresh();
        assertThat(keys.problem()).isEmpty();

        Files.writeString(file, "text");
        assertThat(keys.current()).as("a login reads no file").hasSize(1);
        keys.refresh();
        assertThat(keys.current())
                .extracting(key -> key.getPrincipal().getName())
                .containsExactly("kafka/a@R");
        assertThat(keys.problem().orElseThrow()).endsWith("it is not a keytab");

        Files.write(file, keytab(random, PRINCIPALS.subList(1, 3)));
        keys.refresh();
        assertThat(keys.current()).isEmpty();
        assertThat(keys.problem().orElseThrow())
                .endsWith("has no key of the service kafka; it has [HTTP/a@R, alice@S]");
    }
}
