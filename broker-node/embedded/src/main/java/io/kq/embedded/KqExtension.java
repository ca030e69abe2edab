package io.kq.embedded;

import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs an {@link EmbeddedKq} around JUnit 5 or 6 tests, and passes it to methods that have a
 * parameter of that type.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final KqExtension KQ = new KqExtension(EmbeddedKq.builder().topic("orders", 3));
 * </pre>
 *
 * <p>In a static field, or with {@code @ExtendWith} on a class, the tests of the class and of its
 * nested classes share one cluster. In an instance field, or on a method, each test has its own.
 *
 * <p>With a static field in a base class, each subclass has its own cluster, unless subclasses run
 * in parallel or share a Spring context. Such a context keeps its cluster until it is closed.
 */
public final class KqExtension
        implements BeforeAllCallback,
                AfterAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                InvocationInterceptor,
                ParameterResolver {

    private final EmbeddedKq.Builder builder;
    private @Nullable EmbeddedKq cluster;

    /** The ids of the running classes and tests. {@link #cluster} is set while there are any. */
    private final Set<String> scopes = new HashSet<>();

    private final Map<Object, Retention> retentions = new HashMap<>();

    /** Creates an extension that runs one node with the default settings. */
    public KqExtension() {
        this(EmbeddedKq.builder());
    }

    /** Creates an extension that runs the cluster that {@code builder} describes. */
    public KqExtension(EmbeddedKq.Builder builder) {
        this.builder = builder;
    }

    /**
     * The cluster, from before the first {@code @BeforeAll} or {@code @BeforeEach} method of its
     * scope until after the last {@code @AfterEach} or {@code @AfterAll} method.
     */
    public synchronized EmbeddedKq cluster() {
        if (cluster == null) {
            throw new IllegalStateException(
                    "the cluster is not running: annotate the field with @RegisterExtension, and"
                            + " make it static to use it in @BeforeAll or in a constructor");
        }
        return cluster;
    }

    /** Short for {@code cluster().bootstrapServers()}. */
    public String bootstrapServers() {
        return cluster().bootstrapServers();
    }

    /**
     * Keeps the current cluster, if there is one, running after its scope has ended. This is for a
     * framework that caches the cluster's address between test classes; Spring needs no call.
     *
     * @param sharedWith whether a later test class gets this cluster instead of a new one
     * @return ends the retention, and closes the cluster if nothing else uses it
     */
    public synchronized Runnable retain(Predicate<Class<?>> sharedWith) {
        Object key = new Object();
        if (cluster != null) {
            retentions.put(key, new Retention(cluster, sharedWith));
        }
        return () -> release(key);
    }

    // TestInstancePreConstructCallback would need JUnit 5.9.
    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> invocation,
            ReflectiveInvocationContext<Constructor<T>> constructor,
            ExtensionContext context)
            throws Throwable {
        enterForConstructor(context);
        return invocation.proceed();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        enter(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        enter(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        leave(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        leave(context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == EmbeddedKq.class;
    }

    @Override
    public EmbeddedKq resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (parameter.getDeclaringExecutable() instanceof Constructor) {
            enterForConstructor(context);
        }
        return cluster();
    }

    private void enter(ExtensionContext context) {
        Optional<EmbeddedKq> retained = retainedFor(context.getRequiredTestClass());
        synchronized (this) {
            if (cluster == null) {
                cluster = retained.filter(this::isRetained).orElseGet(builder::start);
            }
            scopes.add(context.getUniqueId());
        }
    }

    /** Not under the lock: a framework that holds its own may be waiting in {@link #cluster}. */
    private Optional<EmbeddedKq> retainedFor(Class<?> testClass) {
        List<Retention> candidates;
        synchronized (this) {
            candidates = cluster == null ? List.copyOf(retentions.values()) : List.of();
        }
        return candidates.stream()
                .filter(retention -> retention.sharedWith().test(testClass))
                .map(Retention::cluster)
                .findFirst();
    }

    /** With one instance for the class, JUnit creates it before it calls {@link #beforeAll}. */
    private void enterForConstructor(ExtensionContext context) {
        if (context.getTestInstanceLifecycle().equals(Optional.of(Lifecycle.PER_CLASS))) {
            enter(context);
            context.getStore(Namespace.create(this, context.getUniqueId()))
                    .put(ScopeEnd.class, new ScopeEnd(() -> leave(context)));
        }
    }

    private synchronized void leave(ExtensionContext context) {
        EmbeddedKq ending = cluster;
        if (scopes.remove(context.getUniqueId()) && scopes.isEmpty() && ending != null) {
            cluster = null;
            if (isRetained(ending)) {
                ending.requireNoFaults();
            } else {
                ending.close();
            }
        }
    }

    private synchronized void release(Object key) {
        Retention ended = retentions.remove(key);
        if (ended != null && !ended.cluster().equals(cluster) && !isRetained(ended.cluster())) {
            ended.cluster().close();
        }
    }

    private boolean isRetained(EmbeddedKq candidate) {
        return retentions.values().stream().map(Retention::cluster).anyMatch(candidate::equals);
    }

    private record Retention(EmbeddedKq cluster, Predicate<Class<?>> sharedWith) {}

    /**
     * Closed by JUnit even if it could not create the instance, and so skips {@link #afterAll}.
     * Before 5.13 it closes only the deprecated type.
     */
    @SuppressWarnings("deprecation")
    private record ScopeEnd(Runnable action)
            implements AutoCloseable, ExtensionContext.Store.CloseableResource {

        @Override
        public void close() {
            action.run();
        }
    }
}
