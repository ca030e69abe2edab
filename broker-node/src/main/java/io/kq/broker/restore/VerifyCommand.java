package io.kq.broker.restore;

import io.kq.broker.backup.StoredBackups;
import io.kq.broker.config.StartRefusedException;
import io.kq.log.remote.ObjectStore;
import io.kq.log.remote.ObjectStoreException;
import io.kq.protocol.backup.ClusterBackup;
import java.util.Optional;
import java.util.Set;

/**
 * {@code kq server verify}: checks that the store can be restored. It changes nothing, so the
 * cluster may be running. Blocking.
 */
public final class VerifyCommand {

    private final StoppedNode node;
    private final ObjectStore store;
    private final RestoreCommand.Surroundings outside;

    /** {@code store} is empty without {@code remote.storage.url}, which is an error. */
    public VerifyCommand(
            StoppedNode node, Optional<ObjectStore> store, RestoreCommand.Surroundings outside) {
        this.node = node;
        this.store =
                new RetryingStore(
                        store.orElseThrow(() -> CommandErrors.noStore("verify")), outside);
        this.outside = outside;
    }

    /**
     * Says what a restore would find.
     *
     * @throws StartRefusedException it would fail, or lose uploaded records
     */
    public void run(Set<Flag> flags) {
        CommandErrors.reporting(
                () ->
                        verify(
                                flags.contains(Flag.READ_ALL)
                                        ? BucketSurvey.Purpose.READ_RECORDS
                                        : BucketSurvey.Purpose.LIST));
    }

    private void verify(BucketSurvey.Purpose purpose)
            throws ObjectStoreException, InterruptedException {
        BucketBackup found = BucketBackup.newest(store);
        found.warnOfSkipped(outside.err());
        ClusterRestore.requireKnownVersion(found.backup(), found.key());
        outside.out().println(ClusterRestore.summary(found.backup()));

        RestoredRetention retention =
                RestoredRetention.of(found.backup(), node.id(), node.retention());
        BucketSurvey survey = BucketSurvey.of(retention, store, purpose, outside);
        ClusterBackup restored = survey.updated();
        RestoreReport report = new RestoreReport(outside.out());
        report.records(store.location(), survey);
        report.unprotected(restored);
        if (!restored.groups().isEmpty()) {
            report.groups(
                    ResumePoint.find(new StoredBackups(store), restored, node.uploadInterval()));
        }
        report.damage(survey);
        if (!survey.damage().isEmpty()) {
            throw CommandErrors.damaged(store, survey);
        }
        outside.out().println("The store can be restored.");
    }
}
