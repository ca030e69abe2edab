package io.kq.embedded.spring;

import io.kq.embedded.EmbeddedKq;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Runs the cluster of an annotated JUnit class that has no application context. Its nested classes
 * share the cluster, unless they have an annotation of their own.
 */
final class ContextlessExtension implements BeforeAllCallback, ParameterResolver {

    @Override
    public void beforeAll(ExtensionContext context) {
        if (!hasApplicationContext(context)) {
            var _ = cluster(context);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return (type == EmbeddedKq.class || type.getName().equals(AnnotatedCluster.BROKER_TYPE))
                && !hasApplicationContext(context);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return cluster(context).beans().values().stream()
                .filter(parameter.getParameter().getType()::isInstance)
                .findFirst()
                .orElseThrow();
    }

    /** Those of the test's class and the classes around it, innermost first. */
    private static Stream<ExtensionContext> classContexts(ExtensionContext context) {
        return Stream.iterate(
                        Optional.of(context),
                        Optional::isPresent,
                        inner -> inner.flatMap(ExtensionContext::getParent))
                .map(Optional::orElseThrow)
                .filter(one -> one.getTestClass().isPresent() && one.getTestMethod().isEmpty());
    }

    private static boolean hasApplicationContext(ExtensionContext context) {
        return classContexts(context)
                .map(ExtensionContext::getRequiredTestClass)
                .flatMap(type ->
                        AnnotationSupport.findRepeatableAnnotations(type, ExtendWith.class)
                                .stream())
                .flatMap(extensions -> Arrays.stream(extensions.value()))
                .anyMatch(SpringExtension.class::isAssignableFrom);
    }

    private static AnnotatedCluster cluster(ExtensionContext context) {
        for (ExtensionContext owner : classContexts(context).toList()) {
            Class<?> type = owner.getRequiredTestClass();
            EmbeddedKqCluster annotation =
                    AnnotatedElementUtils.findMergedAnnotation(type, EmbeddedKqCluster.class);
            if (annotation != null) {
                Store store = owner.getStore(Namespace.create(ContextlessExtension.class));
                Running running = store.get(type, Running.class);
                if (running == null) {
                    running = new Running(annotation);
                    store.put(type, running);
                }
                return running.started;
            }
        }
        throw new IllegalStateException("no @EmbeddedKqCluster on " + context.getDisplayName());
    }

    /** JUnit closes it after the class. Before 5.13 it closes only the deprecated type. */
    @SuppressWarnings("deprecation")
    private static final class Running implements AutoCloseable, Store.CloseableResource {

        private final AnnotatedCluster started;
        private final Map<String, @Nullable String> replaced = new HashMap<>();

        Running(EmbeddedKqCluster annotation) {
            StandardEnvironment environment = new StandardEnvironment();
            started = AnnotatedCluster.start(annotation, environment);
            ClusterProperties.of(started.cluster(), annotation, environment)
                    .forEach((key, value) ->
                            replaced.put(key, System.setProperty(key, value.toString())));
        }

        @Override
        public void close() {
            replaced.forEach((key, value) -> {
                if (value == null) {
                    System.clearProperty(key);
                } else {
                    System.setProperty(key, value);
                }
            });
            started.cluster().close();
        }
    }
}
