package io.kq.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A program written against a release compiles and links against this version. {@code
 * system-tests/release/write-signatures.sh} writes a release's signatures.
 */
public class ReleasedApiTest {

    @ParameterizedTest
    @ValueSource(strings = {"8bd07945", "69bc52e2", "183cc229", "fd154c69", "23a0b86b8"})
    void everyReleasedTypeKeepsItsSignatures(String release) throws IOException {
        Map<String, Set<String>> api =
                ApiSignatures.read(
                        Path.of("src/test/resources/release/api-" + release + ".txt.gz"));
        assertThat(api).containsKeys("io.kq.client.KqProducer", "io.kq.v1.LogServiceGrpc");
        List<String> breaks = new ArrayList<>();
        api.forEach((name, released) -> {
            try {
                ApiSignatures.breaks(released, ApiSignatures.load(name))
                        .forEach(how -> breaks.add(name + ": " + how));
            } catch (ClassNotFoundException e) {
                breaks.add(name + ": removed");
            }
        });
        assertThat(breaks).isEmpty();
    }

    @Test
    void onlyAdditionsWithADefaultAreCompatible() {
        Set<String> released = ApiSignatures.of(Released.class, false);
        assertThat(ApiSignatures.breaks(released, WithDefault.class)).isEmpty();
        assertThat(ApiSignatures.breaks(released, WithAbstract.class))
                .containsExactly("must now be implemented: abstract close(): void");
        assertThat(ApiSignatures.breaks(released, WithOtherElement.class))
                .contains("removed or changed: names(): java.util.List<java.lang.String>");
        assertThat(ApiSignatures.breaks(released, WithException.class))
                .contains("removed or changed: names(): java.util.List<java.lang.String>");
        assertThat(ApiSignatures.breaks(released, Hidden.class))
                .containsExactly("no longer public");
    }

    public interface Released {
        List<String> names();
    }

    public interface WithDefault extends Released {
        default void close() {}
    }

    public interface WithAbstract extends Released {
        void close();
    }

    public interface WithOtherElement {
        List<Integer> names();
    }

    public interface WithException {
        List<String> names() throws IOException;
    }

    interface Hidden extends Released {}
}
