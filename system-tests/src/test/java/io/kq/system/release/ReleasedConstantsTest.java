package io.kq.system.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kq.protocol.KnownValues;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorPartition;
import io.kq.protocol.mirror.MirrorSelection;
import io.kq.protocol.rpc.MirrorCodec;
import io.kq.protocol.scram.ScramMechanism;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The Java client of 0.4.0 fails on a mirror state, skipped part or SCRAM mechanism that it does
 * not know. A new one needs a new field, and the existing field keeps a value of that release.
 */
class ReleasedConstantsTest {

    private static final Path API = Path.of("src/test/resources/release/api-fd154c69.txt.gz");
    private static final Pattern CONSTANT = Pattern.compile("static final (\\w+):");

    @Test
    void everyMirrorStateIsSentAsOneOfTheRelease() throws IOException {
        assertThat(KnownValues.of(MirrorLink.State.class))
                .map(ReleasedConstantsTest::sent)
                .isSubsetOf(released(MirrorLink.State.class));
        assertThatThrownBy(() -> sent(MirrorLink.State.UNKNOWN))
                .isInstanceOf(RejectedException.class);
    }

    @Test
    void everyPartitionStateIsSentAsOneOfTheRelease() throws IOException {
        MirrorPartition partition = MirrorPartition.unavailable(new TopicPartition("t", 0), "");
        assertThat(Stream.of(MirrorPartition.State.values()))
                .map(state -> MirrorCodec.toProto(partition.in(state, "")).getState())
                .isSubsetOf(released(MirrorPartition.State.class));
    }

    @Test
    void theStateOfANewerLeaderIsNotForwarded() throws IOException {
        var reported = io.kq.v1.MirrorPartition.newBuilder().setTopic("t").setState("NEW").build();
        assertThat(MirrorCodec.toProto(MirrorCodec.fromProto(reported)).getState())
                .isIn(released(MirrorPartition.State.class));
    }

    @Test
    void everySkippedPartIsSentAsOneOfTheRelease() throws IOException {
        var all = EnumSet.allOf(MirrorSelection.Part.class);
        var selection =
                new MirrorSelection(List.of(), List.of(), List.of(), List.of(), all, false, 0);
        assertThat(MirrorCodec.toProto(selection).getSkippedList())
                .isSubsetOf(released(MirrorSelection.Part.class));
    }

    @Test
    void scramMechanismsAreThoseOfTheRelease() throws IOException {
        assertThat(Stream.of(ScramMechanism.values()))
                .map(Enum::name)
                .isSubsetOf(released(ScramMechanism.class));
    }

    private static String sent(MirrorLink.State state) {
        var mirror =
                new MirrorDescription(
                        "m", "", state, MirrorSelection.ALL, List.of(), List.of(), -1);
        return MirrorCodec.toProto(mirror).getState();
    }

    private static List<String> released(Class<? extends Enum<?>> type) throws IOException {
        return Objects.requireNonNull(ApiSignatures.read(API).get(type.getName())).stream()
                .flatMap(line -> CONSTANT.matcher(line).results())
                .map(constant -> constant.group(1))
                .toList();
    }
}
