package io.kq.broker.kerberos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.RandomSource;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class TicketLabelTest {

    private static final byte[] AUTHENTICATOR = {1, 2, 3};

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(content::writeBytes);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.size() > 127) {
            out.write(0x82);
            out.write(content.size() >> 8);
        }
        out.write(content.size());
        out.writeBytes(content.toByteArray());
        return out.toByteArray();
    }

    private static byte[] number(int field, int value) {
        return der(0xa0 + field, der(0x02, new byte[] {(byte) (value >> 8), (byte) value}));
    }

    private static byte[] text(String value) {
        return der(0x1b, value.getBytes(UTF_8));
    }

    /** RFC 4120, 5.3 and 5.5.1. */
    static byte[] token(String host, boolean inSpnego) {
        return token(
                der(0x30, number(0, 3), der(0xa1, der(0x30, text("kafka"), text(host)))), inSpnego);
    }

    private static byte[] token(byte[] name, boolean inSpnego) {
        byte[] encrypted = der(0x30, number(0, 18), number(1, 300), der(0xa2, new byte[130]));
        byte[] ticket =
                der(
                        0x30,
                        number(0, 5),
                        der(0xa1, text("R")),
                        der(0xa2, name),
                        der(0xa3, encrypted));
        byte[] request =
                der(
                        0x30,
                        number(0, 5),
                        number(1, 14),
                        der(0xa3, der(0x61, ticket)),
                        der(0xa4, der(0x30, number(0, 18), der(0xa2, der(0x04, AUTHENTICATOR)))));
        byte[] oid = der(0x06, new byte[6]);
        byte[] bare = der(0x60, oid, new byte[] {1, 0}, der(0x6e, request));
        return inSpnego
                ? der(0x60, oid, der(0xa0, der(0x30, der(0xa0, oid), der(0xa2, der(0x04, bare)))))
                : bare;
    }

    @Test
    void readsTheServiceTheKeyVersionAndTheAuthenticator() {
        ByteBuffer authenticator = ByteBuffer.wrap(AUTHENTICATOR);
        assertThat(TicketLabel.of(token("a", false)))
                .contains(new TicketLabel("kafka/a@R", 300, authenticator));
        assertThat(TicketLabel.of(token("a\nb", true)))
                .contains(new TicketLabel("kafka/a\nb@R", 300, authenticator));
        assertThat(TicketLabel.of("NTLMSSP".getBytes(UTF_8))).isEmpty();
    }

    @Test
    void skipsNothingThatTheJdkCouldTakeForTheName() {
        byte[] other = der(0xe1, der(0x30, text("other")));
        byte[] name = der(0x30, number(0, 3), other, der(0xa1, der(0x30, text("kafka"))));
        assertThat(TicketLabel.of(token(name, false))).isEmpty();
    }

    @Test
    void aDamagedTokenGivesAPrintableLabelOrNone() {
        for (long seed = 0; seed < 5_000; seed++) {
            RandomSource random = RandomSource.seeded(seed);
            byte[] token = token("h".repeat(random.nextInt(300)), seed % 2 == 0);
            token[random.nextInt(100)] = (byte) random.nextLong();
            assertThat(
                            TicketLabel.of(token)
                                    .map(TicketLabel::service)
                                    .map(TicketLabel::printable)
                                    .orElse(""))
                    .as("seed %d", seed)
                    .matches("\\P{Cntrl}{0,255}");
        }
    }
}
