package io.kq.broker.kafka.training;

import io.kq.broker.config.HostPort;
import io.kq.kafka.shaded.common.message.RequestHeaderData;
import io.kq.kafka.shaded.common.message.ResponseHeaderData;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import io.kq.kafka.shaded.common.protocol.ByteBufferAccessor;
import io.kq.kafka.shaded.common.requests.RequestUtils;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;

/** A blocking plaintext connection that uses the latest version of each API, as new clients do. */
final class TrainingConnection implements AutoCloseable {

    private static final int READ_TIMEOUT_MILLIS = 30_000;
    private static final int BUFFER_BYTES = 64 << 10;

    private final Socket socket;
    private final DataInputStream input;
    private final DataOutputStream output;
    private int nextCorrelationId;

    TrainingConnection(HostPort node) throws IOException {
        socket = new Socket(node.host(), node.port());
        socket.setSoTimeout(READ_TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        output =
                new DataOutputStream(
                        new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
    }

    /** Sends a request, and fills {@code response}. No other request may be in flight. */
    <R extends ApiMessage> R call(ApiMessage request, R response) throws IOException {
        send(request);
        return receive(response);
    }

    void send(ApiMessage request) throws IOException {
        ApiKeys api = ApiKeys.forId(request.apiKey());
        short version = api.latestVersion(false);
        RequestHeaderData header =
                new RequestHeaderData()
                        .setRequestApiKey(api.id)
                        .setRequestApiVersion(version)
                        .setCorrelationId(nextCorrelationId++)
                        .setClientId("kq-training");
        ByteBuffer frame =
                RequestUtils.serialize(header, api.requestHeaderVersion(version), request, version);
        output.writeInt(frame.remaining());
        output.write(frame.array(), frame.arrayOffset() + frame.position(), frame.remaining());
        output.flush();
    }

    /** Fills {@code response} with that of the oldest request in flight. */
    <R extends ApiMessage> R receive(R response) throws IOException {
        byte[] frame = new byte[input.readInt()];
        input.readFully(frame);
        ApiKeys api = ApiKeys.forId(response.apiKey());
        short version = api.latestVersion(false);
        ByteBufferAccessor bytes = new ByteBufferAccessor(ByteBuffer.wrap(frame));
        new ResponseHeaderData().read(bytes, api.responseHeaderVersion(version));
        response.read(bytes, version);
        return response;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
