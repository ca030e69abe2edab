package io.kq.broker.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.config.HostPort;
import io.kq.broker.config.Listener;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.Settings.Origin;
import io.kq.broker.config.Settings.Setting;
import io.kq.broker.rpc.http.AllowedHosts;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.broker.rpc.http.HttpLimits;
import io.kq.broker.rpc.http.HttpPort;
import io.kq.protocol.rpc.tls.TlsCredentials;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /metrics}, {@code /livez} and {@code /readyz} over HTTP, and the console at all
 * other paths. It is open from the first moments of a node on, which may wait long for others: that
 * it lives must show all the while, whoever else asks for what: a node that seems dead is killed.
 * Probes are answered by the thread that reads all requests, and wait for nobody.
 */
public final class AdminServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AdminServer.class);

    /** Answers as long as the process does. */
    public static final String LIVE = "/livez";

    /** Answers well while the node should get traffic. */
    public static final String READY = "/readyz";

    /** Answers with all meters. */
    public static final String METRICS = "/metrics";

    private static final int THREADS = 4;
    private static final int WAITING_MAX = 50;
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

    private static final Answer OK = new Answer(200, TEXT, "ok\n");
    private static final Answer STARTING = new Answer(503, TEXT, "not ready: still starting\n");
    private static final Answer BUSY = new Answer(503, TEXT, "too many concurrent requests\n");
    private static final Answer READ_ONLY =
            new Answer(405, TEXT, "only GET and HEAD are allowed\n");
    private static final Answer ELSEWHERE =
            new Answer(404, TEXT, "not found; available paths are /metrics, /livez and /readyz\n");
    private static final Answer NO_TOKEN =
            new Answer(
                    401,
                    TEXT,
                    "/metrics requires the token in this node's metrics.token.file: Authorization:"
                            + " Bearer TOKEN\n");

    private final HttpPort port;
    private final AllowedHosts hosts;

    /** Empty: anybody may read the metrics. */
    private final Optional<ScrapeToken> token;

    private final ExecutorService threads = Threads.refusing("kq-admin", THREADS, WAITING_MAX);

    /** Empty: the node has not come that far. */
    private volatile Optional<View> view = Optional.empty();

    /** Takes a call if it is for the console or the schema registry. */
    private final Predicate<HttpCall> sites;

    /** What there is to see of a node. */
    private record View(NodeMetrics metrics, Supplier<Optional<String>> notReady) {}

    private AdminServer(
            Listener listener,
            Set<String> domains,
            Optional<Supplier<SSLEngine>> tls,
            Optional<ScrapeToken> token,
            HttpLimits limits,
            Predicate<HttpCall> sites)
            throws IOException {
        this.token = token;
        this.sites = sites;
        this.hosts = new AllowedHosts(listener.address().isLoopback(), domains);
        this.port = HttpPort.open(listener.socketAddress(), tls, limits, this::serve);
    }

    /** A certificate is never required in the handshake, because probes have none. */
    private static SSLEngine engine(SSLContext context, boolean asksForCertificate) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setWantClientAuth(asksForCertificate);
        engine.setEnabledProtocols(new String[] {TlsCredentials.VERSION});
        return engine;
    }

    /**
     * Reads what whoever asks for metrics has to send, where the settings want that.
     *
     * @throws io.kq.broker.config.StartRefusedException it cannot be read
     */
    public static void requireToken(Settings settings) {
        Optional<ScrapeToken> _ = ScrapeToken.of(settings);
    }

    /**
     * Opens the port of the settings. Another node on the same machine may have the usual one: then
     * this one goes without, unless it was asked for by name.
     *
     * @param tls what it is encrypted with off loopback; empty: it is not
     * @param usesCertificates whether the console needs the certificates of its clients
     * @param sites is offered the calls for all other paths, and returns whether it took one
     * @throws io.kq.broker.config.StartRefusedException the port that was set cannot be opened, or
     *     there is no token in the file that is to have one
     */
    public static Optional<AdminServer> ofSettings(
            Settings settings,
            Optional<SSLContext> tls,
            boolean usesCertificates,
            HttpLimits limits,
            Predicate<HttpCall> sites) {
        HostPort address = settings.get(NodeKeys.ADMIN_LISTENER);
        Listener listener = new Listener(NodeKeys.ADMIN_LISTENER.name(), address);
        Optional<ScrapeToken> token = ScrapeToken.of(settings);
        boolean asksForCertificate = settings.get(NodeKeys.CONSOLE_ENABLED) && usesCertificates;
        Optional<Supplier<SSLEngine>> engines =
                tls.filter(context -> !address.isLoopback())
                        .map(context -> () -> engine(context, asksForCertificate));
        Set<String> domains = settings.get(NodeKeys.HTTP_ALLOWED_HOSTS);
        try {
            return Optional.of(new AdminServer(listener, domains, engines, token, limits, sites));
        } catch (IOException e) {
            Setting setting = settings.all().get(NodeKeys.ADMIN_LISTENER);
            if (setting == null || setting.origin() != Origin.DEFAULT) {
                throw listener.refusal(e);
            }
            LOG.warn(
                    "Metrics and probes are disabled: cannot listen on {} ({}); set admin.listener"
                            + " to another port",
                    address,
                    e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Opens a port.
     *
     * @param tls empty: not encrypted
     * @param token for the metrics; empty: anybody may read them
     * @throws IOException the port cannot be opened
     */
    static AdminServer open(
            Listener listener,
            Optional<SSLContext> tls,
            Optional<ScrapeToken> token,
            HttpLimits limits,
            Predicate<HttpCall> sites)
            throws IOException {
        return new AdminServer(
                listener,
                Set.of("*"),
                tls.map(context -> () -> engine(context, false)),
                token,
                limits,
                sites);
    }

    /**
     * From now on there is more to see than that the node lives.
     *
     * @param notReady why the node should get no traffic now; empty: it should. Quick
     */
    public void show(NodeMetrics metrics, Supplier<Optional<String>> notReady) {
        view = Optional.of(new View(metrics, notReady));
    }

    /** On the port's thread. */
    private void serve(HttpCall call) {
        switch (call.path()) {
            case LIVE -> answer(call, () -> OK);
            case READY -> answer(call, () -> view.map(AdminServer::readiness).orElse(STARTING));
            case METRICS -> metrics(call);
            default -> {
                if (!sites.test(call)) {
                    answer(call, () -> ELSEWHERE);
                }
            }
        }
    }

    private static void answer(HttpCall call, Supplier<Answer> content) {
        Answer answer = reads(call) ? content.get() : READ_ONLY;
        call.answer(answer.status(), answer.headers(), answer.bytes());
    }

    private static boolean reads(HttpCall call) {
        return call.method().equals("GET") || call.method().equals("HEAD");
    }

    private static Answer readiness(View view) {
        return view.notReady()
                .get()
                .map(why -> new Answer(503, TEXT, "not ready: " + why + "\n"))
                .orElse(OK);
    }

    /** Meters name topics and groups: pages of strangers must not get at them either. */
    private void metrics(HttpCall call) {
        Optional<View> seen = view;
        Optional<String> otherHost =
                hosts.objection(call.headers().getOrDefault("host", ""), "admin.listener");
        if (otherHost.isPresent()) {
            answer(call, () -> new Answer(421, TEXT, otherHost.get() + "\n"));
        } else if (seen.isEmpty() || !reads(call)) {
            answer(call, () -> STARTING);
        } else {
            try {
                threads.execute(() -> deliver(call, seen.get().metrics()));
            } catch (RejectedExecutionException full) {
                answer(call, () -> BUSY);
            }
        }
    }

    private void deliver(HttpCall call, NodeMetrics metrics) {
        String said = call.headers().getOrDefault("authorization", "");
        try (call) {
            boolean may = token.isEmpty() || token.get().isIn(said);
            Answer answer = may ? new Answer(200, PROMETHEUS, metrics.text()) : NO_TOKEN;
            call.deliver(answer.status(), answer.headers(), answer.bytes());
        } catch (IOException gone) {
            // The reader left, or did not read: nobody is there to be told.
        }
    }

    private record Answer(int status, String type, String body) {

        Map<String, String> headers() {
            return switch (status) {
                case 401 -> Map.of("Content-Type", type, "WWW-Authenticate", "Bearer");
                case 405 -> Map.of("Content-Type", type, "Allow", "GET, HEAD");
                default -> Map.of("Content-Type", type);
            };
        }

        byte[] bytes() {
            return body.getBytes(UTF_8);
        }
    }

    /** The port that was opened. */
    public int port() {
        return port.port();
    }

    @Override
    public void close() {
        threads.shutdownNow();
        port.close();
    }
}
