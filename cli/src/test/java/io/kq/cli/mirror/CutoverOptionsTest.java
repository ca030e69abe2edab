package io.kq.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;

class CutoverOptionsTest {

    static final class Promote {
        @Mixin MirrorArguments arguments = new MirrorArguments();

        @ArgGroup(validate = false)
        MirrorPromoteCommand.Options options = new MirrorPromoteCommand.Options();
    }

    /** picocli can start a new instance of a group. Without its topics, all would be promoted. */
    @Test
    void keepsOptionsThatAlternateBetweenGroups() {
        Promote parsed =
                CommandLine.populateCommand(
                        new Promote(), "-t a --fence old -o json -t b --timeout 5s".split(" "));

        assertThat(parsed.arguments.name).isEqualTo("old");
        assertThat(parsed.options.fence).isTrue();
        assertThat(parsed.options.cutover.topics).containsExactly("a", "b");
        assertThat(parsed.options.cutover.timeout()).isEqualTo(Duration.ofSeconds(5));
    }
}
