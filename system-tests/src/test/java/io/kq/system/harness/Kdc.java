package io.kq.system.harness;

import static io.kq.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kq.runtime.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;

/**
 * MIT's KDC on loopback, with a realm and a partner realm that it trusts. It also becomes the KDC
 * of this JVM. No program reads the machine's krb5.conf or looks up a KDC in DNS.
 */
public final class Kdc implements AutoCloseable {

    private static final Duration DEFAULT_CLOCK_SKEW = Duration.ofMinutes(5);

    public static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";

    private static final String REALM_CONF =
            """
            %1$s = {
              database_name = %2$s/%1$s.db
              key_stash_file = %2$s/%1$s.stash
              kdc_listen = 127.0.0.1:%3$d
              kdc_tcp_listen = 127.0.0.1:%3$d
              max_renewable_life = 1d
            }
            """;

    private final int port = FreePorts.next();

    /** The JDK caches tickets by realm for as long as it runs, so each KDC has its own names. */
    public final String realm = "HOME" + port + ".TEST";

    public final String partner = "PARTNER" + port + ".TEST";

    private final Path directory;
    private Window process;

    public Kdc(Path directory) throws IOException {
        this(directory, DEFAULT_CLOCK_SKEW);
    }

    public Kdc(Path directory, Duration clockSkew) throws IOException {
        this.directory = Files.createDirectories(directory);
        Files.writeString(
                configuration(),
                """
                [libdefaults]
                default_realm = %1$s
                clockskew = %4$d
                udp_preference_limit = 1
                dns_lookup_kdc = false
                dns_lookup_realm = false
                dns_uri_lookup = false
                dns_canonicalize_hostname = false
                rdns = false
                qualify_shortname = ""
                [realms]
                %1$s = {
                  kdc = 127.0.0.1:%3$d
                }
                %2$s = {
                  kdc = 127.0.0.1:%3$d
                }
                [domain_realm]
                localhost = %1$s
                """
                        .formatted(realm, partner, port, clockSkew.toSeconds()));
        Files.writeString(
                directory.resolve("kdc.conf"),
                "[logging]\ndefault = FILE:"
                        + directory.resolve("kdc.log")
                        + "\n[realms]\n"
                        + REALM_CONF.formatted(realm, directory, port)
                        + REALM_CONF.formatted(partner, directory, port));
        System.setProperty("java.security.krb5.conf", configuration().toString());
        for (String one : new String[] {realm, partner}) {
            succeed("kdb5_util -r " + one + " -P master create -s");
            administer(one, "addprinc -pw trust krbtgt/" + realm + "@" + partner);
        }
        process = launch();
    }

    private Window launch() throws IOException {
        Path log = Files.writeString(directory.resolve("kdc.log"), "");
        Window started = shell().open("exec krb5kdc -n -r " + realm + " -r " + partner);
        eventually("the KDC serves", () -> Files.readString(log).contains("commencing operation"));
        return started;
    }

    /** Kills it, so that connections are refused. */
    public void stop() {
        process.close();
        process.awaitEnd();
    }

    /** After {@link #stop}. */
    public void start() throws IOException {
        process = launch();
    }

    private void succeed(String line) {
        Ran ran = shell().run(line);
        assertThat(ran.exitCode()).as("%s", ran).isZero();
    }

    /** The principal that clients ask for if a node's address is 127.0.0.1. */
    public static String serviceOnLoopback() throws UnknownHostException {
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        return "kafka/" + loopback.getHostName().toLowerCase(Locale.ROOT);
    }

    /** Those of a node whose listener offers these SASL mechanisms, among them GSSAPI. */
    public Map<String, String> nodeSettings(String protocol, String mechanisms, Path keytab) {
        return Map.of(
                "listener.security.protocol.map",
                "CLIENT:" + protocol,
                "sasl.enabled.mechanisms",
                mechanisms,
                "sasl.kerberos.keytab",
                keytab.toString(),
                "java.security.krb5.conf",
                configuration().toString());
    }

    public Path configuration() {
        return directory.resolve("krb5.conf");
    }

    public Shell shell() {
        return Shell.in(directory)
                .with("KRB5_CONFIG", configuration().toString())
                .with("KRB5_KDC_PROFILE", directory.resolve("kdc.conf").toString())
                .with("KRB5CCNAME", "FILE:" + directory.resolve("tickets"));
    }

    public void administer(String inRealm, String command) {
        succeed("kadmin.local -r " + inRealm + " -p root " + command);
    }

    /** A name without a realm is in {@link #realm}. */
    public String qualified(String principal) {
        return principal.contains("@") ? principal : principal + "@" + realm;
    }

    /** Creates principals, and adds their keys to a keytab. */
    public void create(Path keytab, String... principals) {
        for (String principal : principals) {
            String name = qualified(principal);
            administer(name.substring(name.indexOf('@') + 1), "addprinc -randkey " + name);
            addNewKey(keytab, name);
        }
    }

    /** Gives a principal its next key version. */
    public void addNewKey(Path keytab, String principal) {
        String name = qualified(principal);
        administer(name.substring(name.indexOf('@') + 1), "ktadd -k " + keytab + " " + name);
    }

    /** A value of {@code sasl.jaas.config}. */
    public String jaas(Path keytab, String principal) {
        return "%s required useKeyTab=true storeKey=true keyTab=\"%s\" principal=\"%s\";"
                .formatted(MODULE, keytab, qualified(principal));
    }

    /** It also makes the JDK forget the configuration of an earlier KDC. */
    public Subject logIn(Path keytab, String principal) throws LoginException {
        Map<String, String> options =
                Map.of(
                        "useKeyTab", "true",
                        "keyTab", keytab.toString(),
                        "principal", qualified(principal),
                        "doNotPrompt", "true",
                        "refreshKrb5Config", "true");
        Configuration only =
                new Configuration() {
                    @Override
                    public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                        return new AppConfigurationEntry[] {
                            new AppConfigurationEntry(
                                    MODULE, LoginModuleControlFlag.REQUIRED, options)
                        };
                    }
                };
        Subject subject = new Subject();
        new LoginContext("test", subject, null, only).login();
        return subject;
    }

    /** {@code STOP} makes it hang, and {@code CONT} go on. */
    public void signal(String name) {
        succeed("kill -" + name + " " + process.pid());
    }

    @Override
    public void close() {
        process.close();
    }
}
