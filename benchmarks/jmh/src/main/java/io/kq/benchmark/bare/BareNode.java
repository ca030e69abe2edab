package io.kq.benchmark.bare;

import io.kq.log.disk.BlocksAhead;
import io.kq.log.disk.Preallocation;
import io.kq.log.io.LogFiles;
import io.kq.runtime.Clock;
import io.kq.runtime.EventLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32C;

/** A node: one thread for each connection, one file for each partition. */
public final class BareNode {

    private static final int BODY_BYTES_MAX = 1 << 20;

    private final Path directory;
    private final List<InetSocketAddress> others;
    private final Map<String, Partition> files = new ConcurrentHashMap<>();

    /** Its files get their blocks as kq's do. */
    private final Preallocation preallocation;

    private record Partition(Path path, FileChannel file, Lock lock, BlocksAhead blocks) {
        void append(ByteBuffer batch) throws IOException {
            lock.lock();
            try {
                blocks.beforeAppend(
                        path, file.position(), batch.remaining(), Long.MAX_VALUE, false);
                while (batch.hasRemaining()) {
                    int unused = file.write(batch);
                }
            } finally {
                lock.unlock();
            }
        }

        void close() throws IOException {
            lock.lock();
            try {
                blocks.end();
                file.close();
            } finally {
                lock.unlock();
            }
        }
    }

    private BareNode(Path directory, List<InetSocketAddress> others) {
        this.directory = directory;
        this.others = others;
        this.preallocation =
                new Preallocation(
                        () -> LogFiles.onDisk().blockAllocator(directory),
                        bytes -> true,
                        EventLoop.start(
                                "bare-background",
                                (where, cause) -> System.err.println(where + ": " + cause)),
                        Clock.system());
    }

    /** Arguments: its port, its directory, the ports of the other nodes; all on loopback. */
    public static void main(String[] args) throws IOException {
        BareNode node =
                new BareNode(
                        Files.createDirectories(Path.of(args[1])),
                        Arrays.stream(args, 2, args.length).map(BareNode::local).toList());
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(local(args[0]))) {
            while (true) {
                SocketChannel client = BareProduct.prompt(server.accept());
                new Thread(() -> node.serve(client), "bare-io").start();
            }
        }
    }

    static InetSocketAddress local(String port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    }

    private void serve(SocketChannel client) {
        ByteBuffer head = ByteBuffer.allocateDirect(Frame.BYTES);
        ByteBuffer body = ByteBuffer.allocateDirect(BODY_BYTES_MAX);
        try (client;
                Copies copies = new Copies(client)) {
            while (Frame.fill(client, head.clear())) {
                Frame frame = Frame.readFrom(head);
                switch (frame.kind()) {
                    case Frame.WRITE, Frame.COPY -> {
                        if (!Frame.fill(client, body.clear().limit(frame.bodyBytes()))) {
                            return;
                        }
                        append(frame, body);
                        copies.take(frame, body, frame.kind() == Frame.COPY ? List.of() : others);
                    }
                    case Frame.READ -> read(frame, body, client);
                    case Frame.DELETE -> {
                        delete(frame);
                        copies.take(frame, body.clear().limit(0), List.of());
                    }
                    default -> throw new IOException("no frame begins with " + frame.kind());
                }
            }
        } catch (IOException e) {
            System.err.println("a connection ends: " + e);
        }
    }

    /** A batch is its length, its checksum, and what that is of. */
    private void append(Frame frame, ByteBuffer batch) throws IOException {
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(2 * Integer.BYTES));
        if ((int) crc.getValue() != batch.getInt(Integer.BYTES)) {
            throw new IOException("a batch is damaged");
        }
        partition(frame).append(batch.duplicate());
    }

    private void read(Frame frame, ByteBuffer buffer, SocketChannel client) throws IOException {
        buffer.clear().limit(Math.min(frame.bodyBytes(), buffer.capacity()));
        int unused = partition(frame).file().read(buffer, frame.position());
        buffer.flip();
        ByteBuffer length = ByteBuffer.allocate(Integer.BYTES).putInt(0, buffer.remaining());
        Frame.send(client, length, buffer);
    }

    private Partition partition(Frame frame) {
        return files.computeIfAbsent(name(frame), this::open);
    }

    private Partition open(String name) {
        Path path = directory.resolve(name);
        Lock lock = new ReentrantLock();
        try {
            FileChannel file =
                    FileChannel.open(
                            path,
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE);
            return new Partition(path, file, lock, preallocation.forLog(lock));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void delete(Frame frame) throws IOException {
        Partition file = files.remove(name(frame));
        if (file != null) {
            file.close();
            Files.delete(directory.resolve(name(frame)));
        }
    }

    private static String name(Frame frame) {
        return frame.topic() + "-" + frame.partition() + ".log";
    }
}
