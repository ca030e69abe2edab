package io.kq.system.operations;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.protocol.rpc.tls.TlsFiles;
import io.kq.system.harness.NodeProcess;
import io.kq.system.harness.Ran;
import io.kq.system.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/** A CA that issues node certificates which expire to the second, by the JDK's keytool. */
final class Certificates {

    private static final String CA = "ca";
    private static final String PASSWORD = "test-only";
    private static final int VALIDITY_DAYS = 2;

    /** A key with its certificate, not yet given to a node. */
    record Issued(String certificatePem, String keyPem, Instant expiry) {}

    private final Path directory;
    private int serial;

    Certificates(Path directory) throws IOException, GeneralSecurityException {
        this.directory = Files.createDirectories(directory);
        String options = "-dname CN=ca -validity 30 -startdate -10d -ext bc:c=ca:true";
        Files.writeString(authority(), generate(CA, options).certificatePem());
    }

    TlsFiles ofClients() {
        return new TlsFiles(authority(), Optional.empty());
    }

    Issued issue(NodeProcess node, Duration lifetime) throws IOException, GeneralSecurityException {
        // keytool counts validity in days, so the start date is what sets the second of expiry.
        long ageSeconds = Duration.ofDays(VALIDITY_DAYS).minus(lifetime).toSeconds();
        return generate(
                "node-" + serial++,
                "-signer "
                        + CA
                        + " -dname CN=node-"
                        + node.id()
                        + " -ext san=ip:127.0.0.1,uri:kq://node/"
                        + node.id()
                        + " -validity "
                        + VALIDITY_DAYS
                        + " -startdate -"
                        + ageSeconds
                        + "S");
    }

    /** Replaces the node's files, as a certificate manager does; the node may be running. */
    void install(NodeProcess node, Issued issued) throws IOException {
        node.set("tls.ca", authority().toString());
        node.set("tls.key", replace("node-" + node.id() + ".key", issued.keyPem()));
        node.set("tls.cert", replace("node-" + node.id() + ".pem", issued.certificatePem()));
    }

    private String replace(String name, String content) throws IOException {
        Path next = Files.writeString(directory.resolve(name + ".next"), content);
        return Files.move(next, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE).toString();
    }

    private Path authority() {
        return directory.resolve("ca.pem");
    }

    private Issued generate(String alias, String options)
            throws IOException, GeneralSecurityException {
        Ran ran =
                Shell.in(directory)
                        .run(
                                "\"$KQ_JAVA_HOME/bin/keytool\" -J-XX:TieredStopAtLevel=1"
                                        + " -J-Duser.timezone=UTC -genkeypair -keyalg EC -keystore"
                                        + " keys.p12 -storepass "
                                        + PASSWORD
                                        + " -alias "
                                        + alias
                                        + " "
                                        + options);
        assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
        KeyStore store =
                KeyStore.getInstance(
                        directory.resolve("keys.p12").toFile(), PASSWORD.toCharArray());
        X509Certificate certificate = (X509Certificate) store.getCertificate(alias);
        return new Issued(
                pem("CERTIFICATE", certificate.getEncoded()),
                pem("PRIVATE KEY", store.getKey(alias, PASSWORD.toCharArray()).getEncoded()),
                certificate.getNotAfter().toInstant());
    }

    private static String pem(String label, byte[] content) {
        String body = Base64.getMimeEncoder(64, "\n".getBytes(US_ASCII)).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }
}
