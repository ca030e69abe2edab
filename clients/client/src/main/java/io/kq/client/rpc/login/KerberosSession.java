package io.kq.client.rpc.login;

import io.kq.protocol.RejectedException;
import io.kq.protocol.kerberos.KerberosLogin;
import io.kq.protocol.kerberos.KerberosTokens;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.RefreshFailedException;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;

/** One ticket-granting ticket, and the service tickets that were got with it. Any thread. */
final class KerberosSession {

    private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule";

    /** The default of Kafka's {@code sasl.kerberos.ticket.renew.window.factor}. */
    private static final double RENEWAL_SHARE = 0.8;

    private final KerberosLogin login;
    private final Subject subject;
    private final KerberosTicket granting;

    /** The nodes' principals by host, once the subject has a ticket for them. */
    private final Map<String, GSSName> services = new ConcurrentHashMap<>();

    private KerberosSession(KerberosLogin login, Subject subject) {
        this.login = login;
        this.subject = subject;
        this.granting = copy(subject.getPrivateCredentials(KerberosTicket.class).iterator().next());
    }

    /**
     * Reads the ticket cache, or asks the KDC. Blocks.
     *
     * @throws RejectedException with the cause
     */
    static KerberosSession open(KerberosLogin login) {
        AppConfigurationEntry module =
                new AppConfigurationEntry(MODULE, LoginModuleControlFlag.REQUIRED, options(login));
        Configuration only =
                new Configuration() {
                    @Override
                    public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                        return new AppConfigurationEntry[] {module};
                    }
                };
        Subject subject = new Subject();
        try {
            new LoginContext("kq", subject, null, only).login();
        } catch (LoginException failed) {
            throw KerberosFailure.ofLogin(login, failed);
        }
        return new KerberosSession(login, subject);
    }

    private static Map<String, String> options(KerberosLogin login) {
        Map<String, String> options = new HashMap<>();
        options.put("doNotPrompt", "true");
        login.principal().ifPresent(principal -> options.put("principal", principal));
        if (login.keytab().isPresent()) {
            options.put("useKeyTab", "true");
            options.put("keyTab", login.keytab().get().toString());
        }
        if (login.usesTicketCache()) {
            options.put("useTicketCache", "true");
            login.ticketCache().ifPresent(file -> options.put("ticketCache", file.toString()));
        }
        return options;
    }

    /**
     * A session that lasts longer, if a new login or a renewal of the ticket gives one. Blocks.
     *
     * @throws RejectedException neither does
     */
    KerberosSession successor() {
        RejectedException failure;
        try {
            KerberosSession next = open(login);
            if (!next.granting.getClient().equals(granting.getClient())) {
                // Somebody ran kinit for another principal; this client must not become that one.
                failure = KerberosFailure.ofOtherPrincipal(granting, next.granting);
            } else if (next.endsAtMillis() > endsAtMillis()) {
                return next;
            } else {
                failure = KerberosFailure.ofEnding(granting);
            }
        } catch (RejectedException failed) {
            failure = failed;
        }
        KerberosTicket renewed = copy(granting);
        try {
            renewed.refresh();
        } catch (RefreshFailedException notRenewable) {
            throw failure;
        }
        if (renewed.getEndTime().toInstant().toEpochMilli() <= endsAtMillis()) {
            throw failure;
        }
        return new KerberosSession(
                login, new Subject(false, subject.getPrincipals(), Set.of(), Set.of(renewed)));
    }

    /** The JDK renews a ticket in place, and destroys a subject's when it has expired. */
    private static KerberosTicket copy(KerberosTicket ticket) {
        return new KerberosTicket(
                ticket.getEncoded(),
                ticket.getClient(),
                ticket.getServer(),
                ticket.getSessionKey().getEncoded(),
                ticket.getSessionKeyType(),
                ticket.getFlags(),
                ticket.getAuthTime(),
                ticket.getStartTime(),
                ticket.getEndTime(),
                ticket.getRenewTill(),
                ticket.getClientAddresses());
    }

    private long endsAtMillis() {
        return granting.getEndTime().toInstant().toEpochMilli();
    }

    long renewAtMillis() {
        long startMillis = granting.getStartTime().toInstant().toEpochMilli();
        return startMillis + (long) ((endsAtMillis() - startMillis) * RENEWAL_SHARE);
    }

    boolean hasEnded(long nowMillis) {
        return endsAtMillis() <= nowMillis;
    }

    /** Whether {@link #token} is likely to need neither the KDC nor DNS. */
    boolean hasTicketFor(String host) {
        return services.containsKey(host);
    }

    /**
     * A token for one call to a node. Blocks.
     *
     * @throws RejectedException with the cause
     */
    byte[] token(String host) {
        PrivilegedExceptionAction<byte[]> action = () -> tokenWithSubject(host);
        try {
            return Subject.doAs(subject, action);
        } catch (PrivilegedActionException failed) {
            services.remove(host);
            throw KerberosFailure.ofTicket(login.serviceName() + "/" + host, failed);
        }
    }

    private byte[] tokenWithSubject(String host) throws GSSException, UnknownHostException {
        GSSManager manager = GSSManager.getInstance();
        GSSName service = services.get(host);
        if (service == null) {
            // As in Kafka's client, an address is replaced by its name.
            String name = login.serviceName() + "@" + InetAddress.getByName(host).getHostName();
            service =
                    manager.createName(name, GSSName.NT_HOSTBASED_SERVICE, KerberosTokens.KERBEROS);
        }
        GSSContext context =
                manager.createContext(
                        service, KerberosTokens.KERBEROS, null, GSSContext.DEFAULT_LIFETIME);
        context.requestMutualAuth(false);
        context.setChannelBinding(KerberosTokens.grpcBinding());
        byte[] token = context.initSecContext(new byte[0], 0, 0);
        services.put(host, service);
        return token;
    }
}
