package io.kq.embedded;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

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
 */
public final class KqExtension
        implements BeforeAllCallback,
                AfterAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                ParameterResolver {

    private final EmbeddedKq.Builder builder;
    private @Nullable EmbeddedKq cluster;

    /** The id of the class or test that started the cluster, and so stops it. */
    private String owner = "";

    /** For one node with the default settings. */
    public KqExtension() {
        this(EmbeddedKq.builder());
    }

    /** For the cluster that {@code builder} describes. */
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
        return cluster();
    }

    private synchronized void enter(ExtensionContext context) {
        if (cluster == null) {
            cluster = builder.start();
            owner = context.getUniqueId();
        }
    }

    private synchronized void leave(ExtensionContext context) {
        EmbeddedKq ending = cluster;
        if (ending != null && owner.equals(context.getUniqueId())) {
            cluster = null;
            ending.close();
        }
    }
}
