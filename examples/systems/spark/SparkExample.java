import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.Trigger;

/** Archives a topic as Parquet in HDFS with Spark, and reads the archive back. */
public final class SparkExample {

    private static final String TOPIC = "example-spark-trips";

    private static final List<String> HDFS_SERVERS =
            List.of(
                    "dfs.namenode.http-address",
                    "dfs.datanode.address",
                    "dfs.datanode.http.address",
                    "dfs.datanode.ipc.address");

    private SparkExample() {}

    public static void main(String[] args) {
        Example.run(SparkExample::play);
    }

    /** Appends what the topic has gained since the last call. */
    private static void archive(SparkSession spark, String bootstrap, Path archive)
            throws Exception {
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
                .option("checkpointLocation", archive.suffix("-checkpoint").toString())
                .trigger(Trigger.AvailableNow())
                .start(archive.toString())
                .awaitTermination();
    }

    private static void play(Cluster kq) throws Exception {
        try (MiniDFSCluster hdfs = startHdfs()) {
            // The URI of your own NameNode would go here.
            play(kq, new Path(hdfs.getURI() + "/archive/trips"));
        }
    }

    /** A NameNode and a DataNode in this JVM. Hadoop's servers default to all addresses. */
    private static MiniDFSCluster startHdfs() throws IOException {
        Configuration config = new Configuration();
        for (String server : HDFS_SERVERS) {
            config.set(server, "127.0.0.1:0");
        }
        MiniDFSCluster hdfs =
                new MiniDFSCluster.Builder(config, Example.DIRECTORY.resolve("hdfs").toFile())
                        .build();
        hdfs.waitActive();
        return hdfs;
    }

    private static void play(Cluster kq, Path archive) throws Exception {
        Topics topics = new Topics(kq.bootstrap(), "example-spark-.*");
        topics.create(TOPIC, 3);
        SparkSession spark =
                SparkSession.builder()
                        .master("local[2]")
                        .config("spark.driver.host", "127.0.0.1")
                        .config("spark.driver.bindAddress", "127.0.0.1")
                        .config("spark.ui.enabled", false)
                        .config("spark.sql.warehouse.dir", Example.DIRECTORY + "/warehouse")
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
                archive(spark, kq.bootstrap(), archive);
            }
        }

        FileSystem files = archive.getFileSystem(spark.sparkContext().hadoopConfiguration());
        FileStatus[] parts = files.globStatus(new Path(archive, "*.parquet"));
        Example.check(
                "HDFS has " + parts.length + " Parquet files",
                parts.length > 0 && files.getScheme().equals("hdfs"));
        List<String> archived =
                spark.read()
                        .parquet(archive.toString())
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
