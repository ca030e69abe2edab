package io.kq.remote.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.zip.CRC32C;

/** The four requests of S3 that kq uses, for one bucket on loopback. It checks no signature. */
final class MockS3 implements AutoCloseable {

    static final String BUCKET = "bucket";
    static final String ACCESS_KEY = "test-access-key";
    static final String CRC_HEADER = "x-amz-checksum-crc32c";

    /** What a server does with the CRC-32C of a put. */
    enum Crc {
        ENFORCED,
        IGNORED,
        /** Returned in the response, but not compared. */
        ECHOED,
        UNSUPPORTED,
        ALWAYS_WRONG
    }

    /** As a real server may, it returns fewer keys than requested. */
    private static final int KEYS_MAX = 3;

    final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    final List<Headers> requests = new CopyOnWriteArrayList<>();

    /** Each handles one of the next requests in place of the bucket. */
    final Queue<HttpHandler> faults = new ConcurrentLinkedQueue<>();

    volatile Crc crc = Crc.ENFORCED;
    volatile boolean versioned;

    private final ExecutorService threads = Threads.refusing("mock-s3", 8, 100);
    private final HttpServer server;

    MockS3() throws IOException {
        this(HttpServer.create());
    }

    /** {@code unbound} may be an HTTPS server. */
    MockS3(HttpServer unbound) throws IOException {
        server = unbound;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    URI endpoint() {
        String scheme = server instanceof HttpsServer ? "https" : "http";
        return URI.create(scheme + "://127.0.0.1:" + server.getAddress().getPort());
    }

    private void handle(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestHeaders());
        HttpHandler fault = faults.poll();
        if (fault != null) {
            fault.handle(exchange);
        } else {
            serve(exchange);
        }
    }

    void serve(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        List<String> path = List.of(exchange.getRequestURI().getPath().substring(1).split("/", 2));
        String authorization = exchange.getRequestHeaders().getFirst("Authorization");
        if (!authorization.contains("=" + ACCESS_KEY + "/")) {
            error(exchange, 403, "InvalidAccessKeyId");
        } else if (!path.get(0).equals(BUCKET)) {
            error(exchange, 404, "NoSuchBucket");
        } else if (path.size() == 1) {
            list(exchange);
        } else if (exchange.getRequestMethod().equals("PUT")) {
            put(exchange, path.get(1), body);
        } else if (exchange.getRequestMethod().equals("DELETE")) {
            if (objects.remove(path.get(1)) != null && versioned) {
                exchange.getResponseHeaders().set("x-amz-delete-marker", "true");
            }
            respond(exchange, 204, new byte[0]);
        } else {
            get(exchange, path.get(1));
        }
    }

    private void put(HttpExchange exchange, String key, byte[] body) throws IOException {
        String claimed = exchange.getRequestHeaders().getFirst(CRC_HEADER);
        Crc handling = claimed == null ? Crc.IGNORED : crc;
        if (handling == Crc.UNSUPPORTED) {
            error(exchange, 400, "InvalidArgument");
        } else if (handling == Crc.ALWAYS_WRONG
                || (handling == Crc.ENFORCED && !crcOf(body).equals(claimed))) {
            error(exchange, 400, "BadDigest");
        } else {
            if (handling != Crc.IGNORED) {
                exchange.getResponseHeaders().add(CRC_HEADER, claimed);
            }
            objects.put(key, body);
            respond(exchange, 200, new byte[0]);
        }
    }

    private static String crcOf(byte[] body) {
        CRC32C actual = new CRC32C();
        actual.update(body);
        return Base64.getEncoder()
                .encodeToString(ByteBuffer.allocate(4).putInt((int) actual.getValue()).array());
    }

    private void get(HttpExchange exchange, String key) throws IOException {
        byte[] bytes = objects.get(key);
        String range = exchange.getRequestHeaders().getFirst("Range");
        if (bytes == null) {
            error(exchange, 404, "NoSuchKey");
            return;
        }
        if (range == null) {
            respond(exchange, 200, bytes);
            return;
        }
        String[] bounds = range.split("[=-]", -1);
        int first = Integer.parseInt(bounds[1]);
        int last = Math.min(Integer.parseInt(bounds[2]), bytes.length - 1);
        if (first > last) {
            error(exchange, 416, "InvalidRange");
            return;
        }
        exchange.getResponseHeaders()
                .add("Content-Range", "bytes " + first + "-" + last + "/" + bytes.length);
        respond(exchange, 206, Arrays.copyOfRange(bytes, first, last + 1));
    }

    private void list(HttpExchange exchange) throws IOException {
        Map<String, String> query = new HashMap<>();
        for (String parameter : exchange.getRequestURI().getRawQuery().split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            query.put(parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8));
        }
        String after =
                query.getOrDefault("continuation-token", query.getOrDefault("start-after", ""));
        List<Map.Entry<String, byte[]>> found =
                objects.tailMap(after, false).entrySet().stream()
                        .filter(object -> object.getKey().startsWith(query.get("prefix")))
                        .toList();
        int countMax = Math.min(KEYS_MAX, Integer.parseInt(query.get("max-keys")));
        StringBuilder xml = new StringBuilder("<ListBucketResult>");
        xml.append(element("IsTruncated", found.size() > countMax));
        if (found.size() > countMax) {
            xml.append(element("NextContinuationToken", found.get(countMax - 1).getKey()));
        }
        for (Map.Entry<String, byte[]> object : found.stream().limit(countMax).toList()) {
            xml.append(
                    element(
                            "Contents",
                            element("Key", object.getKey())
                                    + element("Size", object.getValue().length)
                                    + element("LastModified", "2026-01-01T00:00:00.000Z")));
        }
        respond(exchange, 200, xml.append("</ListBucketResult>").toString().getBytes(UTF_8));
    }

    /** The message repeats the request's credential, as that of some servers does. */
    static void error(HttpExchange exchange, int status, String code) throws IOException {
        exchange.getRequestBody().readAllBytes();
        String message = exchange.getRequestHeaders().getFirst("Authorization");
        String xml = element("Error", element("Code", code) + element("Message", message));
        respond(exchange, status, xml.getBytes(UTF_8));
    }

    static void respond(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    private static String element(String name, Object content) {
        return "<" + name + ">" + content + "</" + name + ">";
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
