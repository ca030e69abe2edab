package io.kq.system.harness;

import io.kq.protocol.kerberos.KerberosLogin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginException;

/**
 * A {@link Kdc} for nodes on loopback that also accept passwords, with two principals of one user.
 */
public final class KerberosRealm implements AutoCloseable {

    /** The instance of the clients that keep running. Kafka's clients share a principal's login. */
    public static final String SERVER = "server";

    /** The instance of clients that come and go, so that each has to ask the KDC. */
    public static final String LAPTOP = "laptop";

    private final Kdc kdc;
    private final String user;
    private final Path nodeKeytab;
    private final Path nextKeytab;
    private final Path userKeytab;

    public KerberosRealm(Path directory, String user) throws IOException {
        this.user = user;
        nodeKeytab = directory.resolve("node.keytab");
        nextKeytab = directory.resolve("next.keytab");
        userKeytab = directory.resolve("user.keytab");
        kdc = new Kdc(directory);
        kdc.create(nodeKeytab, Kdc.serviceOnLoopback());
        kdc.create(userKeytab, principal(SERVER), principal(LAPTOP));
        try {
            // The JDK may still have the configuration of an earlier seed's KDC.
            Subject _ = kdc.logIn(userKeytab, principal(SERVER));
        } catch (LoginException e) {
            kdc.close();
            throw new IOException(e);
        }
    }

    public Kdc kdc() {
        return kdc;
    }

    /** The name that the default rule gives both principals. */
    public String user() {
        return user;
    }

    public String principal(String instance) {
        return kdc.qualified(user + "/" + instance);
    }

    public Map<String, String> nodeSettings(boolean hasTls) {
        return kdc.nodeSettings(
                hasTls ? "SASL_SSL" : "SASL_PLAINTEXT",
                "GSSAPI,PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                nodeKeytab);
    }

    /** For Kafka's client. */
    public Map<String, Object> loginSettings(String instance) {
        return Map.of(
                "sasl.mechanism",
                "GSSAPI",
                "sasl.kerberos.service.name",
                "kafka",
                "sasl.jaas.config",
                kdc.jaas(userKeytab, principal(instance)));
    }

    /** For kq's client. */
    public KerberosLogin login(String instance) {
        return KerberosLogin.ofKeytab(principal(instance), userKeytab);
    }

    /** From now on the KDC issues tickets that the nodes cannot verify. */
    public void createNodeKey() throws IOException {
        kdc.addNewKey(Files.copy(nodeKeytab, nextKeytab), Kdc.serviceOnLoopback());
    }

    /** Adds the key of {@link #createNodeKey} to the nodes' keytab. */
    public void installNodeKey() throws IOException {
        Files.move(nextKeytab, nodeKeytab, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() {
        kdc.close();
    }
}
