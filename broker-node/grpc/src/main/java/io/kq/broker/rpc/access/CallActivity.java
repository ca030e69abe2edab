package io.kq.broker.rpc.access;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.kq.broker.clients.ClientActivity;
import io.kq.broker.clients.ConnectionClients;
import io.kq.broker.clients.KnownClient;
import io.kq.broker.clients.KnownClients;
import io.kq.broker.request.RequestOrigin;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports one gRPC call to the list of clients, once {@link AccessGate} has identified the caller.
 * Any thread.
 */
public final class CallActivity extends ServerStreamTracer implements ClientActivity {

    private static final Context.Key<CallActivity> CURRENT = Context.key("kq-activity");
    private static final Attributes.Key<ConnectionClients> CLIENTS =
            Attributes.Key.create("kq-clients");
    private static final Metadata.Key<String> USER_AGENT =
            Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

    /** For a client listener, together with {@link #CONNECTIONS}. */
    public static final Factory CALLS =
            new Factory() {
                @Override
                public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
                    return new CallActivity();
                }
            };

    public static final ServerTransportFilter CONNECTIONS =
            new ServerTransportFilter() {
                @Override
                public Attributes transportReady(Attributes connection) {
                    return connection.toBuilder().set(CLIENTS, new ConnectionClients()).build();
                }

                @Override
                public void transportTerminated(@Nullable Attributes connection) {
                    ConnectionClients clients = connection == null ? null : connection.get(CLIENTS);
                    if (clients != null) {
                        clients.close();
                    }
                }
            };

    private volatile @Nullable KnownClient client;

    /** What ends each subscription, by topic. Guarded by this, as is {@link #closed}. */
    private final Map<String, Runnable> subscriptions = new HashMap<>();

    private boolean closed;

    private CallActivity() {}

    /** The origin with the current call's activity. The console's calls have no connection. */
    static RequestOrigin track(
            RequestOrigin origin, ServerCall<?, ?> call, Metadata headers, KnownClients all) {
        CallActivity activity = CURRENT.get();
        ConnectionClients connection = call.getAttributes().get(CLIENTS);
        if (activity == null || connection == null) {
            return origin;
        }
        activity.client = connection.find(all, origin.clientKey(software(headers))).orElse(null);
        return origin.with(activity);
    }

    /** An application's own word comes before that of its gRPC library. */
    private static String software(Metadata headers) {
        String agent = headers.get(USER_AGENT);
        if (agent == null) {
            return "";
        }
        int space = agent.indexOf(' ');
        return space < 0 ? agent : agent.substring(0, space);
    }

    private ClientActivity client() {
        KnownClient known = client;
        return known == null ? NONE : known;
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(CURRENT, this);
    }

    @Override
    public void inboundWireSize(long bytes) {
        client().received(bytes);
    }

    @Override
    public void outboundWireSize(long bytes) {
        client().sent(bytes);
    }

    @Override
    public void produces(String topic) {
        client().produces(topic);
    }

    @Override
    public void consumes(String topic) {
        client().consumes(topic);
    }

    @Override
    public synchronized void subscribes(String topic) {
        KnownClient known = client;
        if (known != null && !closed) {
            subscriptions.computeIfAbsent(topic, known::openStream);
        }
    }

    @Override
    public synchronized void streamClosed(Status status) {
        closed = true;
        subscriptions.values().forEach(Runnable::run);
        subscriptions.clear();
    }
}
