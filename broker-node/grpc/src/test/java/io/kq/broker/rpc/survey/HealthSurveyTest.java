package io.kq.broker.rpc.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.broker.capacity.Store;
import io.kq.broker.capacity.Stores;
import io.kq.broker.census.PartitionCensus;
import io.kq.broker.census.Scans;
import io.kq.broker.doubles.AnsweringChannel;
import io.kq.broker.doubles.HandMadeMetadata;
import io.kq.broker.health.Finding;
import io.kq.broker.health.FindingKind;
import io.kq.broker.health.LocalHealth;
import io.kq.broker.health.NodeReport;
import io.kq.broker.health.RaftView;
import io.kq.broker.partition.ReplicaCondition;
import io.kq.internal.v1.DescribeNodeRequest;
import io.kq.internal.v1.DescribeNodeResponse;
import io.kq.internal.v1.DescribeStorageResponse;
import io.kq.log.disk.DiskHealth;
import io.kq.metadata.MetadataSource;
import io.kq.metadata.balancer.StalledMove;
import io.kq.metadata.controller.Unreachable;
import io.kq.metadata.image.MetadataImage;
import io.kq.protocol.ErrorCode;
import io.kq.protocol.RejectedException;
import io.kq.protocol.TopicPartition;
import io.kq.runtime.ManualClock;
import io.kq.runtime.ManualEventLoop;
import io.kq.runtime.Usage;
import io.kq.runtime.heap.MemoryPlan;
import io.kq.v1.DataDirectory;
import io.kq.v1.DataDirectoryState;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 0 asks broker 1. */
class HealthSurveyTest {

    private static final Duration WAIT = Duration.ofSeconds(10);

    private final HandMadeMetadata metadata = new HandMadeMetadata();
    private final ManualClock clock = new ManualClock();
    private final ManualEventLoop timers = new ManualEventLoop(clock);
    private Function<Object, Object> other = request -> report(0);
    private final HealthSurvey survey =
            new HealthSurvey(
                    new LocalHealth(
                            0,
                            new Controlled(metadata),
                            Optional::empty,
                            () -> false,
                            List::of,
                            partition -> ReplicaCondition.OPEN,
                            Map.of(),
                            new PartitionCensus(0, metadata::image),
                            new Stores(MemoryPlan.PROCESS),
                            List::of,
                            List.of(),
                            List.of()),
                    node -> Optional.of(new AnsweringChannel(request -> other.apply(request))),
                    new Scans(Runnable::run),
                    timers,
                    clock);

    /** The same metadata with node 2, which is not asked, as the active controller. */
    private record Controlled(MetadataSource source) implements MetadataSource {

        @Override
        public MetadataImage image() {
            return source.image();
        }

        @Override
        public Controller controller() {
            return new Controller(2, 1);
        }

        @Override
        public AutoCloseable subscribe(MetadataSubscriber subscriber) {
            return source.subscribe(subscriber);
        }

        @Override
        public AutoCloseable subscribeController(ControllerSubscriber subscriber) {
            return source.subscribeController(subscriber);
        }
    }

    @BeforeEach
    void twoBrokers() {
        metadata.broker(0, 9092, 1);
        metadata.broker(1, 9092, 1);
    }

    private static DescribeNodeResponse report(int openingLogs) {
        return DescribeNodeResponse.newBuilder().setOpeningLogCount(openingLogs).build();
    }

    private CompletableFuture<List<FindingKind>> assess() {
        return survey.assess(topic -> true, WAIT)
                .thenApply(found -> found.findings().stream().map(Finding::kind).toList());
    }

    private void pass(Duration time) {
        clock.advance(time);
        timers.runDue();
    }

    @Test
    void aNodeOfAnOlderVersionIsJudgedByItsDirectoriesAlone() {
        DataDirectory full =
                DataDirectory.newBuilder()
                        .setState(DataDirectoryState.DATA_DIRECTORY_STATE_FULL)
                        .build();
        other =
                request -> {
                    if (request instanceof DescribeNodeRequest) {
                        throw new RejectedException(ErrorCode.UNSUPPORTED, "no such method");
                    }
                    return DescribeStorageResponse.newBuilder().addDirectories(full).build();
                };
        assertThat(assess()).isCompletedWithValue(List.of(FindingKind.DIRECTORY_FULL));
    }

    @Test
    void anyOtherFailureIsNotMistakenForAnOlderVersion() {
        other =
                request -> {
                    if (request instanceof DescribeNodeRequest) {
                        throw new RejectedException(ErrorCode.DEADLINE_EXCEEDED, "too slow");
                    }
                    return DescribeStorageResponse.getDefaultInstance();
                };
        assertThat(assess()).isCompletedWithValue(List.of(FindingKind.BROKER_UNRESPONSIVE));
    }

    @Test
    void aBriefFindingIsWaitedOut() {
        other = request -> report(3);
        CompletableFuture<List<FindingKind>> answer = assess();
        assertThat(answer).isNotDone();

        other = request -> report(0);
        pass(Duration.ofSeconds(1));
        assertThat(answer).isCompletedWithValue(List.of());
    }

    @Test
    void aLastingFindingDelaysOnlyTheFirstCallers() {
        other = request -> report(3);
        CompletableFuture<List<FindingKind>> answer = assess();

        pass(HealthSurvey.SETTLE_MAX);
        assertThat(answer).isCompletedWithValue(List.of(FindingKind.LOGS_OPENING));
        assertThat(assess()).isCompletedWithValue(List.of(FindingKind.LOGS_OPENING));
    }

    @Test
    void everyFactOfAReportSurvivesTheWire() {
        RaftView shard =
                new RaftView(3, 1, 7, List.of(new RaftView.Member(1, new UUID(4, 5), true, 9)));
        NodeReport report =
                new NodeReport(
                        1,
                        Arrays.stream(DiskHealth.values())
                                .map(state ->
                                        new NodeReport.Directory(
                                                "/" + state,
                                                state,
                                                "why",
                                                2,
                                                state == DiskHealth.WRITABLE))
                                .toList(),
                        Optional.of(
                                new NodeReport.Details(
                                        -1,
                                        List.of(shard),
                                        Map.of("zstd", "noexec"),
                                        6,
                                        List.of(new TopicPartition("t", 8)),
                                        List.of(
                                                new StalledMove(
                                                        new TopicPartition("u", 9),
                                                        List.of(3, 4),
                                                        2)),
                                        Map.of(3, Unreachable.NODE_PORT, 4, Unreachable.METADATA))),
                        Map.of(Store.OFFSETS, new Usage(3, 4)));

        assertThat(NodeReportCodec.fromProto(1, NodeReportCodec.toProto(report))).isEqualTo(report);
    }

    @Test
    void showsTheFindingsThatAnotherNodeMadeByItself() {
        Finding own = new Finding(FindingKind.REPLICA_DAMAGED, 2, "what", "why", List.of("how"));
        other =
                request ->
                        NodeReportCodec.toProto(
                                NodeReportCodec.fromProto(1, report(0)).withFindings(List.of(own)));

        assertThat(survey.assess(topic -> true, WAIT).join().findings()).contains(own);
    }

    @Test
    void aFindingOfANewerNodeIsAProblem() {
        var response = report(0).toBuilder();
        response.addFindingsBuilder().setCode("new_code").setCount(1).setProblem("what");
        response.addFindingsBuilder().setCode("new_note").setProblem("advice").setNote(true);
        other = request -> response.build();

        assertThat(survey.assess(topic -> true, WAIT).join().problems())
                .extracting(Finding::problem)
                .contains("what")
                .doesNotContain("advice");
    }

    @Test
    void aDirectoryStateOfANewerNodeIsNotWritable() {
        var response = report(0).toBuilder().clearDirectories();
        response.addDirectoriesBuilder().setPath("/data").setStateValue(999);

        assertThat(NodeReportCodec.fromProto(1, response.build()).directories())
                .extracting(NodeReport.Directory::state)
                .containsExactly(DiskHealth.FAILED);
    }
}
