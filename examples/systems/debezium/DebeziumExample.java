import com.fasterxml.jackson.databind.JsonNode;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Captures the changes of a PostgreSQL table with Debezium and Connect's exactly-once source
 * support, and kills the worker that does it.
 */
public final class DebeziumExample {

    private static final int SNAPSHOT_ROWS = 100;

    /** Each change as {@code OPERATION ID}, with Debezium's letters for the operations. */
    private final List<String> expected = new ArrayList<>();

    private DebeziumExample() {}

    public static void main(String[] args) {
        Example.run(new DebeziumExample()::play);
    }

    private void play(Cluster kq) throws Exception {
        Topics topics = new Topics(kq.bootstrap(), "example-debezium.*");
        Postgres postgres = Postgres.start();
        try (Connection connection = postgres.connect();
                Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE shipments (id integer PRIMARY KEY, state text)");
            for (int id = 0; id < SNAPSHOT_ROWS; id++) {
                sql.execute("INSERT INTO shipments VALUES (" + id + ", 'delivered')");
                expected.add("r " + id);
            }
            Workers workers = new Workers(kq.bootstrap(), "example-debezium", 2);
            String source =
                    workers.create(
                            "debezium/postgres-source.json",
                            Map.of("port", postgres.port(), "password", postgres.password()));
            workers.awaitRunning(source);
            Output changes = topics.read("example-debezium.public.shipments");
            changes.awaitCount(SNAPSHOT_ROWS);

            Feed feed = new Feed(n -> change(sql, n));
            changes.awaitMore(200);
            workers.killWorkerOf(source);
            workers.awaitRunning(source);
            changes.awaitMore(200);
            feed.stop();

            changes.awaitCount(expected.size());
            workers.stop();
            List<String> actual = new ArrayList<>();
            for (ConsumerRecord<String, String> record : changes.records()) {
                actual.add(describe(record));
            }
            Example.checkEqual(
                    "the topic has the snapshot and each change exactly once, in order",
                    expected,
                    actual);
        }
    }

    /** Inserts, updates and deletes one row after the other, each in its own transaction. */
    private void change(Statement sql, int n) throws SQLException {
        int id = SNAPSHOT_ROWS + n / 3;
        if (n % 3 == 0) {
            sql.execute("INSERT INTO shipments VALUES (" + id + ", 'loaded')");
            expected.add("c " + id);
        } else if (n % 3 == 1) {
            sql.execute("UPDATE shipments SET state = 'delivered' WHERE id = " + id);
            expected.add("u " + id);
        } else {
            sql.execute("DELETE FROM shipments WHERE id = " + id);
            expected.addAll(List.of("d " + id, "tombstone " + id));
        }
    }

    private static String describe(ConsumerRecord<String, String> record) throws Exception {
        JsonNode id = Workers.JSON.readTree(record.key()).get("id");
        return record.value() == null
                ? "tombstone " + id
                : Workers.JSON.readTree(record.value()).get("op").asText() + " " + id;
    }
}
