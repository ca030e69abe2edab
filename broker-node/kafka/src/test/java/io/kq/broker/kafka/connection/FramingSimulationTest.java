package io.kq.broker.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kq.broker.kafka.connection.TestServer.Call;
import io.kq.broker.kafka.testing.Frames;
import io.kq.broker.kafka.testing.RandomRequests;
import io.kq.kafka.shaded.common.protocol.ApiKeys;
import io.kq.kafka.shaded.common.protocol.ApiMessage;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Random requests of all APIs and versions, intact or damaged, arrive in random pieces while
 * handlers complete in random order and the client pauses. {@code -Dkq.seeds} runs more seeds, and
 * {@code -Dkq.seed} repeats one.
 */
class FramingSimulationTest {

    private static final int SEEDS = Integer.getInteger("kq.seeds", 200);
    private static final List<ApiKeys> APIS = TestServer.apis().toList();

    @Test
    void intactRequestsAreDecodedExactlyAndAnsweredInOrder() {
        forEachSeed(run -> {
            run.deliver(run.stream());

            assertThat(run.server.failures).isEmpty();
            assertThat(run.decoded).isEqualTo(run.sent);
            assertThat(run.client.correlationIds())
                    .isEqualTo(IntStream.range(0, run.sent.size()).boxed().toList());
        });
    }

    @Test
    void damagedRequestsCostOnlyTheirOwnConnection() {
        List<String> reasons = new ArrayList<>();
        forEachSeed(run -> {
            byte[] stream = run.stream();
            int intact = run.random.nextInt(run.sent.size());
            run.deliver(run.damaged(stream, intact));

            assertThat(run.decoded.subList(0, intact)).isEqualTo(run.sent.subList(0, intact));
            assertThat(run.client.correlationIds().subList(0, intact))
                    .isEqualTo(IntStream.range(0, intact).boxed().toList());
            run.server.onCall = Call::respond;
            TestClient other = run.server.connect();
            other.sendProduce(10);
            assertThat(other.frames()).hasSize(1);
            run.server.advance(TimeoutPolicy.STALL_TIMEOUT);
            assertThat(run.server.failures).doesNotContain("INTERNAL");
            reasons.addAll(run.server.failures);
        });
        if (Long.getLong("kq.seed") == null) {
            assertThat(reasons)
                    .contains(
                            "MALFORMED_REQUEST",
                            "REQUEST_TOO_LARGE",
                            "REQUEST_STALLED",
                            "UNSUPPORTED_REQUEST");
        }
    }

    private static void forEachSeed(Consumer<Run> test) {
        Long only = Long.getLong("kq.seed");
        for (long i = 0; i < (only == null ? SEEDS : 1); i++) {
            long seed = only == null ? i : only;
            try (TestServer server = new TestServer()) {
                test.accept(new Run(server, new SplittableRandom(seed)));
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("failed with -Dkq.seed=" + seed, e);
            }
        }
    }

    private static final class Run {
        final TestServer server;
        final TestClient client;
        final SplittableRandom random;
        final List<ByteString> sent = new ArrayList<>();
        final List<ByteString> decoded = new ArrayList<>();
        final List<Integer> frameStarts = new ArrayList<>();

        Run(TestServer server, SplittableRandom random) {
            this.server = server;
            this.client = server.connect();
            this.random = random;
        }

        byte[] stream() {
            ByteArrayOutputStream stream = new ByteArrayOutputStream();
            for (int id = 0, count = 1 + random.nextInt(20); id < count; id++) {
                ApiKeys api =
                        random.nextBoolean()
                                ? ApiKeys.PRODUCE
                                : APIS.get(random.nextInt(APIS.size()));
                short version =
                        (short) random.nextInt(api.oldestVersion(), api.latestVersion(false) + 1);
                ApiMessage request = new RandomRequests(random).request(api, version);
                sent.add(contents(request, version));
                frameStarts.add(stream.size());
                stream.writeBytes(Frames.request(request, version, id, "fuzz"));
            }
            return stream.toByteArray();
        }

        private static ByteString contents(ApiMessage request, short version) {
            return ByteString.copyFrom(Frames.request(request, version, 0, ""));
        }

        /** Most of the structure is near the start of a frame. */
        byte[] damaged(byte[] stream, int frame) {
            int position =
                    Math.min(
                            stream.length - 1,
                            frameStarts.get(frame) + random.nextInt(1 << random.nextInt(1, 8)));
            if (random.nextInt(5) == 0) {
                return Arrays.copyOf(stream, position);
            }
            int end = Math.min(stream.length, position + 1 + random.nextInt(4));
            for (int i = position; i < end; i++) {
                int[] values = {0, 0x7f, 0x80, 0xff, random.nextInt(256)};
                stream[i] = (byte) values[random.nextInt(values.length)];
            }
            return stream;
        }

        void deliver(byte[] stream) {
            server.onCall =
                    call -> decoded.add(contents(call.request().body(), call.request().version()));
            for (int position = 0; position < stream.length; ) {
                int size = 1 + random.nextInt(1 << random.nextInt(18));
                int end = Math.min(stream.length, position + size);
                client.sendBytes(Arrays.copyOfRange(stream, position, end));
                position = end;
                client.reads(random.nextInt(4) != 0);
                if (!server.calls.isEmpty() && random.nextBoolean()) {
                    server.calls.get(random.nextInt(server.calls.size())).respond();
                }
            }
            client.reads(true);
            for (int i = 0; i < server.calls.size(); i++) {
                server.calls.get(i).respond();
                server.advance(Duration.ZERO);
            }
        }
    }
}
