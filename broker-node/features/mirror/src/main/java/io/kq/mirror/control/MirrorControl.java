package io.kq.mirror.control;

import io.kq.broker.health.Finding;
import io.kq.broker.request.schema.LazyRegistry;
import io.kq.metadata.MetadataQuorum;
import io.kq.metadata.image.MirrorsImage;
import io.kq.mirror.local.LocalController;
import io.kq.mirror.local.NodeCluster;
import io.kq.mirror.schemas.SchemaLoop;
import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.source.SourceException;
import io.kq.mirror.sync.Leaders;
import io.kq.mirror.sync.Target;
import io.kq.mirror.work.Cancellation;
import io.kq.mirror.work.Task;
import io.kq.mirror.work.Tasks;
import io.kq.mirror.work.Worker;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorCommand;
import io.kq.protocol.mirror.MirrorDescription;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorTask;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Describes mirrors and runs commands on the active controller. Any thread; never blocks. */
public final class MirrorControl {

    private static final Logger LOG = LoggerFactory.getLogger(MirrorControl.class);

    private final LocalController controller;
    private final LazyRegistry registry;
    private final Leaders leaders;
    private final Tasks tasks;
    private final Map<String, LinkStatus> statuses = new ConcurrentHashMap<>();

    /** By mirror, the one task that changes it. */
    private final Map<String, Task> changing = new ConcurrentHashMap<>();

    public MirrorControl(LocalController controller, LazyRegistry registry, Leaders leaders) {
        this.controller = controller;
        this.registry = registry;
        this.leaders = leaders;
        this.tasks = new Tasks(controller.clock());
    }

    public boolean isActive() {
        return controller.quorum().get().filter(MetadataQuorum::isActiveController).isPresent();
    }

    /** Drops abandoned tasks and deleted mirrors. */
    public void tidy() {
        tasks.expire();
        statuses.keySet()
                .removeIf(name ->
                        !changing.containsKey(name)
                                && controller.image().mirrors().link(name).isEmpty());
    }

    public void close() {
        tasks.close();
    }

    public void resign() {
        tasks.cancelAll();
        statuses.clear();
    }

    public Worker.Loop syncLoop(MirrorLink link, Cancellation cancellation) {
        return new SyncLoop(target(link.name(), cancellation), link, status(link.name()));
    }

    public Worker.Loop schemaLoop(MirrorLink link, Cancellation cancellation) {
        return new SchemaLoop(target(link.name(), cancellation), status(link.name()).schemas());
    }

    private Target target(String mirror, Cancellation cancellation) {
        return new Target(
                new NodeCluster(controller, registry, cancellation), leaders, mirror, cancellation);
    }

    private LinkStatus status(String mirror) {
        return statuses.computeIfAbsent(mirror, name -> new LinkStatus());
    }

    /** See {@link io.kq.mirror.schemas.SchemaSync#pollAge}. */
    public Optional<Duration> schemaPollAge(String mirror, OptionalInt awaitedId) {
        return Optional.ofNullable(statuses.get(mirror))
                .flatMap(status -> status.schemas().pollAge(controller.clock(), awaitedId));
    }

    public List<Finding> findings() {
        return statuses.values().stream().flatMap(status -> status.findings().stream()).toList();
    }

    /** One mirror, or all if the name is empty. */
    public CompletableFuture<List<MirrorDescription>> describe(String name) {
        MirrorsImage mirrors = controller.image().mirrors();
        Collection<MirrorLink> links =
                name.isEmpty()
                        ? mirrors.links().values()
                        : List.of(mirrors.require(MirrorLink.requireName(name)));
        List<CompletableFuture<MirrorDescription>> all =
                links.stream()
                        .map(link ->
                                status(link.name())
                                        .describe(
                                                link,
                                                controller.image(),
                                                controller.clock(),
                                                leaders)
                                        .thenApply(status(link.name()).deviations()::addTo))
                        .toList();
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> all.stream().map(CompletableFuture::join).toList());
    }

    public CompletableFuture<MirrorTask> start(UUID id, String mirror, MirrorCommand command) {
        String name = MirrorLink.requireName(mirror);
        return tasks.start(id, task -> run(id, name, command, task));
    }

    public CompletableFuture<MirrorTask> poll(UUID id) {
        return tasks.poll(id);
    }

    private MirrorTask run(UUID id, String mirror, MirrorCommand command, Task task) {
        Target target = target(mirror, task.cancellation());
        try (RemoteCluster source = target.openSource()) {
            while (!(command instanceof MirrorCommand.Verify)
                    && changing.putIfAbsent(mirror, task) != null) {
                task.report("Waiting for another command on this mirror");
                task.cancellation().pause(Duration.ofMillis(Cancellation.POLL_MILLIS));
            }
            MirrorTask result =
                    dispatch(new Job(id, task, target, source, status(mirror)), command);
            LOG.info(
                    "Finished a command mirror={} command={} result={}",
                    mirror,
                    command.getClass().getSimpleName(),
                    result.summary());
            return result;
        } catch (SourceException e) {
            throw Job.refusal(e.getMessage());
        } catch (RejectedException e) {
            // The caller's retries would only poll this failure again, and hide its message.
            throw !isActive()
                    ? new CancellationException()
                    : e.code().isRetriable()
                            ? Job.refusal(e.getMessage() + " Repeat the command to continue.")
                            : e;
        } finally {
            changing.remove(mirror, task);
        }
    }

    static MirrorTask dispatch(Job job, MirrorCommand command) {
        return switch (command) {
            case MirrorCommand.Create create -> new Lifecycle(job).create(create);
            case MirrorCommand.Pause _ -> new Lifecycle(job).pause();
            case MirrorCommand.Resume resume -> new Lifecycle(job).resume(resume);
            case MirrorCommand.Resync resync -> new Lifecycle(job).resync(resync);
            case MirrorCommand.Verify verify ->
                    new Verification(job, verify.topics(), verify.accepted()).run();
            case MirrorCommand.Promote promote -> new Promotion(job, promote).run();
            case MirrorCommand.Failover failover ->
                    new Cutover(job, failover.topics()).failOver(failover.timeout());
            case MirrorCommand.Delete delete -> new Lifecycle(job).delete(delete);
        };
    }
}
