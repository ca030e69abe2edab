package io.kq.protocol.rpc.tls;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The PEM files that one end of TLS connections goes by. A client's may also be PKCS #12 or JKS
 * files.
 *
 * @param authorities certificates of those who issue the other end's, or {@link #SYSTEM_TRUST}
 * @param own what this end shows; empty: nothing, which only a client may
 * @param secrets the passwords of a client's files
 */
public record TlsFiles(Path authorities, Optional<Own> own, TlsSecrets secrets) {

    /**
     * In place of a CA file, for clients: the JVM's default trust store ({@code cacerts}, or {@code
     * javax.net.ssl.trustStore}). A file of this name is written {@code ./system}.
     */
    public static final Path SYSTEM_TRUST = Path.of("system");

    /** For files without passwords. */
    public TlsFiles(Path authorities, Optional<Own> own) {
        this(authorities, own, TlsSecrets.NONE);
    }

    /** Whether {@link #authorities} is {@link #SYSTEM_TRUST} and not a file. */
    public boolean trustsSystem() {
        return authorities.equals(SYSTEM_TRUST);
    }

    /**
     * What this end shows.
     *
     * @param certificates its own first, then those up to an authority
     * @param key its unencrypted private key (PKCS #8, PKCS #1 or SEC 1); may be the same file
     */
    public record Own(Path certificates, Path key) {}
}
