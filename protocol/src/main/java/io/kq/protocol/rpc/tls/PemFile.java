package io.kq.protocol.rpc.tls;

import io.kq.runtime.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The blocks of one PEM file (RFC 7468). Text between blocks, such as OpenSSL's bag attributes, and
 * blocks of other types are ignored, so one file can hold a key and its certificates. Error
 * messages name the file and never quote a block. Immutable.
 */
public final class PemFile {

    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,64})-----");
    private static final Pattern WHITESPACE = Pattern.compile("[\\s\\h]");

    private static final Set<String> CERTIFICATE_LABELS =
            Set.of("CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE");

    /** The first byte of DER keys and certificates, and of PKCS #12 files. */
    private static final byte DER_SEQUENCE = 0x30;

    /**
     * One block.
     *
     * @param line of its BEGIN marker, from 1
     * @param body the text between its markers
     */
    private record Block(String label, int line, String body) {}

    /**
     * A private key as a file holds it.
     *
     * @param isPkcs8 false: PKCS #1 or SEC 1, which do not name their algorithm
     */
    @SuppressWarnings("ArrayRecordComponent") // owned by the caller; never compared
    record EncodedKey(boolean isPkcs8, byte[] der) {}

    private final Path path;
    private final byte[] content;
    private final List<Block> blocks;

    private PemFile(Path path, byte[] content) throws IOException {
        this.path = path;
        this.content = content;
        this.blocks = split(path, TextFile.of(path.toString(), content).lenientText());
    }

    /**
     * Reads a file.
     *
     * @throws IOException it is unreadable, too large or truncated
     */
    public static PemFile read(Path path) throws IOException {
        return new PemFile(path, TextFile.readBytes(path, TextFile.BYTES_MAX));
    }

    /** The same for content that has been read. */
    static PemFile of(Path path, byte[] content) throws IOException {
        return new PemFile(path, content);
    }

    private static List<Block> split(Path path, String text) throws IOException {
        List<Block> blocks = new ArrayList<>();
        Matcher begin = BEGIN.matcher(text);
        int line = 1;
        int counted = 0;
        for (int from = 0; begin.find(from); ) {
            line +=
                    (int)
                            text.substring(counted, begin.start())
                                    .chars()
                                    .filter(c -> c == '\n')
                                    .count();
            counted = begin.start();
            String endMarker = "-----END " + begin.group(1) + "-----";
            int end = text.indexOf(endMarker, begin.end());
            if (end < 0) {
                throw new IOException(
                        path + " is truncated: the block at line " + line + " has no " + endMarker);
            }
            blocks.add(new Block(begin.group(1), line, text.substring(begin.end(), end)));
            from = end + endMarker.length();
        }
        return blocks;
    }

    /**
     * The certificates, in the file's order. DER and PKCS #7 files are read too.
     *
     * @throws IOException there are none, or one is damaged
     */
    public List<X509Certificate> certificates() throws IOException {
        List<Certificate> found = new ArrayList<>();
        for (Block block : blocks) {
            try {
                if (CERTIFICATE_LABELS.contains(block.label())) {
                    found.add(x509().generateCertificate(new ByteArrayInputStream(der(block))));
                } else if (block.label().equals("PKCS7")) {
                    found.addAll(x509().generateCertificates(new ByteArrayInputStream(der(block))));
                }
            } catch (CertificateException e) {
                throw new IOException(describe(block) + " is damaged: " + e.getMessage(), e);
            }
        }
        if (isDer()) {
            try {
                found.addAll(x509().generateCertificates(new ByteArrayInputStream(content)));
            } catch (CertificateException e) {
                throw new IOException(path + " is not PEM. " + pkcs12Advice(), e);
            }
        }
        if (found.isEmpty()) {
            throw missing("certificate");
        }
        return found.stream().map(X509Certificate.class::cast).toList();
    }

    /**
     * The first private key.
     *
     * @param password of an encrypted PKCS #8 key; empty: none
     * @throws IOException there is none, or it has to be converted; the message has the command
     */
    EncodedKey key(String password) throws IOException {
        for (Block block : blocks) {
            if (block.label().equals("ENCRYPTED PRIVATE KEY") && !password.isEmpty()) {
                return new EncodedKey(true, decrypted(block, password));
            } else if (block.label().equals("ENCRYPTED PRIVATE KEY")
                    || (block.label().endsWith("PRIVATE KEY")
                            && block.body().contains("4,ENCRYPTED"))) {
                throw new IOException(
                        "the private key in "
                                + path
                                + " is encrypted. Decrypt it: openssl pkey -in "
                                + path
                                + " -out decrypted.key");
            } else if (block.label().equals("PRIVATE KEY")) {
                return new EncodedKey(true, der(block));
            } else if (Set.of("RSA PRIVATE KEY", "EC PRIVATE KEY").contains(block.label())) {
                return new EncodedKey(false, der(block));
            }
        }
        if (isDer()) {
            throw new IOException(
                    path
                            + " is not PEM. Convert a DER key: openssl pkey -inform DER -in "
                            + path
                            + " -out pem.key. "
                            + pkcs12Advice());
        }
        throw missing("private key in PKCS #8, PKCS #1 or SEC 1 format");
    }

    private byte[] decrypted(Block block, String password) throws IOException {
        byte[] encrypted = der(block);
        try {
            return PrivateKeys.decrypt(encrypted, password);
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException(
                    "cannot decrypt "
                            + describe(block)
                            + ": ssl.key.password is wrong, or Java does not support the cipher",
                    e);
        }
    }

    private boolean isDer() {
        return blocks.isEmpty() && content.length > 0 && content[0] == DER_SEQUENCE;
    }

    private String pkcs12Advice() {
        return "Convert a PKCS #12 file: openssl pkcs12 -nodes -in " + path + " -out combined.pem";
    }

    private IOException missing(String wanted) {
        List<String> labels = blocks.stream().map(Block::label).distinct().limit(5).toList();
        String found =
                labels.isEmpty()
                        ? "it has no -----BEGIN line, so it is not PEM"
                        : "it holds only " + String.join(", ", labels);
        return new IOException(path + " contains no " + wanted + ": " + found);
    }

    private byte[] der(Block block) throws IOException {
        try {
            return Base64.getDecoder().decode(WHITESPACE.matcher(block.body()).replaceAll(""));
        } catch (IllegalArgumentException e) {
            String hint =
                    block.body().contains("\\n") ? ": it has \\n in place of line breaks" : "";
            throw new IOException(describe(block) + " is not valid Base64" + hint, e);
        }
    }

    private String describe(Block block) {
        return "the " + block.label() + " at line " + block.line() + " of " + path;
    }

    private static CertificateFactory x509() throws CertificateException {
        return CertificateFactory.getInstance("X.509");
    }
}
