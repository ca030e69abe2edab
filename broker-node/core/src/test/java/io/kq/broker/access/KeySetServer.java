package io.kq.broker.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/** An identity provider's {@code jwks_uri}, on loopback. */
public final class KeySetServer implements AutoCloseable {

    private record Response(int status, String body) {}

    private final HttpServer server;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile Response response = new Response(503, "starting");
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    private KeySetServer(HttpServer server) {
        this.server = server;
    }

    public static KeySetServer http() throws IOException {
        return start(HttpServer.create());
    }

    static KeySetServer https(SSLContext context) throws IOException {
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        return start(server);
    }

    @SuppressWarnings("AddressSelection") // a literal
    private static KeySetServer start(HttpServer server) throws IOException {
        KeySetServer started = new KeySetServer(server);
        server.bind(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", started::handle);
        server.start();
        return started;
    }

    private void handle(HttpExchange exchange) throws IOException {
        Response current = response;
        requests.incrementAndGet();
        gate.join();
        byte[] body = current.body().getBytes(UTF_8);
        exchange.getResponseHeaders().add("Location", url() + "/moved");
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(current.status(), body.length);
        try (exchange) {
            exchange.getResponseBody().write(body);
        }
    }

    public URI url() {
        String scheme = server instanceof HttpsServer ? "https" : "http";
        return URI.create(scheme + "://127.0.0.1:" + server.getAddress().getPort() + "/keys");
    }

    /** Serves the public keys of these issuers. */
    public void publish(TokenIssuer... issuers) {
        respond(
                200,
                new JWKSet(Arrays.stream(issuers).<JWK>map(TokenIssuer::key).toList()).toString());
    }

    void respond(int status, String body) {
        response = new Response(status, body);
    }

    /** Responses wait until the result is completed. */
    CompletableFuture<Void> stall() {
        gate = new CompletableFuture<>();
        return gate;
    }

    int requests() {
        return requests.get();
    }

    @Override
    public void close() {
        gate.complete(null);
        server.stop(0);
    }
}
