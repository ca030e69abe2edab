package io.kq.broker.kafka.differential;

import io.kq.broker.kafka.testing.RawKafkaClient;
import io.kq.kafka.shaded.common.message.ApiMessageType;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Optional;

/** A connection with at most one request in progress. It reconnects if the broker closes it. */
final class Connection implements AutoCloseable {

    private final int port;
    private final String clientId;
    private Socket socket;
    private RawKafkaClient client;
    private ApiMessage request;
    private int version;
    private int correlationId;

    Connection(int port, String clientId) {
        this.port = port;
        this.clientId = clientId;
        open();
    }

    private void open() {
        try {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            client = new RawKafkaClient(socket).clientId(clientId);
            socket.setSoTimeout((int) Session.TIMEOUT.toMillis());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Exchange call(ApiMessage body, int bodyVersion) {
        send(body, bodyVersion);
        return receive();
    }

    void send(ApiMessage body, int bodyVersion) {
        request = body;
        version = bodyVersion;
        correlationId = client.send(body, bodyVersion);
    }

    boolean hasResponse() throws IOException {
        return socket.getInputStream().available() > 0;
    }

    Exchange receive() {
        Class<? extends ApiMessage> type =
                ApiMessageType.fromApiKey(request.apiKey()).newResponse().getClass();
        try {
            return new Exchange(
                    request, version, Optional.of(client.receive(correlationId, version, type)));
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof SocketTimeoutException) {
                throw e;
            }
            close();
            open();
            return new Exchange(request, version, Optional.empty());
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
