package io.kq.embedded.spring;

import io.kq.embedded.EmbeddedKq;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Gives a context the cluster of an annotation. Its equality is part of the context cache key. */
record AnnotationCustomizer(EmbeddedKqCluster annotation) implements ContextCustomizer {

    /** Named in {@code spring.factories}. */
    static final class Factory implements ContextCustomizerFactory {

        @Override
        public @Nullable ContextCustomizer createContextCustomizer(
                Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
            EmbeddedKqCluster annotation =
                    TestContextAnnotationUtils.findMergedAnnotation(
                            testClass, EmbeddedKqCluster.class);
            return annotation == null ? null : new AnnotationCustomizer(annotation);
        }
    }

    @Override
    public void customizeContext(
            ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        context.addBeanFactoryPostProcessor(
                new RefreshStart(beans -> attach(beans, context.getEnvironment())));
    }

    private void attach(DefaultListableBeanFactory beans, ConfigurableEnvironment environment) {
        // Such a context is never closed, so its cluster would stay.
        if (Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)) {
            throw new IllegalStateException(
                    "@EmbeddedKqCluster cannot be processed ahead of time; annotate the test class"
                            + " with Spring's DisabledInAotMode");
        }
        // In a hierarchy of contexts, the root has the cluster.
        if (!beans.containsBean(AnnotatedCluster.CLUSTER_BEAN)) {
            AnnotatedCluster started = AnnotatedCluster.start(annotation, environment);
            beans.registerDisposableBean(AnnotatedCluster.CLUSTER_BEAN, started.cluster()::close);
            started.beans().forEach(beans::registerSingleton);
        }
        EmbeddedKq cluster = beans.getBean(AnnotatedCluster.CLUSTER_BEAN, EmbeddedKq.class);
        MapPropertySource source =
                new MapPropertySource(
                        AnnotatedCluster.CLUSTER_BEAN,
                        ClusterProperties.of(cluster, annotation, environment));

        // The rank of the system properties that @EmbeddedKafka sets: above the application's
        // files, below the test's own properties.
        MutablePropertySources sources = environment.getPropertySources();
        String system = StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME;
        if (sources.contains(system)) {
            sources.addBefore(system, source);
        } else {
            sources.addFirst(source);
        }
    }
}
