package io.kq.metadata.raft;

import io.kq.protocol.HostNames;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.apache.ratis.thirdparty.io.grpc.internal.DnsNameResolverProvider;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC name resolver that lets Ratis connect to voters whose host names the standard DNS resolver
 * rejects because they are not valid in a URI ({@link HostNames#isRejectedByUri}). All other names
 * go to the standard resolver.
 *
 * <p>{@code LenientNames} does the same for kq's own channels. It cannot be reused here, because
 * Ratis builds its channels with a shaded copy of gRPC, whose types differ. That copy finds this
 * class through {@code META-INF/services}.
 */
public final class PeerNames extends NameResolverProvider {

    private final DnsNameResolverProvider standard = new DnsNameResolverProvider();

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return standard.priority() + 1;
    }

    @Override
    public String getDefaultScheme() {
        return standard.getDefaultScheme();
    }

    @Override
    public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
        String path = Objects.toString(target.getPath(), "");
        int colon = path.lastIndexOf(':');
        return colon > 0 && HostNames.isRejectedByUri(path.substring(1, colon))
                ? new Resolver(path.substring(1), args)
                : standard.newNameResolver(target, args);
    }

    /**
     * Resolves one host name. It needs no retry of its own, because gRPC calls {@link #refresh}
     * again, with backoff, after an error.
     */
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
