package io.kq.protocol.rpc.tls;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The PEM files that configure TLS for a client or node. A client may also use PKCS #12 or JKS
 * files.
 *
 * @param authorities the CA certificates with which to verify the peer, or {@link #SYSTEM_TRUST}
 * @param own the certificate and key to present; only a client may leave it empty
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
     * The certificate chain and private key to present to the peer.
     *
     * @param certificates the chain, starting with this side's own certificate and leading up to a
     *     CA
     * @param key its unencrypted private key (PKCS #8, PKCS #1 or SEC 1); may be the same file
     */
    public record Own(Path certificates, Path key) {}
}
