package io.kq.broker.kerberos;

import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.kerberos.KerberosKey;

/**
 * Says why the JDK rejected a token. What time or a new token can cure is TOKEN_EXPIRED, which
 * clients retry. Pure.
 */
final class TicketRejection {

    /** The JDK's exception with the error code (RFC 4120, 7.5.9) is not exported; its text is. */
    private static final Pattern CODE = Pattern.compile("[a-z] \\((\\d\\d)\\)");

    private TicketRejection() {}

    static RejectedException noTicket() {
        return permanent(
                "The token has no Kerberos ticket. A client may send NTLM if it has no ticket"
                        + " for this host.");
    }

    static RejectedException replay() {
        return retriable("The Kerberos token is a replay: each one works only once.");
    }

    static RejectedException unknownService(TicketLabel ticket) {
        return permanent(
                "The Kerberos ticket is for "
                        + TicketLabel.printable(ticket.service())
                        + ", but this listener has no key of that service, host and realm in"
                        + " its keytab.");
    }

    /**
     * Explains a failure.
     *
     * @param keys those with which the ticket was tried; at least one is of its service
     */
    static RejectedException of(Exception failure, TicketLabel label, List<KerberosKey> keys) {
        String reason = reason(failure);
        Matcher code = CODE.matcher(reason);
        return switch (code.find() ? code.group(1) : "") {
            case "32" -> retriable("The Kerberos ticket has expired by the node's clock.");
            case "33" ->
                    retriable(
                            "The Kerberos ticket is not valid yet: the node's clock is behind the"
                                    + " KDC's.");
            case "34" -> replay();
            case "37" ->
                    retriable(
                            "The clocks of the client and the node differ by more than clockskew in"
                                    + " krb5.conf allows, or the Kerberos token is that old.");
            default -> ofKeys(label, keys, reason);
        };
    }

    private static RejectedException ofKeys(
            TicketLabel ticket, List<KerberosKey> keys, String reason) {
        String start = "The Kerberos ticket is for " + ticket.service();
        List<Integer> versions =
                keys.stream()
                        .filter(key -> key.getPrincipal().getName().equals(ticket.service()))
                        .map(KerberosKey::getVersionNumber)
                        .distinct()
                        .sorted()
                        .toList();
        String mismatch =
                start
                        + " with key version "
                        + ticket.keyVersion()
                        + ", and the node's keytab has the versions "
                        + versions;
        if (ticket.keyVersion() > versions.get(versions.size() - 1)) {
            // In a rotation, the KDC has the new key before the node does.
            return retriable(mismatch + ": the keytab is out of date.");
        }
        return permanent(
                versions.contains(ticket.keyVersion())
                        ? mismatch + ", but it cannot be verified: " + reason + "."
                        : mismatch + ". Get a new ticket.");
    }

    private static String reason(Exception failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return TicketLabel.printable(String.valueOf(root.getMessage()));
    }

    static RejectedException permanent(String message) {
        return new RejectedException(ErrorCode.UNAUTHENTICATED, message);
    }

    private static RejectedException retriable(String message) {
        return new RejectedException(ErrorCode.TOKEN_EXPIRED, message);
    }
}
