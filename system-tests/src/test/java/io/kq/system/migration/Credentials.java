package io.kq.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;

/** Writes the certificates, stores and tokens that a broker's file and its clients refer to. */
final class Credentials {

    static final String STORE_PASSWORD = "changeit";

    private Credentials() {}

    /**
     * {@code broker.p12}, {@code broker.jks} and {@code trust.jks}: as usual, without a node URI.
     */
    static void write(Shell shell) throws IOException, GeneralSecurityException {
        succeed(
                shell,
                "kq certs dev --dir clients --client admin --client alice --client bob --client"
                        + " guest --token alice --token guest");
        succeed(shell, "kq certs dev --dir foreign --client admin --token alice");
        succeed(
                shell,
                System.getProperty("java.home")
                        + "/bin/keytool -J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -alias"
                        + " broker -dname CN=broker -ext"
                        + " san=ip:127.0.0.1,ip:127.0.0.2,ip:127.0.0.3,ip:127.0.0.4 -keystore"
                        + " broker.p12 -storepass "
                        + STORE_PASSWORD);
        Path directory = shell.directory();
        char[] password = STORE_PASSWORD.toCharArray();
        KeyStore broker = KeyStore.getInstance(directory.resolve("broker.p12").toFile(), password);

        KeyStore keys = emptyJks();
        keys.setKeyEntry(
                "broker",
                broker.getKey("broker", password),
                password,
                broker.getCertificateChain("broker"));
        store(keys, directory.resolve("broker.jks"));

        KeyStore trust = emptyJks();
        trust.setCertificateEntry("broker", broker.getCertificate("broker"));
        trust.setCertificateEntry("clients", certificate(directory.resolve("clients/ca.pem")));
        store(trust, directory.resolve("trust.jks"));
    }

    static Ran succeed(Shell shell, String line) {
        Ran ran = shell.run(line);
        assertThat(ran.exitCode()).as("%s", ran).isZero();
        return ran;
    }

    private static KeyStore emptyJks() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static void store(KeyStore store, Path file)
            throws IOException, GeneralSecurityException {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, STORE_PASSWORD.toCharArray());
        }
    }

    private static Certificate certificate(Path pem) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(pem)) {
            return CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }
}
