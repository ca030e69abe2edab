package io.kq.broker.kerberos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The unencrypted part of a ticket (RFC 4120, 5.3). Anybody can write it, so it can refuse a login
 * but never grant one.
 *
 * @param service the principal that the ticket is for, as the JDK spells it; any text
 * @param keyVersion zero: the ticket has none
 * @param authenticator the ciphertext that follows the ticket, which differs in each token
 */
record TicketLabel(String service, int keyVersion, ByteBuffer authenticator) {

    private static final int CHARACTERS_MAX = 255;

    private static final int INTEGER = 0x02;
    private static final int OCTETS = 0x04;
    private static final int OID = 0x06;
    private static final int TEXT = 0x1b;
    private static final int SEQUENCE = 0x30;
    private static final int GSS_TOKEN = 0x60;
    private static final int TICKET = 0x61;
    private static final int AP_REQ = 0x6e;
    private static final int AP_REQ_TOKEN_ID = 0x0100;
    private static final int INDEFINITE_LENGTH = (byte) 0x80;

    /** Plus the number of a field. */
    private static final int FIELD = 0xa0;

    /** Empty unless it is the first token of Kerberos (RFC 4121), bare or in SPNEGO (RFC 4178). */
    static Optional<TicketLabel> of(byte[] token) {
        try {
            ByteBuffer in = afterMechanism(ByteBuffer.wrap(token));
            if (in.duplicate().get() == (byte) FIELD) {
                in = afterMechanism(enter(in, FIELD, SEQUENCE, FIELD + 2, OCTETS));
            }
            if (in.getShort() != AP_REQ_TOKEN_ID) {
                return Optional.empty();
            }
            ByteBuffer request = enter(in, AP_REQ, SEQUENCE);
            ByteBuffer ticket = enter(request, FIELD + 3, TICKET, SEQUENCE);
            String realm = UTF_8.decode(enter(ticket, FIELD + 1, TEXT)).toString();
            ByteBuffer name = enter(ticket, FIELD + 2, SEQUENCE, FIELD + 1, SEQUENCE);
            List<String> components = new ArrayList<>();
            while (name.hasRemaining()) {
                components.add(UTF_8.decode(enter(name, TEXT)).toString().replace("@", "\\@"));
            }
            return Optional.of(
                    new TicketLabel(
                            String.join("/", components) + "@" + realm,
                            keyVersion(enter(ticket, FIELD + 3, SEQUENCE)),
                            enter(request, FIELD + 4, SEQUENCE, FIELD + 2, OCTETS)));
        } catch (BufferUnderflowException malformed) {
            return Optional.empty();
        }
    }

    /** Text of a client, as a message or a log line may quote it. */
    static String printable(String text) {
        return text.substring(0, Math.min(text.length(), CHARACTERS_MAX))
                .replaceAll("[^\\p{L}\\p{N}\\p{Punct} ]", "?");
    }

    private static ByteBuffer afterMechanism(ByteBuffer token) {
        ByteBuffer in = enter(token, GSS_TOKEN);
        ByteBuffer _ = enter(in, OID);
        return in;
    }

    private static int keyVersion(ByteBuffer encrypted) {
        ByteBuffer unusedType = enter(encrypted, FIELD);
        if (encrypted.duplicate().get() != (byte) (FIELD + 1)) {
            return 0;
        }
        ByteBuffer number = enter(encrypted, FIELD + 1, INTEGER);
        return unsigned(number, number.remaining());
    }

    /**
     * Descends into the next DER element with each tag, and moves {@code in} past the first. It
     * skips only earlier fields: the JDK ignores the class of a tag, and could take another element
     * for the one that is read here.
     */
    private static ByteBuffer enter(ByteBuffer in, int... tags) {
        ByteBuffer content = in;
        for (int tag : tags) {
            ByteBuffer siblings = content;
            boolean isFound;
            do {
                int found = Byte.toUnsignedInt(siblings.get());
                isFound = found == tag;
                if (!isFound && (found < FIELD || found > tag)) {
                    throw new BufferUnderflowException();
                }
                content = content(siblings);
            } while (!isFound);
        }
        return content;
    }

    private static ByteBuffer content(ByteBuffer in) {
        int first = in.get();
        int length = first >= 0 ? first : unsigned(in, first & 0x7f);
        if (first == INDEFINITE_LENGTH || length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer content = in.slice(in.position(), length);
        in.position(in.position() + length);
        return content;
    }

    private static int unsigned(ByteBuffer in, int byteCount) {
        int value = 0;
        for (int i = 0; i < byteCount; i++) {
            value = value << Byte.SIZE | Byte.toUnsignedInt(in.get());
        }
        return value;
    }
}
