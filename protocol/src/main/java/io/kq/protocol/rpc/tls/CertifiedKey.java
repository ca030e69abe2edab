package io.kq.protocol.rpc.tls;

import io.kq.protocol.rpc.tls.PemFile.EncodedKey;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A private key and its certificate chain.
 *
 * @param chain the key's own certificate first
 */
record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {

    /** An extended key usage (RFC 5280, 4.2.1.12). */
    enum Usage {
        SERVER("serverAuth", "1.3.6.1.5.5.7.3.1"),
        CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2");

        private final String label;
        private final String oid;

        Usage(String label, String oid) {
            this.label = label;
            this.oid = oid;
        }
    }

    private static final String ANY_USAGE = "2.5.29.37.0";

    /**
     * Reads both files, which may be the same one. The key's certificate may be anywhere in it.
     *
     * @throws IOException a file is unusable, or the key belongs to no certificate
     */
    static CertifiedKey read(TlsFiles.Own files) throws IOException {
        return match(
                files,
                PemFile.read(files.certificates()).certificates(),
                PemFile.read(files.key()).key(""));
    }

    /** The same for the content of the files. */
    static CertifiedKey match(
            TlsFiles.Own files, List<X509Certificate> certificates, EncodedKey encoded)
            throws IOException {
        List<X509Certificate> chain = new ArrayList<>(certificates);
        for (int i = 0; i < chain.size(); i++) {
            if (PrivateKeys.isSupported(chain.get(i).getPublicKey())) {
                Optional<PrivateKey> key = PrivateKeys.decode(encoded, chain.get(i).getPublicKey());
                if (key.isPresent()) {
                    chain.add(0, chain.remove(i));
                    return new CertifiedKey(List.copyOf(chain), key.get());
                }
            }
        }
        PrivateKeys.requireSupported(chain.get(0).getPublicKey(), files.certificates());
        throw new IOException(
                files.key() + " is not the key of " + files.certificates() + ", or is damaged");
    }

    /** A certificate without the extension allows every usage. */
    void require(Usage usage) throws CertificateException {
        require(chain.get(0), usage);
    }

    static void require(X509Certificate certificate, Usage usage) throws CertificateException {
        List<String> allowed = certificate.getExtendedKeyUsage();
        if (allowed != null && !allowed.contains(usage.oid) && !allowed.contains(ANY_USAGE)) {
            throw new CertificateException("its extended key usage lacks " + usage.label);
        }
    }

    /** Never the key. */
    @Override
    public String toString() {
        return chain.get(0).getSubjectX500Principal().toString();
    }
}
