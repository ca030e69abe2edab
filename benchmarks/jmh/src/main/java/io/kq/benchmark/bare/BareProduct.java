package io.kq.benchmark.bare;

import io.kq.benchmark.compare.Administration;
import io.kq.benchmark.compare.Measurement;
import io.kq.benchmark.compare.Product;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The client's side. Each topic has six partitions, which the nodes lead in turn. */
public final class BareProduct implements Product {

    static final int PARTITIONS = 6;

    private final List<InetSocketAddress> nodes;

    private BareProduct(List<InetSocketAddress> nodes) {
        this.nodes = nodes;
    }

    /** Arguments: the nodes' ports, with commas; then those of {@link Measurement}. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<InetSocketAddress> nodes =
                Arrays.stream(args[0].split(",")).map(BareNode::local).toList();
        Measurement.run(new BareProduct(nodes), args);
    }

    @Override
    public Writer writer(Batching batching) {
        return new BareWriter(nodes, batching == Batching.PROMPT);
    }

    @Override
    public Reader reader(String topic, boolean fromStart) {
        if (!fromStart) {
            throw absent();
        }
        return new BareReader(nodes, topic.hashCode());
    }

    @Override
    public Reader member(String topic, String group) {
        throw absent();
    }

    @Override
    public Administration administration() {
        return new Topics(nodes);
    }

    static SocketChannel connect(InetSocketAddress node) {
        try {
            return prompt(SocketChannel.open(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A small message goes at once. */
    static SocketChannel prompt(SocketChannel channel) throws IOException {
        return channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    private static UnsupportedOperationException absent() {
        return new UnsupportedOperationException("the bare log does not have that");
    }

    /** Topics come to be with their first record. */
    private record Topics(List<InetSocketAddress> nodes) implements Administration {

        @Override
        public void create(
                List<String> topics, int partitions, int replicas, Map<String, String> configs) {
            topics.forEach(this::delete); // shows whether all nodes are there
        }

        @Override
        public void delete(String topic) {
            ByteBuffer head = ByteBuffer.allocateDirect(Frame.BYTES);
            for (InetSocketAddress node : nodes) {
                try (SocketChannel channel = SocketChannel.open(node)) {
                    for (int partition = 0; partition < PARTITIONS; partition++) {
                        new Frame(Frame.DELETE, topic.hashCode(), partition, 0, 0).writeTo(head);
                        Frame.send(channel, head, ByteBuffer.allocate(0));
                        if (!Frame.fill(channel, ByteBuffer.allocate(1))) {
                            throw new IOException(node + " does not answer");
                        }
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }

        @Override
        public int whole(List<String> topics) {
            return topics.size() * PARTITIONS;
        }

        @Override
        public void close() {}
    }
}
