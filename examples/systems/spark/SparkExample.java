import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.Trigger;

/** Archives a topic as Parquet with Spark, which writes through Hadoop's file system API. */
public final class SparkExample {

    private static final String TOPIC = "example-spark-trips";

    /** An hdfs:// or s3a:// URI would go here. */
    private static final Path ARCHIVE = new Path(Example.DIRECTORY.resolve("archive").toUri());

    private SparkExample() {}

    public static void main(String[] args) {
        Example.run(SparkExample::play);
    }

    /** Appends what the topic has gained since the last call. */
    private static void archive(SparkSession spark, String bootstrap) throws Exception {
        spark.readStream()
                .format("kafka")
                .option("kafka.bootstrap.servers", bootstrap)
                .option("kafka.isolation.level", "read_committed")
                .option("subscribe", TOPIC)
                .option("startingOffsets", "earliest")
                .load()
                .selectExpr("string(key) AS truck", "string(value) AS trip", "timestamp", "offset")
                .writeStream()
                .format("parquet")
                .option("checkpointLocation", ARCHIVE.suffix("-checkpoint").toString())
                .trigger(Trigger.AvailableNow())
                .start(ARCHIVE.toString())
                .awaitTermination();
    }

    private static void play(Cluster kq) throws Exception {
        Topics topics = new Topics(kq.bootstrap(), "example-spark-.*");
        topics.create(TOPIC, 3);
        SparkSession spark =
                SparkSession.builder()
                        .master("local[2]")
                        .config("spark.driver.host", "127.0.0.1")
                        .config("spark.ui.enabled", false)
                        .config("spark.sql.warehouse.dir", ARCHIVE.suffix("-warehouse").toString())
                        .getOrCreate();

        List<String> expected = new ArrayList<>();
        try (KafkaProducer<String, String> producer =
                topics.producer(Map.of("transactional.id", "example-spark"))) {
            producer.initTransactions();
            for (int run = 0; run < 2; run++) {
                expected.addAll(send(producer, "committed-" + run));
                producer.commitTransaction();
                send(producer, "aborted-" + run);
                producer.abortTransaction();
                // Spark reads up to the last stable offset, which waits for the markers.
                topics.read(TOPIC).records();
                archive(spark, kq.bootstrap());
            }
        }

        FileSystem files = ARCHIVE.getFileSystem(spark.sparkContext().hadoopConfiguration());
        FileStatus[] parts = files.globStatus(new Path(ARCHIVE, "*.parquet"));
        Example.check("Hadoop lists " + parts.length + " Parquet files", parts.length > 0);
        List<String> archived =
                spark.read()
                        .parquet(ARCHIVE.toString())
                        .selectExpr("concat(truck, ' ', trip)")
                        .as(Encoders.STRING())
                        .collectAsList();
        Example.checkEqual(
                "after two runs they have each committed record once, and no aborted one",
                expected.stream().sorted().toList(),
                archived.stream().sorted().toList());
        spark.stop();
    }

    /** Begins a transaction, and returns the records that it writes as {@code KEY VALUE}. */
    private static List<String> send(KafkaProducer<String, String> producer, String tag) {
        List<String> sent = new ArrayList<>();
        producer.beginTransaction();
        for (int n = 0; n < 1000; n++) {
            ProducerRecord<String, String> trip =
                    new ProducerRecord<>(TOPIC, "truck-" + n % 20, tag + "-" + n);
            producer.send(trip);
            sent.add(trip.key() + " " + trip.value());
        }
        producer.flush();
        return sent;
    }
}
