package io.kq.benchmark.scale.observe;

import io.kq.client.metadata.NodeAddress;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A Kafka Metadata request, version 12, for one topic. */
final class KafkaMetadata {

    private static final short API_KEY = 3;
    private static final short VERSION = 12;

    private KafkaMetadata() {}

    /** The size of the node's response frame. */
    static int responseBytes(NodeAddress node, String topic, int timeoutMillis) throws IOException {
        try (Socket socket = new Socket(node.host(), node.port())) {
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(request(topic));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] response = new byte[in.readInt()];
            in.readFully(response);
            return Integer.BYTES + response.length;
        }
    }

    private static byte[] request(String topic) {
        byte[] name = topic.getBytes(StandardCharsets.UTF_8);
        ByteBuffer frame = ByteBuffer.allocate(64 + name.length).position(Integer.BYTES);
        // The header: correlation id, no client id, no tagged fields.
        frame.putShort(API_KEY).putShort(VERSION).putInt(1).putShort((short) -1).put((byte) 0);
        // One topic without an id. Compact lengths are unsigned varints of the length plus one.
        frame.put((byte) 2).putLong(0).putLong(0);
        int length = name.length + 1;
        if (length >= 0x80) {
            frame.put((byte) (length | 0x80));
            length >>= 7;
        }
        frame.put((byte) length).put(name).put((byte) 0);
        // No automatic creation, no authorized operations, no tagged fields.
        frame.put(new byte[3]).putInt(0, frame.position() - Integer.BYTES);
        return Arrays.copyOf(frame.array(), frame.position());
    }
}
