package io.kq.broker.listener;

import io.kq.protocol.rpc.tls.PemFile;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Optional;
import javax.net.ssl.X509KeyManager;

/** PKCS #12 and JKS files of the checked-in test certificates. The file's name selects the type. */
final class TestStores {

    static final Path PEM = Path.of("../../protocol/src/test/resources/pem").toAbsolutePath();
    static final String PASSWORD = "store-secret";

    private TestStores() {}

    /** A client that trusts the listeners' CA, and presents this key and certificate, if any. */
    static TlsCredentials client(Optional<String> pem) throws IOException {
        return TlsCredentials.ofClient(
                new TlsFiles(
                        PEM.resolve("public-ca.pem"),
                        pem.map(PEM::resolve).map(file -> new TlsFiles.Own(file, file))));
    }

    static Path keyStore(Path file, String pem) throws IOException, GeneralSecurityException {
        X509KeyManager keys = (X509KeyManager) client(Optional.of(pem)).keyManager();
        String alias = keys.chooseServerAlias("EC", null, null);
        KeyStore store = empty(file);
        store.setKeyEntry(
                "key",
                keys.getPrivateKey(alias),
                PASSWORD.toCharArray(),
                keys.getCertificateChain(alias));
        return write(store, file);
    }

    static Path trustStore(Path file, String pem) throws IOException, GeneralSecurityException {
        KeyStore store = empty(file);
        store.setCertificateEntry("ca", PemFile.read(PEM.resolve(pem)).certificates().get(0));
        return write(store, file);
    }

    private static KeyStore empty(Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(file.toString().endsWith(".jks") ? "JKS" : "PKCS12");
        store.load(null, null);
        return store;
    }

    private static Path write(KeyStore store, Path file)
            throws IOException, GeneralSecurityException {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return file;
    }
}
