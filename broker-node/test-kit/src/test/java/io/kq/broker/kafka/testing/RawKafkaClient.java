package io.kq.broker.kafka.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.kafka.shaded.common.message.ApiVersionsRequestData;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData;
import io.kq.kafka.shaded.common.message.ApiVersionsResponseData.ApiVersion;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.stream.IntStream;

/** One blocking connection that sends any API at any version, or any bytes. One thread. */
public final class RawKafkaClient implements AutoCloseable {

    private static final int READ_TIMEOUT_MILLIS = 60_000;

    private final Socket socket;
    private String clientId = "raw-client";
    private int nextCorrelationId;

    /** Takes ownership of a connected socket, which may be a TLS socket. */
    public RawKafkaClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(READ_TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
    }

    /** A plaintext connection to a port on loopback. */
    public static RawKafkaClient connect(int port) {
        try {
            return new RawKafkaClient(new Socket(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sets the client id of later requests. */
    public RawKafkaClient clientId(String id) {
        clientId = id;
        return this;
    }

    /** Sends a request and waits for its response. */
    public <R extends ApiMessage> R call(ApiMessage request, int version, Class<R> responseType) {
        return receive(send(request, version), version, responseType);
    }

    /** Sends a request without waiting, and returns its correlation id. */
    public int send(ApiMessage request, int version) {
        int correlationId = nextCorrelationId++;
        sendBytes(Frames.request(request, version, correlationId, clientId));
        return correlationId;
    }

    /** Waits for the next response, which must be the one for {@code correlationId}. */
    public <R extends ApiMessage> R receive(int correlationId, int version, Class<R> type) {
        Frames.Response<R> response = Frames.response(receiveFrame(), version, type);
        assertThat(response.correlationId()).as("correlation id").isEqualTo(correlationId);
        return response.body();
    }

    /** Sends bytes as they are. */
    public void sendBytes(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The next frame, without its prefix.
     *
     * @throws UncheckedIOException the node has closed the connection
     */
    public byte[] receiveFrame() {
        try {
            DataInputStream input = new DataInputStream(socket.getInputStream());
            byte[] frame = new byte[input.readInt()];
            input.readFully(frame);
            return frame;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits, and tells whether the node closes the connection without sending another byte. */
    public boolean isClosedByNode() {
        try {
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException stillOpen) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    /** The advertised versions of an API, without Produce v0 to v2, which are only advertised. */
    public List<Short> versions(ApiKeys api) {
        ApiVersion range =
                call(new ApiVersionsRequestData(), 0, ApiVersionsResponseData.class)
                        .apiKeys()
                        .find(api.id);
        assertThat(range).as(api + " is advertised").isNotNull();
        return IntStream.rangeClosed(
                        Math.max(range.minVersion(), api.oldestVersion()), range.maxVersion())
                .mapToObj(version -> (short) version)
                .toList();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
