package io.kq.client.rpc;

import io.kq.client.admin.Mirrors;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorTask;
import io.kq.protocol.rpc.MirrorCodec;
import io.kq.protocol.rpc.RejectionCodec;
import io.kq.runtime.RandomSource;
import io.kq.v1.GetMirrorTaskRequest;
import io.kq.v1.GetMirrorTaskResponse;
import io.kq.v1.ListMirrorsRequest;
import io.kq.v1.MirrorServiceGrpc;
import io.kq.v1.StartMirrorTaskRequest;
import io.kq.v1.StartMirrorTaskResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** {@link Mirrors} over {@code kq.v1.MirrorService}. */
public final class MirrorCalls implements Mirrors {

    private final UnaryCalls calls;
    private final RandomSource random;

    public MirrorCalls(UnaryCalls calls, RandomSource random) {
        this.calls = calls;
        this.random = random;
    }

    @Override
    public CompletableFuture<List<MirrorDescription>> list() {
        return list("");
    }

    private CompletableFuture<List<MirrorDescription>> list(String name) {
        return calls.callNewer(
                        MirrorServiceGrpc.getListMirrorsMethod(),
                        ListMirrorsRequest.newBuilder().setName(name).build())
                .thenApply(response ->
                        response.getMirrorsList().stream().map(MirrorCodec::fromProto).toList());
    }

    @Override
    public CompletableFuture<MirrorDescription> describe(String name) {
        return CompletableFuture.completedFuture(name)
                .thenApply(MirrorLink::requireName)
                .thenCompose(this::list)
                .thenApply(found -> found.get(0));
    }

    @Override
    public CompletableFuture<MirrorTask> run(
            String name, MirrorCommand command, Consumer<MirrorTask> progress) {
        Run run =
                new Run(
                        calls,
                        MirrorCodec.toProto(random.nextUuid(), name, command),
                        progress,
                        new CompletableFuture<>());
        run.start();
        return run.result();
    }

    private record Run(
            UnaryCalls calls,
            StartMirrorTaskRequest request,
            Consumer<MirrorTask> progress,
            CompletableFuture<MirrorTask> result) {

        void start() {
            follow(
                    calls.callNewer(MirrorServiceGrpc.getStartMirrorTaskMethod(), request)
                            .thenApply(StartMirrorTaskResponse::getTask));
        }

        private void follow(CompletableFuture<io.kq.v1.MirrorTask> call) {
            var unused =
                    call.thenApply(MirrorCodec::fromProto)
                            .thenAccept(this::onResponse)
                            .whenComplete((done, failure) -> {
                                if (failure != null) {
                                    onFailure(RejectionCodec.fromThrowable(failure));
                                }
                            });
        }

        private void onResponse(MirrorTask task) {
            if (task.done()) {
                result.complete(task);
            } else if (!result.isDone()) {
                progress.accept(task);
                GetMirrorTaskRequest poll =
                        GetMirrorTaskRequest.newBuilder()
                                .setRequestId(request.getRequestId())
                                .build();
                follow(
                        calls.call(MirrorServiceGrpc.getGetMirrorTaskMethod(), poll)
                                .thenApply(GetMirrorTaskResponse::getTask));
            }
        }

        private void onFailure(RejectedException failure) {
            if (failure.metadata().containsKey("task") && !result.isDone()) {
                start();
            } else {
                result.completeExceptionally(failure);
            }
        }
    }
}
