package io.kq.protocol.rpc.netty;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.NettyChannelBuilder;
import io.kq.protocol.HostNames;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Channels to hosts whose names gRPC's DNS resolver rejects ({@link HostNames#isRejectedByUri}). It
 * has a scheme of its own, so the other channels of an application are not affected.
 */
public final class LenientNames extends NameResolverProvider {

    private static final String SCHEME = "kq-dns";

    static {
        NameResolverRegistry.getDefaultRegistry().register(new LenientNames());
    }

    private LenientNames() {}

    /** A channel whose host is looked up again after each connection failure. */
    public static NettyChannelBuilder channel(String host, int port) {
        return NettyChannelBuilder.forTarget(SCHEME + ":///" + host + ":" + port);
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /** The lowest: the scheme of the highest is the default for all channels. */
    @Override
    protected int priority() {
        return 0;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return SCHEME.equals(target.getScheme())
                ? new Resolver(target.getPath().substring(1), args)
                : null;
    }

    /** gRPC calls {@link #refresh} again, with backoff, after an error. */
    private static final class Resolver extends NameResolver {

        private final String authority;
        private final Args args;
        private final AtomicBoolean resolving = new AtomicBoolean();
        private volatile @Nullable Listener2 listener;

        Resolver(String authority, Args args) {
            this.authority = authority;
            this.args = args;
        }

        @Override
        public String getServiceAuthority() {
            return authority;
        }

        @Override
        public void start(Listener2 started) {
            listener = started;
            refresh();
        }

        @Override
        public void refresh() {
            if (resolving.compareAndSet(false, true)) {
                Objects.requireNonNull(args.getOffloadExecutor()).execute(this::resolve);
            }
        }

        private void resolve() {
            ResolutionResult result =
                    ResolutionResult.newBuilder().setAddressesOrError(lookUp()).build();
            args.getSynchronizationContext().execute(() -> publish(result));
        }

        private void publish(ResolutionResult result) {
            resolving.set(false);
            Listener2 current = listener;
            if (current != null) {
                current.onResult2(result);
            }
        }

        private StatusOr<List<EquivalentAddressGroup>> lookUp() {
            try {
                return StatusOr.fromValue(
                        HostNames.resolve(authority).stream()
                                .map(EquivalentAddressGroup::new)
                                .toList());
            } catch (UnknownHostException e) {
                return StatusOr.fromStatus(
                        Status.UNAVAILABLE
                                .withDescription("Unable to resolve host " + authority)
                                .withCause(e));
            }
        }

        @Override
        public void shutdown() {
            listener = null;
        }
    }
}
