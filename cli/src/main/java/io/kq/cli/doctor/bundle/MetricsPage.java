package io.kq.cli.doctor.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.client.metadata.NodeAddress;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.protocol.rpc.tls.TlsFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;

/**
 * {@code /metrics} of a node, by its admin port. Blocks.
 *
 * @param node its client port
 * @param listener its {@code admin.listener}
 * @param encrypted whether the node has a certificate: then that port speaks HTTPS off loopback
 * @param tls what this command trusts
 */
record MetricsPage(
        int nodeId, NodeAddress node, String listener, boolean encrypted, Optional<TlsFiles> tls) {

    private static final int BYTES_MAX = 16 << 20;
    private static final int CONNECT_MILLIS = 3_000;
    private static final int READ_MILLIS = 15_000;

    /** Only one of several nodes on a machine can have the usual port. */
    private static final Pattern OWNER = Pattern.compile("(?m)^kq_build_info\\{.*?node=\"(\\d+)\"");

    Piece read() throws IOException {
        NodeAddress port = NodeAddress.parse(listener);
        InetAddress address = InetAddress.getByName(port.host());
        if (address.isLoopbackAddress() && !ThisMachine.has(node.host())) {
            return Piece.missing(
                    "admin.listener="
                            + listener
                            + " is reachable only on the host of node "
                            + nodeId
                            + ": run this command there too");
        }
        String host = address.isAnyLocalAddress() ? node.host() : port.host();
        String text = get(host, port.port(), encrypted && !address.isLoopbackAddress());
        Matcher owner = OWNER.matcher(text);
        return owner.find() && !owner.group(1).equals(Integer.toString(nodeId))
                ? Piece.missing(
                        "the port of admin.listener="
                                + listener
                                + " belongs to node "
                                + owner.group(1))
                : Piece.whole(text);
    }

    private String get(String host, int port, boolean https) throws IOException {
        HttpURLConnection connection;
        try {
            URI page =
                    new URI(
                            https ? "https" : "http",
                            new NodeAddress(host, port).toString(),
                            "/metrics",
                            null,
                            null);
            connection = (HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY);
            if (tls.isPresent() && connection instanceof HttpsURLConnection secured) {
                secured.setSSLSocketFactory(
                        TlsCredentials.ofClient(tls.get()).toHttp().getSocketFactory());
            }
        } catch (URISyntaxException | GeneralSecurityException e) {
            throw new IOException(e.getMessage(), e);
        }
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(READ_MILLIS);
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException("HTTP status " + connection.getResponseCode());
        }
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readNBytes(BYTES_MAX), UTF_8);
        }
    }
}
