package io.kq.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.security.auth.Subject;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** A Kafka connection on which a test takes each step of SASL/GSSAPI itself. */
final class GssapiConnection implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 60_000;

    private final Socket socket;

    /** The JDK's client for one exchange, with the token that carries its ticket. */
    @SuppressWarnings("ArrayRecordComponent")
    record Exchange(SaslClient client, byte[] ticket) {

        static Exchange of(Subject subject, String service, @Nullable String authorizationId) {
            Callable<Exchange> start =
                    () -> {
                        SaslClient client =
                                Sasl.createSaslClient(
                                        new String[] {"GSSAPI"},
                                        authorizationId,
                                        service,
                                        "localhost",
                                        Map.of(),
                                        null);
                        return new Exchange(client, client.evaluateChallenge(new byte[0]));
                    };
            return Subject.callAs(subject, start);
        }
    }

    GssapiConnection(int port, int handshakeVersion) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        SaslHandshakeRequestData gssapi = new SaslHandshakeRequestData().setMechanism("GSSAPI");
        assertThat(
                        call(new SaslHandshakeRequest(gssapi, (short) handshakeVersion))
                                .orElseThrow()
                                .errorCounts())
                .containsOnlyKeys(Errors.NONE);
    }

    /** Returns the last response; empty if the broker closed the connection without one. */
    Optional<SaslAuthenticateResponseData> logIn(Exchange exchange) throws IOException {
        byte[] token = exchange.ticket();
        while (true) {
            Optional<SaslAuthenticateResponseData> response = authenticate(token);
            if (response.isEmpty()
                    || response.get().errorCode() != 0
                    || exchange.client().isComplete()) {
                return response;
            }
            token = exchange.client().evaluateChallenge(response.get().authBytes());
        }
    }

    /** Sends one message of the exchange. */
    Optional<SaslAuthenticateResponseData> authenticate(byte[] token) throws IOException {
        SaslAuthenticateRequestData request = new SaslAuthenticateRequestData().setAuthBytes(token);
        return call(new SaslAuthenticateRequest(request, (short) 1))
                .map(one -> (SaslAuthenticateResponseData) one.data());
    }

    /** Logs in after SaslHandshake v0, and sends a request in one write with the last token. */
    Optional<List<String>> topicsAfterBareTokens(Exchange exchange) throws IOException {
        socket.getOutputStream().write(framed(exchange.ticket()));
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.writeBytes(framed(exchange.client().evaluateChallenge(receive().orElseThrow())));
        assertThat(exchange.client().isComplete()).isTrue();
        both.writeBytes(encoded(allTopics()));
        socket.getOutputStream().write(both.toByteArray());
        return response(allTopics()).map(GssapiConnection::names);
    }

    /** Those that the client may describe; empty if the broker closed the connection. */
    Optional<List<String>> topics() throws IOException {
        return call(allTopics()).map(GssapiConnection::names);
    }

    private static AbstractRequest allTopics() {
        return MetadataRequest.Builder.allTopics().build((short) 9);
    }

    private static List<String> names(AbstractResponse metadata) {
        return ((MetadataResponse) metadata)
                .topicMetadata().stream().map(one -> one.topic()).toList();
    }

    /** Empty if the broker closed the connection. */
    Optional<AbstractResponse> call(AbstractRequest request) throws IOException {
        socket.getOutputStream().write(encoded(request));
        return response(request);
    }

    private Optional<AbstractResponse> response(AbstractRequest request) throws IOException {
        return receive()
                .map(bytes ->
                        AbstractResponse.parseResponse(ByteBuffer.wrap(bytes), header(request)));
    }

    private static RequestHeader header(AbstractRequest request) {
        return new RequestHeader(request.apiKey(), request.version(), "gssapi", 1);
    }

    private static byte[] encoded(AbstractRequest request) {
        return framed(Utils.toArray(request.serializeWithHeader(header(request))));
    }

    private static byte[] framed(byte[] bytes) {
        return ByteBuffer.allocate(Integer.BYTES + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private Optional<byte[]> receive() throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        try {
            return Optional.of(in.readNBytes(in.readInt()));
        } catch (EOFException | SocketException closed) {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
