package io.kq.embedded.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.kq.embedded.EmbeddedKq;
import io.kq.embedded.JUnitRun;
import io.kq.runtime.FreePorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** With Spring alone. The project {@code examples/spring-boot} has the tests with Spring Boot. */
class EmbeddedKqClusterIT {

    private static final String SERVERS = "spring.kafka.bootstrap-servers";
    private static final String REGISTRY = "spring.kafka.properties.schema.registry.url";
    private static final String PRODUCERS = "spring.kafka.producer.properties.schema.registry.url";
    private static final String CONSUMERS = "spring.kafka.consumer.properties.schema.registry.url";
    private static final int PORT = FreePorts.next();

    private static final List<EmbeddedKq> USED = new ArrayList<>();
    private static final List<Boolean> RUNNING_AT_DESTROY = new ArrayList<>();

    @BeforeEach
    void startAfresh() {
        USED.clear();
        RUNNING_AT_DESTROY.clear();
    }

    @AfterEach
    void allAreClosed() {
        assertThat(USED).noneMatch(kq -> kq.isRunning(0));
        assertThat(System.getProperty(SERVERS)).isNull();
    }

    @Test
    void theClusterLivesAsLongAsTheContextAndItsAttributesAreInTheCacheKey() {
        JUnitRun.pass(LoadsTheContext.class, HasOtherAttributes.class, ClosesTheContext.class);

        assertThat(USED.get(2)).isSameAs(USED.get(0)).isNotSameAs(USED.get(1));
        assertThat(RUNNING_AT_DESTROY).containsExactly(true, true);
    }

    @Test
    void aContextThatFailsToStartLeavesNoCluster() {
        assertThat(JUnitRun.failures(Broken.class).get(0)).hasRootCauseMessage("planted");

        assertThat(USED).hasSize(1);
        assertThat(RUNNING_AT_DESTROY).containsExactly(true);
    }

    @Test
    void theAttributesApply() {
        JUnitRun.pass(Configured.class);
    }

    @Test
    void aHierarchyOfContextsHasOneCluster() {
        JUnitRun.pass(Hierarchy.class);
    }

    @Test
    void aClassWithoutAContextHasItsOwnCluster() {
        JUnitRun.pass(Contextless.class);

        assertThat(USED).containsExactly(USED.get(0), USED.get(0));
    }

    @Test
    void badAttributesFailTheTest() {
        assertThat(JUnitRun.failures(Misspelt.class).get(0))
                .hasMessageContaining("did you mean offsets.topic.replication.factor?");
        assertThat(JUnitRun.failures(TooFewPorts.class).get(0))
                .hasMessage("ports must have one port for each of the 3 nodes, not [0, 0]");
        assertThat(JUnitRun.failures(MissingFile.class).get(0))
                .hasMessageContaining("brokerPropertiesLocation classpath:none");
    }

    @Test
    void aheadOfTimeProcessingStartsNoCluster() {
        System.setProperty(AbstractAotProcessor.AOT_PROCESSING, "true");
        try {
            assertThat(JUnitRun.failures(AheadOfTime.class).get(0))
                    .rootCause()
                    .hasMessageContaining("cannot be processed ahead of time");
        } finally {
            System.clearProperty(AbstractAotProcessor.AOT_PROCESSING);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Application {

        /** Like a Kafka client, it does not declare that it depends on the cluster. */
        @Bean
        DisposableBean client(ApplicationContext context) {
            EmbeddedKq kq = context.getBean(EmbeddedKq.class);
            return () -> RUNNING_AT_DESTROY.add(kq.isRunning(0));
        }
    }

    @SpringJUnitConfig(Application.class)
    @EmbeddedKqCluster
    abstract static class Base {

        @Test
        void hasTheProperties(@Autowired EmbeddedKq kq, @Autowired Environment properties) {
            USED.add(kq);
            assertThat(kq.isRunning(0)).isTrue();
            assertThat(properties.getProperty(SERVERS))
                    .isEqualTo(properties.getProperty("spring.embedded.kafka.brokers"))
                    .isEqualTo(kq.bootstrapServers());
            assertThat(properties.getProperty(REGISTRY)).isEqualTo(kq.schemaRegistryUrl());
        }
    }

    static class LoadsTheContext extends Base {}

    @DirtiesContext
    @EmbeddedKqCluster(partitions = 1)
    static class HasOtherAttributes extends Base {}

    @DirtiesContext
    static class ClosesTheContext extends Base {}

    @Configuration(proxyBeanMethods = false)
    static class BrokenBean {

        @Bean
        Object broken(EmbeddedKq kq, DisposableBean client) {
            USED.add(kq);
            throw new IllegalStateException("planted");
        }
    }

    @ContextConfiguration(classes = BrokenBean.class)
    static class Broken extends Base {}

    @DirtiesContext
    @ContextHierarchy(@ContextConfiguration(classes = Application.class))
    static class Hierarchy extends Base {

        @Test
        void theParentHasIt(ApplicationContext context) {
            assertThat(context.getParent()).isNotNull();
            assertThat(context.containsLocalBean("embeddedKq")).isFalse();
        }
    }

    /** Stands for {@code application.properties}. */
    static class ApplicationFile
            implements ApplicationContextInitializer<ConfigurableApplicationContext> {

        @Override
        public void initialize(ConfigurableApplicationContext context) {
            Map<String, Object> values =
                    Map.of(
                            "shop.servers",
                            "production",
                            "spring.kafka.producer.properties[schema.registry.url]",
                            "${SET_IN_PRODUCTION}",
                            CONSUMERS,
                            "mock://scope");
            context.getEnvironment()
                    .getPropertySources()
                    .addLast(new MapPropertySource("file", values));
        }
    }

    @DirtiesContext
    @SpringJUnitConfig(classes = Application.class, initializers = ApplicationFile.class)
    @TestPropertySource(properties = {"shop.topic=orders", REGISTRY + "=of-the-test"})
    @EmbeddedKqCluster(
            topics = "${shop.topic}",
            partitions = 3,
            bootstrapServersProperty = "shop.servers",
            brokerPropertiesLocation = "classpath:broker.properties",
            brokerProperties = {
                "listeners=PLAINTEXT://localhost:${shop.port}",
                "log.dir=not-used",
                "offsets.topic.replication.factor = 1",
                "message.max.bytes=5000"
            })
    static class Configured {

        @Autowired EmbeddedKq kq;

        @DynamicPropertySource
        static void port(DynamicPropertyRegistry properties) {
            properties.add("shop.port", () -> PORT);
        }

        @Test
        void thePropertiesRankBetweenTheApplicationsAndTheTests(@Autowired Environment values) {
            assertThat(values.getProperty("shop.servers")).isEqualTo("127.0.0.1:" + PORT);
            assertThat(values.getProperty(REGISTRY)).isEqualTo("of-the-test");
            assertThat(values.getProperty(PRODUCERS)).isEqualTo(kq.schemaRegistryUrl());
            assertThat(values.getProperty(CONSUMERS)).isEqualTo("mock://scope");
        }

        @Test
        void theNodeHasTheTopicsAndSettings() throws Exception {
            ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "0");
            try (Admin admin = Admin.create(kq.clientProperties())) {
                var topics = admin.describeTopics(List.of("orders")).allTopicNames().get();
                Config config =
                        requireNonNull(admin.describeConfigs(List.of(node)).all().get().get(node));

                assertThat(requireNonNull(topics.get("orders")).partitions()).hasSize(3);
                assertThat(config.get("num.partitions").value()).isEqualTo("3");
                assertThat(config.get("message.max.bytes").value()).isEqualTo("5000");
                assertThat(config.get("delete.topic.enable").value()).isEqualTo("false");
            }
        }

        @Test
        void anotherClusterOnThePortNamesTheLikelyCause(@Autowired Environment values) {
            EmbeddedKqCluster same = Configured.class.getAnnotation(EmbeddedKqCluster.class);

            assertThatIllegalStateException()
                    .isThrownBy(() -> AnnotatedCluster.start(same, values))
                    .withMessageContainingAll("port " + PORT, "@DirtiesContext");
        }
    }

    @EmbeddedKqCluster(topics = "orders")
    static class Contextless {

        @Test
        void hasParametersAndSystemProperties(EmbeddedKq kq, EmbeddedKafkaBroker broker) {
            USED.add(kq);
            assertThat(System.getProperty(SERVERS)).isEqualTo(broker.getBrokersAsString());
            assertThat(broker.addTopicsWithResults("orders", "new"))
                    .containsEntry("new", null)
                    .hasEntrySatisfying(
                            "orders", e -> assertThat(e).hasMessageContaining("already exists"));
            assertThat(broker.getTopics()).containsExactly("new", "orders");
        }

        @Nested
        class Inner {

            @Test
            void hasTheSame(EmbeddedKq kq) {
                USED.add(kq);
                assertThat(kq.isRunning(0)).isTrue();
            }
        }
    }

    abstract static class NotReached {

        @Test
        void isNotReached() {
            throw new AssertionError();
        }
    }

    @EmbeddedKqCluster(brokerProperties = "offsets.topic.replication.factr=1")
    static class Misspelt extends NotReached {}

    @EmbeddedKqCluster(
            value = 3,
            ports = {0, 0})
    static class TooFewPorts extends NotReached {}

    @EmbeddedKqCluster(brokerPropertiesLocation = "classpath:none")
    static class MissingFile extends NotReached {}

    @SpringJUnitConfig(Application.class)
    @EmbeddedKqCluster(topics = "never-created")
    static class AheadOfTime extends NotReached {}
}
