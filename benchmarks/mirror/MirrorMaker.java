import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;

/**
 * MirrorMaker 2 without transactions and checkpoints, which would slow it down. It runs in a
 * standalone Connect worker, because its own launcher cannot pause it.
 */
record MirrorMaker(Child worker, int port, Cluster kq) implements Copier {

    private static final String WORKER =
            """
            bootstrap.servers=%s
            listeners=http://127.0.0.1:%d
            key.converter=org.apache.kafka.connect.converters.ByteArrayConverter
            value.converter=org.apache.kafka.connect.converters.ByteArrayConverter
            header.converter=org.apache.kafka.connect.converters.ByteArrayConverter
            offset.storage.file.filename=mirror-maker.offsets
            plugin.discovery=service_load
            producer.compression.type=zstd
            producer.batch.size=262144
            producer.send.buffer.bytes=-1
            """;

    private static final String CONNECTOR =
            """
            name=copy
            connector.class=org.apache.kafka.connect.mirror.MirrorSourceConnector
            source.cluster.alias=kafka
            source.cluster.bootstrap.servers=%s
            target.cluster.alias=kq
            target.cluster.bootstrap.servers=%s
            topics=%s
            tasks.max=%d
            source.consumer.receive.buffer.bytes=-1
            replication.factor=1
            emit.offset-syncs.enabled=false
            sync.topic.acls.enabled=false
            """;

    static MirrorMaker start(String source, Cluster kq, String topics) throws IOException {
        int port = Example.freePort();
        int tasks = Runtime.getRuntime().availableProcessors();
        Child worker =
                Child.java(
                        "mirror-maker",
                        MirrorBenchmark.KAFKA_JVM_OPTIONS,
                        "org.apache.kafka.connect.cli.ConnectStandalone",
                        Example.write("worker.properties", WORKER.formatted(kq.bootstrap(), port)),
                        Example.write(
                                "connector.properties",
                                CONNECTOR.formatted(source, kq.bootstrap(), topics, tasks)));
        return new MirrorMaker(worker, port, kq);
    }

    @Override
    public String copyOf(String topic) {
        return "kafka." + topic;
    }

    @Override
    public void pause() throws IOException {
        put("pause");
    }

    @Override
    public void resume() throws IOException {
        put("resume");
    }

    private void put(String action) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + port + "/connectors/copy/" + action);
        HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection();
        request.setRequestMethod("PUT");
        request.setRequestProperty("Accept", "application/json");
        request.getInputStream().close();
    }

    @Override
    public Duration cpuTime() {
        return kq.cpuTime().plus(worker.cpuTime());
    }
}
