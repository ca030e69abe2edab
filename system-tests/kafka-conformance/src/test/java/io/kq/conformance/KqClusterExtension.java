package io.kq.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.junit.ClusterTestExtensions;
import org.apache.kafka.common.test.junit.RaftClusterInvocationContext;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/**
 * Gives each of Kafka's cluster tests an empty kq cluster. It replaces Kafka's own extension, and
 * uses that one only to read a test's annotations.
 */
public final class KqClusterExtension implements TestTemplateInvocationContextProvider {

    private final ClusterTestExtensions kafka = new ClusterTestExtensions();

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public boolean mayReturnZeroTestTemplateInvocationContexts(ExtensionContext context) {
        return true;
    }

    /**
     * Runs a test once for each distinct kq cluster. Kafka also repeats it with separate and
     * combined controllers, and with configs that kq does not have.
     */
    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
            ExtensionContext context) {
        NodePool pool =
                context.getParent()
                        .orElseThrow()
                        .getStore(ExtensionContext.Namespace.GLOBAL)
                        .getOrComputeIfAbsent(NodePool.class);
        Map<ClusterSpec, TestTemplateInvocationContext> invocations = new LinkedHashMap<>();
        for (var original : kafka.provideTestTemplateInvocationContexts(context).toList()) {
            ClusterConfig config = config(original);
            String method = context.getRequiredTestMethod().getName();
            ClusterSpec spec = ClusterSpec.of(context.getRequiredTestClass(), method, config);
            invocations.putIfAbsent(spec, new Invocation(config, spec, pool));
        }
        return invocations.values().stream();
    }

    private static ClusterConfig config(TestTemplateInvocationContext invocation) {
        try {
            Field config = RaftClusterInvocationContext.class.getDeclaredField("clusterConfig");
            config.setAccessible(true);
            return (ClusterConfig) config.get(invocation);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Kafka keeps a test's config elsewhere", e);
        }
    }

    private record Invocation(ClusterConfig config, ClusterSpec spec, NodePool pool)
            implements TestTemplateInvocationContext {
        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(new Lifecycle(config, spec, pool));
        }
    }

    /** Acquires the nodes when the test's constructor or method asks for its cluster. */
    private static final class Lifecycle implements AfterEachCallback, ParameterResolver {

        private final ClusterConfig config;
        private final ClusterSpec spec;
        private final NodePool pool;
        private final Socket deadEnd = new Socket();
        private Optional<Nodes> nodes = Optional.empty();

        Lifecycle(ClusterConfig config, ClusterSpec spec, NodePool pool) {
            this.config = config;
            this.spec = spec;
            this.pool = pool;
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == ClusterInstance.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            if (nodes.isEmpty()) {
                try {
                    deadEnd.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                nodes = Optional.of(pool.acquire(spec));
            }
            KqCluster cluster = new KqCluster(config, nodes.orElseThrow(), deadEnd);
            cluster.waitForReadyBrokers();
            cluster.waitForCoordinator();
            return cluster;
        }

        @Override
        public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
            deadEnd.close();
            if (nodes.isPresent()) {
                pool.release(nodes.get(), context.getExecutionException().isEmpty());
            }
        }
    }
}
