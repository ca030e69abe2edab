package io.kq.broker.console;

import io.kq.broker.console.Pages.Page;
import io.kq.broker.console.RequestGuard.Objection;
import io.kq.broker.console.rpc.ApiAnswer;
import io.kq.broker.console.rpc.ApiCall;
import io.kq.broker.console.rpc.JsonApi;
import io.kq.broker.console.rpc.OidcRoutes;
import io.kq.broker.login.Identity;
import io.kq.broker.rpc.http.AllowedHosts;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.runtime.Clock;
import io.kq.runtime.RandomSource;
import io.kq.runtime.Threads;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/**
 * Everything on the admin port that is not for machines. Called on the port's only thread, and
 * passes on to the console's own: eight for answers, sixteen for those that go on.
 */
public final class Console implements Consumer<HttpCall>, AutoCloseable {

    private static final String WATCH = ApiCall.PREFIX + "watch";
    private static final String SESSION = ApiCall.PREFIX + "session";
    private static final String SIGN_OUT = SESSION + "/delete";
    private static final String INFO = ApiCall.PREFIX + "console";

    private static final int ANSWERING = 8;
    private static final int WAITING_MAX = 64;
    private static final int WATCHERS_MAX = 16;

    private final JsonApi api;
    private final Optional<OidcRoutes> singleSignOn;
    private final RequestGuard guard;
    private final Credentials credentials;
    private final Pages pages = new Pages();
    private final LiveAnswers live;
    private final ExecutorService answering =
            Threads.refusing("kq-console", ANSWERING, WAITING_MAX);
    private final ExecutorService watching = Threads.refusing("kq-console-live", WATCHERS_MAX, 0);

    /**
     * Not served yet: the admin port does that.
     *
     * @param trusted whether a session's client certificate is still trusted
     */
    public Console(
            JsonApi api,
            Optional<OidcRoutes> singleSignOn,
            Optional<Tickets> tickets,
            AllowedHosts hosts,
            Predicate<SSLSession> trusted,
            Clock clock) {
        this.api = api;
        this.singleSignOn = singleSignOn;
        this.guard = new RequestGuard(hosts);
        this.credentials =
                new Credentials(
                        api.settings().requiresCertificates(),
                        singleSignOn.isPresent(),
                        trusted,
                        new PasswordSessions(clock, RandomSource.secure()),
                        tickets);
        this.live = new LiveAnswers(api, clock);
    }

    @Override
    public void accept(HttpCall call) {
        Visitor visitor = new Visitor(call);
        boolean watch = call.path().equals(WATCH);
        try {
            (watch ? watching : answering).execute(() -> serve(visitor, watch));
        } catch (RejectedExecutionException e) {
            visitor.turnAway(
                    503,
                    ErrorCode.OVERLOADED,
                    watch
                            ? "this node's console has reached its limit of "
                                    + WATCHERS_MAX
                                    + " live streams"
                            : "too many concurrent requests to this node's console");
        }
    }

    /** Answers 503 in the API's format. Never blocks. */
    public static void unavailable(HttpCall call, String message) {
        new Visitor(call).turnAway(503, ErrorCode.NOT_READY, message);
    }

    private void serve(Visitor visitor, boolean watch) {
        try (HttpCall call = visitor.call()) {
            answer(visitor, call, watch);
        } catch (IOException gone) {
            // The reader left, or did not read: nobody is there to be told.
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void answer(Visitor visitor, HttpCall call, boolean watch)
            throws IOException, InterruptedException {
        try {
            Optional<Objection> objection =
                    guard.objection(call.method(), call.path(), call.headers());
            if (objection.isPresent()) {
                visitor.refuse(
                        objection.get().status(),
                        ErrorCode.INVALID_ARGUMENT,
                        objection.get().why());
            } else if (call.path().equals(INFO)) {
                // The sign-in page needs it.
                visitor.send(api.answer(visitor.asked(credentials.withoutLogin(call))));
            } else if (call.path().equals(SESSION) && call.method().equals("POST")) {
                signIn(visitor, call);
            } else if (call.path().equals(SIGN_OUT) && call.method().equals("POST")) {
                credentials.closeSession(call);
                visitor.send(new ApiAnswer(200, "{}", Map.of()));
            } else if (singleSignOn.isPresent() && call.path().startsWith(OidcRoutes.PREFIX)) {
                visitor.send(
                        singleSignOn.get().answer(visitor.asked(credentials.withoutLogin(call))));
            } else if (!watch && call.path().startsWith(ApiCall.PREFIX)) {
                ApiAnswer answer = api.answer(visitor.asked(credentials.of(call)));
                // A browser would answer the challenge, and could then never sign out.
                if (!call.headers().containsKey("kq-console")) {
                    credentials.offerTickets(call, answer.status());
                }
                visitor.send(answer);
            } else if (!visitor.reads()) {
                visitor.refuse(405, ErrorCode.UNSUPPORTED, "only GET is allowed");
            } else if (watch) {
                List<ApiCall> watched = ApiCall.watched(call.target(), credentials.of(call));
                visitor.stream();
                live.send(watched, call, () -> credentials.areValid(call));
            } else {
                page(visitor, call);
            }
        } catch (RejectedException unreadable) {
            visitor.send(JsonApi.refused(unreadable));
        }
    }

    /** Exchanges a user name and password for a session, if the services accept them. */
    private void signIn(Visitor visitor, HttpCall call) throws IOException {
        if (credentials.signsInWithTicket(call)) {
            signInWithTicket(visitor, call);
            return;
        }
        if (!api.settings().acceptsPasswords()) {
            throw new RejectedException(
                    ErrorCode.FAILED_PRECONDITION,
                    "This node does not accept passwords: auth.password.enabled is false.");
        }
        String session = credentials.newSession(call);
        ApiAnswer checked = api.authenticate(credentials.of(call));
        visitor.send(checked.status() == 200 ? opened(session) : checked);
    }

    private void signInWithTicket(Visitor visitor, HttpCall call) throws IOException {
        Optional<Identity> verified = credentials.of(call).verified();
        if (verified.isEmpty()) {
            credentials.offerTickets(call, 401);
            visitor.refuse(
                    401,
                    ErrorCode.UNAUTHENTICATED,
                    "The browser sent no Kerberos ticket. Run kinit, and allow this host for"
                            + " Negotiate in the browser's settings.");
            return;
        }
        visitor.send(opened(credentials.newSession(verified.get())));
    }

    private static ApiAnswer opened(String session) {
        return new ApiAnswer(200, "{\"authorization\":\"" + session + "\"}", Map.of());
    }

    private void page(Visitor visitor, HttpCall call) throws IOException {
        Optional<Page> page = pages.at(call.path());
        if (page.isEmpty()) {
            visitor.refuse(404, ErrorCode.NOT_FOUND, "there is no " + call.path());
            return;
        }
        String tag = page.get().tag();
        boolean known = tag.equals(call.headers().get("if-none-match"));
        visitor.send(
                known ? 304 : 200,
                page.get().type(),
                Map.of("Cache-Control", "no-cache", "ETag", tag),
                known ? new byte[0] : page.get().content());
    }

    @Override
    public void close() {
        live.close();
        watching.shutdownNow();
        answering.shutdownNow();
    }
}
