package io.kq.broker.config;

import io.kq.runtime.io.SystemError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * A port that this node wants to open, and what a person is told if it cannot.
 *
 * @param key of the setting that names it
 */
public record Listener(String key, HostPort address) {

    private static final int PRIVILEGED_PORT_MAX = 1023;

    /**
     * To bind to.
     *
     * @throws StartRefusedException its name does not resolve
     */
    public InetSocketAddress socketAddress() {
        try {
            return new InetSocketAddress(InetAddress.getByName(address.host()), address.port());
        } catch (UnknownHostException e) {
            throw StartRefusedException.failed(
                    "ADDRESS_UNKNOWN",
                    key + "=" + address + ": the name " + address.host() + " does not resolve",
                    "give an address of this machine, or 0.0.0.0 for all");
        }
    }

    /**
     * Opens and closes it, for a listener whose real owner comes later, and says nothing that a
     * person would understand.
     *
     * @throws StartRefusedException it cannot be opened
     */
    public void requireFree() {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(socketAddress());
        } catch (IOException e) {
            throw refusal(e);
        }
    }

    /** Why it could not be opened. */
    public StartRefusedException refusal(IOException failure) {
        return known(failure)
                .orElseGet(() ->
                        StartRefusedException.failed(
                                "LISTENER_FAILED",
                                key + "=" + address + " cannot be opened: " + failure,
                                "see the cause"));
    }

    /** The same; empty if the failure has nothing to do with a port. */
    public Optional<StartRefusedException> known(IOException failure) {
        if (SystemError.ADDRESS_IN_USE.messageIn(failure).isPresent()) {
            return refusal(
                    "ADDRESS_IN_USE",
                    "port "
                            + address.port()
                            + " on "
                            + address.host()
                            + " is taken by another process",
                    "stop it, or set " + key + " to another port");
        }
        if (!isBindFailure(failure)) {
            return Optional.empty();
        }
        if (!canBindAnyPort()) {
            return refusal(
                    "ADDRESS_UNKNOWN",
                    address.host() + " is not an address of this machine",
                    "set " + key + " to a local address, or to 0.0.0.0");
        }
        return address.port() > PRIVILEGED_PORT_MAX
                ? Optional.empty()
                : refusal(
                        "PERMISSION_DENIED",
                        "this user is not permitted to listen on port " + address.port(),
                        "set " + key + " to a port above " + PRIVILEGED_PORT_MAX);
    }

    /** Netty's epoll transport has no type for it, but names the system call. */
    private static boolean isBindFailure(IOException failure) {
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (t instanceof SocketException
                    || String.valueOf(t.getMessage()).startsWith("bind(")) {
                return true;
            }
        }
        return false;
    }

    /** Tells a wrong host from a wrong port without reading the system's translated message. */
    private boolean canBindAnyPort() {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(address.host(), 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static Optional<StartRefusedException> refusal(
            String reason, String what, String next) {
        return Optional.of(StartRefusedException.failed(reason, what, next));
    }
}
