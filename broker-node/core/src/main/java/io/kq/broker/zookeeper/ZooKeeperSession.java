package io.kq.broker.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;

/**
 * Four requests of ZooKeeper's protocol, without TLS or a login. They do not justify shipping
 * ZooKeeper, whose client comes only with its server.
 */
final class ZooKeeperSession implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 6_000;
    private static final int FRAME_BYTES_MAX = 1 << 20;
    private static final int PASSWORD_BYTES = 16;
    private static final int ALL_PERMISSIONS = 31;

    private static final int CREATE = 1;
    private static final int GET_DATA = 4;
    private static final int SET_DATA = 5;
    private static final int GET_CHILDREN = 8;

    private static final int OK = 0;
    private static final int NO_NODE = -101;
    private static final int NODE_EXISTS = -110;

    enum Lifetime {
        PERSISTENT,
        EPHEMERAL
    }

    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final ByteArrayOutputStream frame = new ByteArrayOutputStream();
    private final DataOutputStream request = new DataOutputStream(frame);
    private int requestId;

    void connect(InetSocketAddress server) throws IOException {
        socket.connect(server, TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        request.writeInt(0); // protocol version
        request.writeLong(0); // last transaction seen
        request.writeInt(TIMEOUT_MILLIS);
        request.writeLong(0); // a new session
        request.writeInt(PASSWORD_BYTES);
        request.write(new byte[PASSWORD_BYTES]);
        request.writeBoolean(false); // not read-only
        var _ = exchange();
    }

    boolean isConnected() {
        return socket.isConnected();
    }

    /** Zero if the znode does not exist. */
    int childCount(String path) throws IOException {
        begin(GET_CHILDREN, path);
        request.writeBoolean(false); // no watch
        DataInputStream children = call(NO_NODE);
        return children.available() == 0 ? 0 : children.readInt();
    }

    /** Empty if the znode does not exist. */
    String read(String path) throws IOException {
        begin(GET_DATA, path);
        request.writeBoolean(false); // no watch
        DataInputStream data = call(NO_NODE);
        return data.available() == 0 ? "" : new String(sized(data), UTF_8);
    }

    /** Gives a persistent znode this value. */
    void put(String path, String value) throws IOException {
        if (!createIfAbsent(path, value, Lifetime.PERSISTENT).equals(value)) {
            begin(SET_DATA, path);
            write(value);
            request.writeInt(-1); // any version
            var _ = call(OK);
        }
    }

    /** Creates a znode unless it exists, and returns what it then holds. */
    String createIfAbsent(String path, String value, Lifetime lifetime) throws IOException {
        // ZooKeeper writes even a failed creation to its log.
        String present = read(path);
        if (!present.isEmpty()) {
            return present;
        }
        begin(CREATE, path);
        write(value);
        request.writeInt(1); // one ACL
        request.writeInt(ALL_PERMISSIONS);
        write("world");
        write("anyone");
        request.writeInt(lifetime == Lifetime.EPHEMERAL ? 1 : 0);
        var _ = call(NODE_EXISTS);
        return read(path);
    }

    private void begin(int type, String path) throws IOException {
        request.writeInt(++requestId);
        request.writeInt(type);
        write(path);
    }

    private void write(String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        request.writeInt(bytes.length);
        request.write(bytes);
    }

    /** The body of the response, which is empty after an error. */
    private DataInputStream call(int toleratedError) throws IOException {
        DataInputStream response = exchange();
        response.skipNBytes(Integer.BYTES + Long.BYTES); // request id and transaction
        int error = response.readInt();
        if (error != OK && error != toleratedError) {
            throw new IOException("it responded with error code " + error);
        }
        return response;
    }

    private DataInputStream exchange() throws IOException {
        socket.getOutputStream()
                .write(
                        ByteBuffer.allocate(Integer.BYTES + frame.size())
                                .putInt(frame.size())
                                .put(frame.toByteArray())
                                .array());
        frame.reset();
        return new DataInputStream(
                new ByteArrayInputStream(sized(new DataInputStream(socket.getInputStream()))));
    }

    private static byte[] sized(DataInputStream in) throws IOException {
        int size = in.readInt();
        if (size < 0 || size > FRAME_BYTES_MAX) {
            throw new IOException("its response is malformed");
        }
        byte[] bytes = new byte[size];
        in.readFully(bytes);
        return bytes;
    }

    /** The session is left to expire, with its ephemeral znode. */
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // Nothing is left to send.
        }
    }
}
