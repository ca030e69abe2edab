package io.kq.benchmark.compare.cluster;

import io.kq.benchmark.compare.cluster.Ports.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Kafka in KRaft mode. Every node is broker and controller.
 *
 * @param libraries the directory with Kafka's jars
 * @param moreSettings each as {@code name=value}
 */
public record KafkaProduct(Path libraries, int nodeCount, List<String> moreSettings)
        implements Product {

    /** Those of kafka-run-class.sh. */
    private static final List<String> JVM_OPTIONS =
            List.of(
                    "-XX:+UseG1GC",
                    "-XX:MaxGCPauseMillis=20",
                    "-XX:InitiatingHeapOccupancyPercent=35",
                    "-XX:+ExplicitGCInvokesConcurrent",
                    "-XX:MaxInlineLevel=15",
                    "-Djava.awt.headless=true");

    private static final String SETTINGS =
            """
            process.roles=broker,controller
            controller.listener.names=CONTROLLER
            inter.broker.listener.name=NODE
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL,NODE:PLAINTEXT,CONTROLLER:PLAINTEXT
            ssl.keystore.type=PEM
            # As in kq: the kernel sizes socket buffers, and TLS has only version 1.3.
            socket.send.buffer.bytes=-1
            socket.receive.buffer.bytes=-1
            replica.socket.receive.buffer.bytes=-1
            ssl.enabled.protocols=TLSv1.3
            # By default, a throttled move sends the bytes of ten seconds at once and then pauses.
            replication.quota.window.num=2
            # These only shorten the waits between rounds.
            log.initial.task.delay.ms=1000
            log.segment.delete.delay.ms=100
            group.initial.rebalance.delay.ms=0
            group.share.min.heartbeat.interval.ms=500
            group.share.heartbeat.interval.ms=500
            """;

    private static final String LOGGING =
            """
            rootLogger.level=INFO
            rootLogger.appenderRef.out.ref=out
            appender.out.type=Console
            appender.out.name=out
            appender.out.layout.type=PatternLayout
            appender.out.layout.pattern=[%d] %p %m (%c)%n
            """;

    @Override
    public ProcessBuilder configure(int node, Path directory, Ports ports, Path keyStore)
            throws IOException, InterruptedException {
        int replicas = Math.min(nodeCount, Cluster.NODES);
        int majority = replicas / 2 + 1;
        List<String> settings =
                List.of(
                        "node.id=" + node,
                        "log.dirs=" + directory.resolve("data"),
                        "controller.quorum.voters=" + ports.voters(Use.QUORUM),
                        "listeners=PLAINTEXT://"
                                + ports.address(node, Use.PLAINTEXT)
                                + ",SSL://"
                                + ports.address(node, Use.TLS)
                                + ",NODE://"
                                + ports.address(node, Use.NODE)
                                + ",CONTROLLER://"
                                + ports.address(node, Use.QUORUM),
                        "ssl.keystore.location=" + keyStore,
                        "min.insync.replicas=" + majority,
                        "offsets.topic.replication.factor=" + replicas,
                        SETTINGS,
                        String.join("\n", moreSettings));
        String file = Files.write(directory.resolve("server.properties"), settings).toString();
        Path logging = Files.writeString(directory.resolve("log4j2.properties"), LOGGING);

        ProcessBuilder format = java(List.of("-XX:TieredStopAtLevel=1"), "kafka.tools.StorageTool");
        format.command().addAll(List.of("format", "-t", "kqBesideKafkaBench0001", "-c", file));
        Commands.run(format);

        ProcessBuilder server = java(JVM_OPTIONS, "kafka.Kafka");
        server.command().add(1, "-Dlog4j2.configurationFile=" + logging);
        server.command().add(file);
        return server;
    }

    private ProcessBuilder java(List<String> options, String mainClass) {
        ProcessBuilder command = new ProcessBuilder(Commands.jdkTool("java"));
        command.command().addAll(HEAP_OPTIONS);
        command.command().addAll(options);
        command.command().addAll(List.of("-cp", libraries + "/*", mainClass));
        return command;
    }
}
