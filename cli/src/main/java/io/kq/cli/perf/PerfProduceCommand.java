package io.kq.cli.perf;

import io.kq.cli.failure.ExitCode;
import io.kq.cli.produce.ProducerProperties;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.client.KqProducer;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;

/** {@code kq perf produce}: Kafka's {@code kafka-producer-perf-test}. */
@Command(
        customSynopsis = "kq perf produce --topic T --num-records N [OPTIONS]",
        description = {
            "",
            "Produce records at a given rate and report throughput and latency.",
            "(kafka-producer-perf-test)",
            "",
            "With --throughput, latency is measured from each record's scheduled send time,",
            "which avoids coordinated omission.",
            "",
            "Examples:",
            "  kq perf produce --topic t --num-records 1000000 --record-size 100",
            "  kq perf produce --topic t --num-records 100000 --record-size 1024 \\",
            "    --throughput 10000 --producer-props acks=all linger.ms=5 -o json"
        })
public final class PerfProduceCommand implements Callable<Integer> {

    private final Shell shell;

    @ArgGroup(validate = false, heading = "%nOptions:%n", order = 1)
    private SendOptions options = new SendOptions();

    @ArgGroup(validate = false, heading = "%nGlobal options:%n", order = 100)
    private GlobalOptions global = new GlobalOptions();

    public PerfProduceCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        ProduceLoad.Plan plan = options.plan("kq perf produce", 0);
        try (Session session =
                        Session.open(
                                shell,
                                global,
                                options.properties(),
                                OutputFormat.TABLE,
                                OutputFormat.JSON,
                                OutputFormat.JSONL);
                KqProducer producer = session.producer(ProducerProperties.config(session))) {
            SendOptions.prepare(session, producer, plan);
            ProduceLoad load = new ProduceLoad(session, producer, plan);
            ProduceReport report = load.run();
            session.terminal()
                    .println(session.format().isJson() ? report.json() : report.kafkaLine());
            report.requireAllAcknowledged();
        }
        return ExitCode.OK;
    }
}
