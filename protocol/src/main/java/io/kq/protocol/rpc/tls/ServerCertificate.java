package io.kq.protocol.rpc.tls;

import io.grpc.util.AdvancedTlsX509KeyManager;
import io.kq.protocol.rpc.tls.CertifiedKey.Usage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.security.cert.CertificateException;
import java.util.List;
import javax.net.ssl.KeyManager;

/**
 * A certificate that only clients are shown, for example one from a public CA. It need not name a
 * node, and its CA gains no trust. Any thread.
 */
public final class ServerCertificate {

    private final TlsFiles.Own files;
    private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();

    /** Of the files that are in use. Guarded by this. */
    private List<FileTime> modified = List.of();

    private volatile long expiresAtMillis;

    private ServerCertificate(TlsFiles.Own files) {
        this.files = files;
    }

    /**
     * Reads the files.
     *
     * @throws IOException they are unusable; the message names the file
     */
    public static ServerCertificate read(TlsFiles.Own files) throws IOException {
        ServerCertificate certificate = new ServerCertificate(files);
        certificate.refresh();
        return certificate;
    }

    /**
     * Reads the files again if they have changed, for new connections.
     *
     * @return whether they had changed
     * @throws IOException they are unusable; the previous certificate stays in use
     */
    public synchronized boolean refresh() throws IOException {
        List<FileTime> current =
                List.of(
                        Files.getLastModifiedTime(files.certificates()),
                        Files.getLastModifiedTime(files.key()));
        if (current.equals(modified)) {
            return false;
        }
        CertifiedKey found = CertifiedKey.read(files);
        try {
            found.require(Usage.SERVER);
            // An expired certificate fails the clients, but must not keep the node from starting
            // and voting. It only never replaces another one.
            if (!modified.isEmpty()) {
                found.chain().get(0).checkValidity();
            }
        } catch (CertificateException e) {
            throw new IOException(
                    files.certificates() + " would be refused by clients: " + e.getMessage(), e);
        }
        keys.updateIdentityCredentials(PemFiles.array(found.chain()), found.key());
        expiresAtMillis = new PeerCertificate(found.chain().get(0)).endsAtMillis();
        modified = current;
        return true;
    }

    /** When the certificate expires, since the epoch. */
    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    KeyManager keyManager() {
        return keys;
    }
}
