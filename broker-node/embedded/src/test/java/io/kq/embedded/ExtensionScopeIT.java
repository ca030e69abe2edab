package io.kq.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.TestInstance.Lifecycle.PER_CLASS;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Which test classes share the cluster of a static {@link KqExtension}, and when it is closed. */
class ExtensionScopeIT {

    private static final List<EmbeddedKq> USED = new ArrayList<>();

    @BeforeEach
    void startAfresh() {
        USED.clear();
    }

    @AfterEach
    void allAreClosed() {
        assertThat(USED).isNotEmpty().noneMatch(kq -> kq.isRunning(0));
    }

    @Test
    void eachSubclassHasItsOwnClusterEvenInItsConstructor() {
        JUnitRun.pass(Subclass.class, PerClassSubclass.class);

        assertThat(USED).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void aConstructorThatFailsLeavesNoCluster() {
        assertThat(JUnitRun.failures(FailingConstructor.class))
                .extracting(Throwable::getMessage)
                .containsExactly("planted");
    }

    @Test
    void aSpringContextKeepsItsClusterUntilItIsClosed() {
        JUnitRun.pass(LoadsTheContext.class, HasAnotherContext.class, ClosesTheContext.class);

        assertThat(USED.get(2)).isSameAs(USED.get(0)).isNotSameAs(USED.get(1));
    }

    abstract static class Base {

        @RegisterExtension static final KqExtension KQ = new KqExtension();

        private final EmbeddedKq inConstructor = KQ.cluster();

        @Test
        void runs(EmbeddedKq kq) {
            assertThat(kq).isSameAs(inConstructor);
            assertThat(kq.isRunning(0)).isTrue();
            USED.add(kq);
        }
    }

    static class Subclass extends Base {}

    @TestInstance(PER_CLASS)
    static class PerClassSubclass extends Base {}

    @TestInstance(PER_CLASS)
    @ExtendWith(KqExtension.class)
    static class FailingConstructor {

        FailingConstructor(EmbeddedKq kq) {
            USED.add(kq);
            throw new IllegalStateException("planted");
        }

        @Test
        void isNotReached() {
            throw new AssertionError();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Application {}

    @SpringJUnitConfig(Application.class)
    abstract static class SpringBase extends Base {

        @DynamicPropertySource
        static void kafka(DynamicPropertyRegistry properties) {
            String servers = KQ.bootstrapServers();
            properties.add("servers", () -> servers);
        }

        @Test
        void theContextHasTheAddress(@Value("${servers}") String servers) {
            assertThat(servers).isEqualTo(KQ.bootstrapServers());
        }
    }

    @TestInstance(PER_CLASS)
    static class LoadsTheContext extends SpringBase {}

    @DirtiesContext
    @TestPropertySource(properties = "another=true")
    static class HasAnotherContext extends SpringBase {}

    @DirtiesContext
    static class ClosesTheContext extends SpringBase {}
}
