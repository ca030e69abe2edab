package io.kq.benchmark.compare.load;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.kq.benchmark.compare.client.Batching;
import io.kq.benchmark.compare.cluster.Cluster;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.zip.CRC32C;

/**
 * The least work of a replicated log, on threads of this process. A producer sends large batches to
 * three leaders in turn. Each replica checks a batch's CRC and writes it to a file, and a leader
 * acknowledges it after both followers. There is no protocol, index or recovery.
 */
public final class BareLog implements Closeable {

    private static final int VALUE_BYTES = 1 << 10;
    private static final int BATCH_BYTES = Batching.LARGE.bytesMax();
    private static final int BATCH_RECORDS = BATCH_BYTES / VALUE_BYTES;

    /** Per leader, as Kafka's producer has: five requests with the batches of two partitions. */
    private static final int IN_FLIGHT_MAX = 10;

    private record Connection(SocketChannel client, SocketChannel server) {}

    private final List<Closeable> sockets = new ArrayList<>();
    private final List<Workers.Task> tasks = new ArrayList<>();
    private final LongAdder acknowledged = new LongAdder();

    private BareLog() {}

    /** Runs for the length of the round, and returns the acknowledged records per second. */
    public static double rate(Round round)
            throws IOException, InterruptedException, ExecutionException {
        try (BareLog log = new BareLog()) {
            return log.measure(round).perSecond();
        }
    }

    private Usage measure(Round round)
            throws IOException, InterruptedException, ExecutionException {
        List<SocketChannel> leaders = new ArrayList<>();
        for (int node = 0; node < Cluster.NODES; node++) {
            leaders.add(addReplica(List.of(addReplica(List.of()), addReplica(List.of()))));
        }
        tasks.add((workers, index) -> produce(leaders, workers));
        return Workers.measure(
                round,
                tasks.size(),
                acknowledged::sum,
                (workers, index) -> {
                    workers.awaitOthers();
                    tasks.get(index).run(workers, index);
                });
    }

    /** Returns the connection to it. */
    private SocketChannel addReplica(List<SocketChannel> followers) throws IOException {
        Connection connection = connect();
        tasks.add((workers, index) -> append(connection.server(), followers));
        if (!followers.isEmpty()) {
            tasks.add((workers, index) -> acknowledge(connection.server(), followers));
        }
        return connection.client();
    }

    private Connection connect() throws IOException {
        try (ServerSocketChannel listener = ServerSocketChannel.open()) {
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            SocketChannel client = SocketChannel.open(listener.getLocalAddress());
            SocketChannel server = listener.accept();
            for (SocketChannel socket : List.of(client, server)) {
                sockets.add(socket.setOption(StandardSocketOptions.TCP_NODELAY, true));
            }
            return new Connection(client, server);
        }
    }

    private void produce(List<SocketChannel> leaders, Workers workers) throws IOException {
        Payloads payloads = Payloads.random(VALUE_BYTES);
        ByteBuffer batch = newBatch();
        ByteBuffer ack = ByteBuffer.allocateDirect(1);
        long number = 0;
        for (long sent = 0; workers.isRunning(); sent++) {
            for (SocketChannel leader : leaders) {
                if (sent >= IN_FLIGHT_MAX && read(leader, ack)) {
                    acknowledged.add(BATCH_RECORDS);
                }
                batch.clear();
                for (int i = 0; i < BATCH_RECORDS; i++) {
                    batch.put(payloads.value(number++));
                }
                write(leader, batch.putLong(crc(batch)));
            }
        }
        shutDown(leaders);
    }

    private static void append(SocketChannel source, List<SocketChannel> followers)
            throws IOException {
        ByteBuffer batch = newBatch();
        ByteBuffer ack = ByteBuffer.allocateDirect(1);
        try (FileChannel file =
                FileChannel.open(Files.createTempFile("kq-bare.", ""), WRITE, DELETE_ON_CLOSE)) {
            while (read(source, batch)) {
                Checks.equal("CRC", batch.getLong(BATCH_BYTES), crc(batch));
                write(file, batch.slice(0, BATCH_BYTES));
                for (SocketChannel follower : followers) {
                    write(follower, batch);
                }
                if (followers.isEmpty()) {
                    write(source, ack);
                }
            }
        }
        shutDown(followers.isEmpty() ? List.of(source) : followers);
    }

    private static void acknowledge(SocketChannel producer, List<SocketChannel> followers)
            throws IOException {
        ByteBuffer ack = ByteBuffer.allocateDirect(1);
        while (true) {
            for (SocketChannel follower : followers) {
                if (!read(follower, ack)) {
                    return;
                }
            }
            write(producer, ack);
        }
    }

    /** The values, followed by their CRC. */
    private static ByteBuffer newBatch() {
        return ByteBuffer.allocateDirect(BATCH_BYTES + Long.BYTES);
    }

    private static long crc(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.slice(0, BATCH_BYTES));
        return crc.getValue();
    }

    /** Fills the whole buffer; false at the end of the stream. */
    private static boolean read(SocketChannel socket, ByteBuffer buffer) throws IOException {
        buffer.clear();
        while (buffer.hasRemaining()) {
            if (socket.read(buffer) < 0) {
                return false;
            }
        }
        return true;
    }

    private static void write(WritableByteChannel target, ByteBuffer whole) throws IOException {
        whole.clear();
        while (whole.hasRemaining()) {
            target.write(whole);
        }
    }

    private static void shutDown(List<SocketChannel> outputs) throws IOException {
        for (SocketChannel output : outputs) {
            output.shutdownOutput();
        }
    }

    @Override
    public void close() throws IOException {
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}
