package io.kq.benchmark.scale.observe;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;

/** The size and the time of the calls that the console's pages make, and of a metrics scrape. */
record HttpCosts(Report report, String address) {

    private static final String PAGE = "?pageSize=100&excludePartitions=true";

    void measure(String topic) {
        // Loads the HTTP and JSON classes at both ends.
        report.attempt("console", () -> get("/api/v1/cluster"));
        console("cluster", "cluster");
        console("health", "health");
        console("brokers", "brokers");
        console("topics", "topics" + PAGE);
        console("topic_rates", "history/topics" + PAGE);
        console("topic", "topics/" + topic);
        console("groups", "groups?pageSize=100");
        report.attempt(
                "metrics",
                () -> {
                    // Scrapes repeat, and the first one also scans the topics that changed.
                    get("/metrics");
                    String text = new String(timed("metrics", "/metrics"), StandardCharsets.UTF_8);
                    report.print(
                            "metrics_series",
                            text.lines().filter(line -> !line.startsWith("#")).count(),
                            "series");
                });
    }

    private void console(String name, String call) {
        report.attempt(call, () -> timed("console_" + name, "/api/v1/" + call));
    }

    private byte[] timed(String figure, String path) throws IOException {
        long start = System.nanoTime();
        byte[] body = get(path);
        report.printTime(figure + "_time", start);
        report.print(figure + "_size", body.length, "bytes");
        return body;
    }

    /** Fails on an error status. */
    private byte[] get(String path) throws IOException {
        String base = address.contains("://") ? address : "http://" + address;
        URLConnection connection = URI.create(base + path).toURL().openConnection();
        connection.setConnectTimeout(report.millisLeft());
        connection.setReadTimeout(report.millisLeft());
        try (InputStream body = connection.getInputStream()) {
            return body.readAllBytes();
        }
    }
}
