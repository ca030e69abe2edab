package io.kq.broker.kerberos;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.security.auth.kerberos.KerberosKey;
import javax.security.auth.kerberos.KerberosPrincipal;

/**
 * Reads MIT's keytab format, version 2. The JDK's reader cannot list a keytab's principals, reads
 * the file during a login, and tries another service's key if a ticket names an unknown one.
 */
final class KeytabFile {

    private static final int BYTES_MAX = 4 << 20;
    private static final short MAGIC = 0x0502;

    private KeytabFile() {}

    static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(BYTES_MAX + 1);
            if (content.length > BYTES_MAX) {
                throw new IOException("it is larger than " + (BYTES_MAX >> 20) + " MiB");
            }
            return content;
        }
    }

    /** All keys in a file's content. */
    static List<KerberosKey> parse(byte[] content) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(content);
        if (in.remaining() < Short.BYTES || in.getShort() != MAGIC) {
            throw new IOException("it is not a keytab");
        }
        List<KerberosKey> keys = new ArrayList<>();
        try {
            // A negative size marks a removed entry, and zero the end.
            for (int size = nextSize(in); size != 0; size = nextSize(in)) {
                byte[] entry = bytes(in, Math.abs((long) size));
                if (size > 0) {
                    keys.add(key(ByteBuffer.wrap(entry)));
                }
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new IOException("it is cut short or damaged after " + keys.size() + " keys", e);
        }
        return keys;
    }

    private static int nextSize(ByteBuffer in) {
        return in.hasRemaining() ? in.getInt() : 0;
    }

    private static KerberosKey key(ByteBuffer entry) {
        int componentCount = Short.toUnsignedInt(entry.getShort());
        String realm = new String(counted(entry), UTF_8);
        List<String> components = new ArrayList<>();
        for (int i = 0; i < componentCount; i++) {
            components.add(new String(counted(entry), UTF_8).replace("@", "\\@"));
        }
        long unusedNameTypeAndTime = entry.getLong();
        int shortVersion = Byte.toUnsignedInt(entry.get());
        int type = entry.getShort();
        byte[] key = counted(entry);
        int version = entry.remaining() >= Integer.BYTES ? entry.getInt() : 0;
        if (realm.isEmpty()) {
            // The JDK would look up the default realm.
            throw new IllegalArgumentException("a principal has no realm");
        }
        return new KerberosKey(
                new KerberosPrincipal(String.join("/", components) + "@" + realm),
                key,
                type,
                version == 0 ? shortVersion : version);
    }

    private static byte[] counted(ByteBuffer in) {
        return bytes(in, Short.toUnsignedInt(in.getShort()));
    }

    private static byte[] bytes(ByteBuffer in, long count) {
        if (count > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[(int) count];
        in.get(bytes);
        return bytes;
    }
}
