package io.kq.cli.certs;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kq.cli.failure.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A directory with an authority's key and what it issued. Java has no public way to make
 * certificates but its {@code keytool}, which every runtime brings. One thread.
 */
final class TestAuthority {

    private static final String ALIAS = "authority";

    /** No secret: whoever may read the file may use the key. */
    private static final String PASSWORD = "kq-test-authority";

    /** Kinds of names in a certificate (RFC 5280, GeneralName). */
    private static final int DNS = 2;

    private static final int IP = 7;

    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");
    private static final Pattern CLIENT = Pattern.compile("[a-zA-Z0-9._-]{1,64}");

    private final Path directory;

    private TestAuthority(Path directory) {
        this.directory = directory;
    }

    /** The one of a directory; made with it if there is none. */
    static TestAuthority in(Path directory) throws IOException {
        TestAuthority authority = new TestAuthority(directory);
        Files.createDirectories(directory);
        if (!Files.exists(authority.store())) {
            authority.generate(
                    ALIAS,
                    List.of(
                            "-dname",
                            "CN=kq test authority",
                            "-validity",
                            "3650",
                            "-ext",
                            "bc:c=ca:true",
                            "-ext",
                            "ku:c=keyCertSign,cRLSign"));
            ownerOnly(authority.store());
        }
        if (!Files.exists(authority.certificate())) {
            authority.export(ALIAS, authority.certificate(), List.of());
        }
        return authority;
    }

    /** What others trust. */
    Path certificate() {
        return directory.resolve("ca.pem");
    }

    private Path store() {
        return directory.resolve("ca.p12");
    }

    /**
     * A certificate and its key, which name the node and what clients dial.
     *
     * @return the new files; none if they were there
     */
    List<Path> issueToNode(int id, List<String> hosts) throws IOException {
        String alias = "node-" + id;
        Set<String> wanted = new LinkedHashSet<>(List.of("localhost", "127.0.0.1"));
        wanted.addAll(hosts);
        Set<String> had = hostsOf(directory.resolve(alias + ".pem"));
        if (!had.isEmpty() && !had.containsAll(wanted)) {
            Files.delete(directory.resolve(alias + ".pem"));
        }
        wanted.addAll(had);
        String names =
                wanted.stream()
                        .map(host -> (ADDRESS.matcher(host).matches() ? "ip:" : "dns:") + host)
                        .collect(Collectors.joining(","));
        return issue(alias, "kq node " + id, "san=" + names + ",uri:kq://node/" + id);
    }

    /** Names and addresses in a certificate; none if there is no such file. */
    private static Set<String> hostsOf(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Set.of();
        }
        Set<String> hosts = new LinkedHashSet<>();
        try (InputStream in = Files.newInputStream(file)) {
            X509Certificate certificate =
                    (X509Certificate)
                            CertificateFactory.getInstance("X.509").generateCertificate(in);
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            for (List<?> name : names == null ? List.<List<?>>of() : names) {
                if (name.get(0) instanceof Integer kind && (kind == DNS || kind == IP)) {
                    hosts.add(name.get(1).toString());
                }
            }
        } catch (CertificateException e) {
            throw new IOException(file + " is not a valid certificate: " + e.getMessage(), e);
        }
        return Collections.unmodifiableSet(hosts);
    }

    /** What clients are called here. */
    static void requireName(String option, String name) {
        if (!CLIENT.matcher(name).matches()) {
            throw CommandFailure.usage(
                    option + ": '" + name + "' is not a valid name; use letters, digits and ._-");
        }
    }

    /** The same for a client. */
    List<Path> issueToClient(String name) throws IOException {
        requireName("--client", name);
        return issue("client-" + name.toLowerCase(Locale.ROOT), name, "eku=clientAuth");
    }

    private List<Path> issue(String alias, String commonName, String extension) throws IOException {
        Path certificates = directory.resolve(alias + ".pem");
        Path key = directory.resolve(alias + ".key");
        if (Files.exists(certificates) && Files.exists(key)) {
            return List.of();
        }
        generate(
                alias,
                List.of(
                        "-signer",
                        ALIAS,
                        "-dname",
                        "CN=" + commonName,
                        "-validity",
                        "825",
                        "-ext",
                        extension));
        export(alias, certificates, List.of(key));
        return List.of(certificates, key);
    }

    private void generate(String alias, List<String> more) throws IOException {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        // As for kq's own commands: the optimizing compiler would take more than half of its CPU.
        line.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
        line.addAll(List.of("-genkeypair", "-alias", alias, "-keyalg", "EC"));
        line.addAll(List.of("-groupname", "secp256r1", "-storetype", "PKCS12"));
        line.addAll(List.of("-keystore", store().toString(), "-storepass", PASSWORD));
        line.addAll(more);
        Process keytool = new ProcessBuilder(line).redirectErrorStream(true).start();
        keytool.getOutputStream().close();
        String said = new String(keytool.getInputStream().readAllBytes(), US_ASCII).strip();
        try {
            if (keytool.waitFor() != 0) {
                throw CommandFailure.local(
                        "KEYTOOL_FAILED", "keytool failed to create a certificate: " + said, null);
            }
        } catch (InterruptedException e) {
            keytool.destroy();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Writes the certificates up to the authority, and the key where one is wanted. */
    private void export(String alias, Path certificates, List<Path> keys) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            try (InputStream in = Files.newInputStream(store())) {
                store.load(in, PASSWORD.toCharArray());
            }
            StringBuilder chain = new StringBuilder();
            for (Certificate certificate : store.getCertificateChain(alias)) {
                chain.append(pem("CERTIFICATE", certificate.getEncoded()));
            }
            for (Path file : keys) {
                Key key = store.getKey(alias, PASSWORD.toCharArray());
                writePrivately(file, pem("PRIVATE KEY", key.getEncoded()));
            }
            Files.writeString(certificates, chain);
            if (!alias.equals(ALIAS)) {
                forget(alias, store);
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(store() + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The files are all there is of it: without them it is issued anew. */
    private void forget(String alias, KeyStore store) throws IOException, GeneralSecurityException {
        store.deleteEntry(alias);
        Path unfinished = directory.resolve("ca.p12.tmp");
        Files.deleteIfExists(unfinished);
        Files.createFile(unfinished);
        ownerOnly(unfinished);
        try (OutputStream out = Files.newOutputStream(unfinished)) {
            store.store(out, PASSWORD.toCharArray());
        }
        Files.move(unfinished, store(), StandardCopyOption.REPLACE_EXISTING);
    }

    private static String pem(String kind, byte[] content) {
        return "-----BEGIN "
                + kind
                + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content)
                + "\n-----END "
                + kind
                + "-----\n";
    }

    static void writePrivately(Path file, String text) throws IOException {
        Files.deleteIfExists(file);
        Files.createFile(file);
        ownerOnly(file);
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write(text.getBytes(US_ASCII));
        }
    }

    private static void ownerOnly(Path file) throws IOException {
        if (Files.getFileStore(file).supportsFileAttributeView("posix")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }
}
