package io.kq.cli.balance;

import io.kq.cli.partitions.BrokerIds;
import io.kq.cli.partitions.PartitionLookup;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Quantity;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.TextTable;
import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceStatus;
import io.kq.protocol.balance.BalanceStatus.BrokerLoad;
import io.kq.protocol.balance.BalanceStatus.Load;
import io.kq.protocol.balance.BalanceStatus.Move;
import io.kq.protocol.balance.BalanceStatus.Progress;
import io.kq.protocol.balance.BalanceStatus.State;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Prints the balancer's status as text or JSON. */
record BalancePrinter(Session session) {

    void plan(BalanceStatus status, int limit) {
        if (session.format().isJson()) {
            JsonText json = beginJson(status);
            json.name("moves").array(status.moves(), move -> write(json, move));
            json.name("brokers").array(status.brokers(), broker -> write(json, broker));
            json.name("notes").array(status.notes(), json::value);
            println(json.endObject().toString());
            return;
        }
        println(
                status.summary()
                        + " Automatic balancing is "
                        + (status.automatic() ? "on." : "off."));
        status.notes().forEach(this::println);
        printBrokers(status.brokers(), limit);
        Progress progress = status.progress();
        if (!status.moves().isEmpty()) {
            printMoves(status.moves());
            println("");
            println(
                    (progress.truncated() ? "At least " : "")
                            + moves(progress.remainingMoves())
                            + " to make, "
                            + Quantity.bytes(progress.remainingBytes())
                            + " to copy"
                            + (status.moves().size() == limit && progress.remainingMoves() > limit
                                    ? "; the first " + limit + " are shown (--limit)."
                                    : "."));
        }
        if (progress.running()) {
            println("Done so far: " + completed(progress) + ".");
        }
        if (status.state() == State.PAUSED) {
            session.notice("  next: kq cluster balance --resume");
        } else if (!progress.running() && !status.moves().isEmpty()) {
            session.notice("  next: kq cluster balance --run");
        }
    }

    void finished(BalanceStatus status) {
        if (session.format().isJson()) {
            JsonText json = beginJson(status);
            println(json.name("notes").array(status.notes(), json::value).endObject().toString());
            return;
        }
        println("The run has ended: " + completed(status.progress()) + ".");
        status.notes().forEach(this::println);
    }

    void applied(BalanceCommand command, int partitions, BalanceStatus status) {
        if (session.format().isJson()) {
            println(beginJson(status).name("partitions").value(partitions).endObject().toString());
            return;
        }
        println(
                switch (command.action()) {
                    case RUN -> "Started a run. Follow it with: kq cluster balance";
                    case PAUSE -> "Paused. Moves in progress will finish.";
                    case RESUME -> "Resumed.";
                    case CANCEL ->
                            "Cancelled: "
                                    + moves(partitions)
                                    + " reverted."
                                    + (status.state() == State.PAUSED
                                            ? " Automatic balancing is paused until: kq cluster"
                                                    + " balance --resume"
                                            : "");
                    case ENABLE_AUTOMATIC ->
                            "Automatic balancing is on"
                                    + (status.state() == State.PAUSED ? ", but paused." : ".");
                    case DISABLE_AUTOMATIC -> "Automatic balancing is off.";
                    case PIN ->
                            "Pinned "
                                    + PartitionLookup.count(partitions)
                                    + " of "
                                    + command.topic()
                                    + ".";
                    case UNPIN ->
                            "Unpinned "
                                    + PartitionLookup.count(partitions)
                                    + " of "
                                    + command.topic()
                                    + ".";
                    case EXCLUDE -> "Excluded " + BrokerIds.text(command.brokerIds()) + ".";
                });
    }

    /** Of a large cluster, those whose replica count changes most. */
    private void printBrokers(List<BrokerLoad> brokers, int limit) {
        if (brokers.isEmpty()) {
            return;
        }
        TextTable table = new TextTable("BROKER", "REPLICAS", "LEADERS", "LOG-SIZE");
        brokers.stream()
                .sorted(
                        Comparator.comparingInt(broker ->
                                -Math.abs(broker.after().replicas() - broker.before().replicas())))
                .limit(limit)
                .sorted(Comparator.comparingInt(BrokerLoad::brokerId))
                .forEach(broker ->
                        table.row(
                                Integer.toString(broker.brokerId()),
                                change(broker, load -> Integer.toString(load.replicas())),
                                change(broker, load -> Integer.toString(load.leaders())),
                                change(broker, load -> Quantity.bytes(load.bytes()))));
        println("");
        table.print(session.terminal());
        if (brokers.size() > limit) {
            println(
                    "The "
                            + limit
                            + " of "
                            + brokers.size()
                            + " brokers that change most are shown (--limit).");
        }
    }

    private static String change(BrokerLoad broker, Function<Load, String> text) {
        String before = text.apply(broker.before());
        String after = text.apply(broker.after());
        return before.equals(after) ? before : before + " -> " + after;
    }

    private void printMoves(List<Move> moves) {
        TextTable table = new TextTable("PARTITION", "FROM", "TO", "COPIES", "STATE", "REASON");
        for (Move move : moves) {
            table.row(
                    move.partition().toString(),
                    BrokerIds.text(move.before()),
                    BrokerIds.text(move.after()),
                    Quantity.bytes(move.bytes()),
                    move.inProgress() ? "moving" : "planned",
                    move.explanation());
        }
        println("");
        table.print(session.terminal());
    }

    private static String completed(Progress progress) {
        return moves(progress.completedMoves())
                + ", "
                + Quantity.bytes(progress.completedBytes())
                + " copied";
    }

    private static String moves(long count) {
        return count + (count == 1 ? " move" : " moves");
    }

    private static JsonText beginJson(BalanceStatus status) {
        Progress progress = status.progress();
        JsonText json = new JsonText().beginObject();
        json.name("state").value(status.state().name());
        json.name("automatic").value(status.automatic());
        json.name("summary").value(status.summary());
        json.name("running").value(progress.running());
        json.name("completedMoves").value(progress.completedMoves());
        json.name("completedBytes").value(progress.completedBytes());
        json.name("remainingMoves").value(progress.remainingMoves());
        json.name("remainingBytes").value(progress.remainingBytes());
        return json.name("truncated").value(progress.truncated());
    }

    private static void write(JsonText json, Move move) {
        json.beginObject();
        json.name("topic").value(move.partition().topic());
        json.name("partition").value(move.partition().partition());
        json.name("before").numbers(move.before());
        json.name("after").numbers(move.after());
        json.name("reason").value(move.reason().name());
        json.name("explanation").value(move.explanation());
        json.name("bytes").value(move.bytes());
        json.name("inProgress").value(move.inProgress());
        json.endObject();
    }

    private static void write(JsonText json, BrokerLoad broker) {
        json.beginObject().name("id").value(broker.brokerId());
        write(json.name("before"), broker.before());
        write(json.name("after"), broker.after());
        json.endObject();
    }

    private static void write(JsonText json, Load load) {
        json.beginObject();
        json.name("replicas").value(load.replicas());
        json.name("leaders").value(load.leaders());
        json.name("bytes").value(load.bytes());
        json.endObject();
    }

    private void println(String line) {
        session.terminal().println(line);
    }
}
