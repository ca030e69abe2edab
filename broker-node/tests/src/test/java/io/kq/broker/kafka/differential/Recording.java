package io.kq.broker.kafka.differential;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Kafka's responses in a gzip file. Each line has a seed, a step's name and its response. */
final class Recording {

    /** The seeds that run without a Kafka. */
    static final Path SAMPLE = Path.of("src/test/resources/differential/kafka-responses.tsv.gz");

    private Recording() {}

    static Map<Long, List<Step>> read(Path file) throws IOException {
        Map<Long, List<Step>> seeds = new TreeMap<>();
        try (BufferedReader reader =
                new BufferedReader(
                        new InputStreamReader(
                                new GZIPInputStream(Files.newInputStream(file)), UTF_8))) {
            reader.lines()
                    .map(line -> line.split("\t", 3))
                    .forEach(fields ->
                            seeds.computeIfAbsent(
                                            Long.parseLong(fields[0]), seed -> new ArrayList<>())
                                    .add(
                                            new Step(
                                                    fields[1],
                                                    "",
                                                    JsonParser.parseString(fields[2])
                                                            .getAsJsonObject())));
        }
        return seeds;
    }

    static void write(Path file, Map<Long, List<Step>> seeds) throws IOException {
        Files.createDirectories(file.getParent());
        try (Writer writer =
                new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)), UTF_8)) {
            for (Map.Entry<Long, List<Step>> seed : new TreeMap<>(seeds).entrySet()) {
                for (Step step : seed.getValue()) {
                    writer.write(
                            seed.getKey() + "\t" + step.name() + "\t" + step.response() + "\n");
                }
            }
        }
    }
}
