package io.kq.embedded.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.core.annotation.AliasFor;

/**
 * Starts a kq cluster for the application context of a Spring test. It replaces Spring Kafka's
 * {@code @EmbeddedKafka}, and has all its attributes.
 *
 * <pre>
 * &#64;SpringBootTest
 * &#64;EmbeddedKqCluster(topics = "orders")
 * class BillingTest {
 *     &#64;Autowired EmbeddedKq kq;
 * }
 * </pre>
 *
 * <p>The cluster starts before the context's first bean and stops after its last. Test classes that
 * share a context share the cluster, and the attributes are part of the context's cache key. The
 * context has the bean {@link io.kq.embedded.EmbeddedKq}, and also an {@code EmbeddedKafkaBroker}
 * if spring-kafka-test is on the class path.
 *
 * <p>A JUnit class without an application context gets a cluster of its own. Either type is then
 * available as a parameter, and the properties are system properties while the class runs.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(ContextlessExtension.class)
public @interface EmbeddedKqCluster {

    /** The same as {@link #count}. */
    @AliasFor("count")
    int value() default 1;

    /** The number of nodes, from 1 to 9. */
    @AliasFor("value")
    int count() default 1;

    /** The topics to create. They may contain placeholders, such as {@code ${orders.topic}}. */
    String[] topics() default {};

    /** The partitions of each of {@link #topics}, and the default of {@code num.partitions}. */
    int partitions() default 2;

    /**
     * One client port for each node, where 0 selects a free port. By default, all nodes get free
     * ports.
     */
    int[] ports() default {0};

    /**
     * Settings of a node or of a Kafka broker, as {@code key=value}. They may contain placeholders,
     * and override those of {@link #brokerPropertiesLocation}.
     */
    String[] brokerProperties() default {};

    /**
     * A resource with such settings, such as {@code classpath:broker.properties}. The location and
     * the values may contain placeholders.
     */
    String brokerPropertiesLocation() default "";

    /** The property that gets the addresses, besides {@code spring.embedded.kafka.brokers}. */
    String bootstrapServersProperty() default ClusterProperties.BOOTSTRAP_SERVERS;

    /**
     * The property that gets the schema registry's URL, besides {@code
     * spring.embedded.kq.schema-registry-url}; empty for none. A {@code mock://} URL is kept.
     */
    String schemaRegistryUrlProperty() default ClusterProperties.REGISTRY_URL;

    /** How many seconds {@code EmbeddedKafkaBroker} waits for a topic or for an assignment. */
    int adminTimeout() default 60;

    /** Has no effect: {@link io.kq.embedded.EmbeddedKq#stopNode} is always controlled. */
    boolean controlledShutdown() default false;

    /** Has no effect: kq has no ZooKeeper. */
    boolean kraft() default true;

    /** Has no effect. */
    int zookeeperPort() default 0;

    /** Has no effect. */
    int zkConnectionTimeout() default 0;

    /** Has no effect. */
    int zkSessionTimeout() default 0;
}
