package io.kq.client.rpc.login;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.kerberos.KerberosLogin;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.kerberos.KerberosTicket;

/** Names the likely cause of the JDK's Kerberos errors. Only an unreachable KDC is retriable. */
final class KerberosFailure {

    /** The JDK's exception with the error code (RFC 4120, 7.5.9) is not exported; its text is. */
    private static final Pattern CODE = Pattern.compile("[a-z] \\((\\d\\d?)\\)");

    private static final String KDC_UNAVAILABLE = "29";

    private KerberosFailure() {}

    static RejectedException ofLogin(KerberosLogin login, Exception failure) {
        String start =
                "The Kerberos login"
                        + login.principal().map(principal -> " of " + principal).orElse("")
                        + " failed: ";
        // Without credentials, the JDK complains that it may not prompt for them.
        return String.valueOf(failure.getMessage()).startsWith("Unable to obtain")
                ? permanent(start + lacks(login) + ".")
                : explained(start, failure);
    }

    private static String lacks(KerberosLogin login) {
        List<String> lacks = new ArrayList<>();
        if (login.usesTicketCache()) {
            lacks.add(
                    "the ticket cache"
                            + login.ticketCache().map(file -> " " + file).orElse("")
                            + " is not a file with a valid ticket. Run kinit");
        }
        login.keytab()
                .map(file ->
                        "the keytab "
                                + file
                                + (Files.isReadable(file)
                                        ? " has no key of this principal and realm"
                                        : " is missing or unreadable"))
                .ifPresent(lacks::add);
        return String.join("; ", lacks);
    }

    static RejectedException ofTicket(String service, Exception failure) {
        return explained("There is no Kerberos ticket for " + service + ": ", failure);
    }

    static RejectedException ofEnding(KerberosTicket ticket) {
        return permanent(
                "The Kerberos ticket of "
                        + ticket.getClient()
                        + " cannot be renewed beyond "
                        + ticket.getEndTime().toInstant()
                        + ". Run kinit, or use a keytab.");
    }

    static RejectedException ofOtherPrincipal(KerberosTicket own, KerberosTicket found) {
        return permanent(
                "The Kerberos ticket cache now belongs to "
                        + found.getClient()
                        + ", but this client is "
                        + own.getClient()
                        + ".");
    }

    private static RejectedException explained(String start, Exception failure) {
        Throwable root = failure;
        StringBuilder texts = new StringBuilder(String.valueOf(failure.getMessage()));
        while (root.getCause() != null) {
            root = root.getCause();
            texts.append(' ').append(root.getMessage());
        }
        Matcher code = CODE.matcher(texts);
        String number = code.find() ? code.group(1) : "";
        String advice = advice(number);
        if (!advice.isEmpty()) {
            return permanent(start + advice + ".");
        }
        if (root instanceof IOException || number.equals(KDC_UNAVAILABLE)) {
            return new RejectedException(
                    ErrorCode.UNREACHABLE, start + "the KDC cannot be reached (" + root + ").");
        }
        String text = String.valueOf(root.getMessage());
        if (text.contains("Checksum failed")) {
            return permanent(start + advice("24") + ".");
        }
        return permanent(
                start
                        + text
                        + ". Check the realm and its KDC in "
                        + System.getProperty("java.security.krb5.conf", "/etc/krb5.conf")
                        + ".");
    }

    private static String advice(String code) {
        return switch (code) {
            case "6" -> "the KDC of the realm does not know the principal";
            case "7" ->
                    "the KDC does not know this service. Check sasl.kerberos.service.name, the"
                            + " node's host name, and its realm under [domain_realm] in krb5.conf";
            case "18" -> "the principal is disabled or locked";
            case "24", "31" -> "the keytab's key is not the principal's current one";
            case "32" -> "the ticket has expired. Run kinit";
            case "33", "37" -> "the clocks of this machine and the KDC differ too much";
            default -> "";
        };
    }

    private static RejectedException permanent(String message) {
        return new RejectedException(ErrorCode.UNAUTHENTICATED, message);
    }
}
