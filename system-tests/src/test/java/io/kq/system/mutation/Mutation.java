package io.kq.system.mutation;

/** A bug as an edit of one source file, a test that reaches it, and the check that must fail. */
enum Mutation {
    // PartitionLeader and LeaderLog
    APPEND_IN_THE_PREVIOUS_EPOCH(
            Sources.BROKER,
            "PendingAppend",
            "appendRun(batches(offers), leaderEpoch,",
            "appendRun(batches(offers), log.lastLeaderEpoch(),",
            "PartitionLeaderTest",
            "appended epoch == leader epoch"),
    ACKNOWLEDGE_BEFORE_REPLICATION(
            Sources.BROKER,
            "LeaderCore",
            "List.of(new AnswerLeaderAcks(next.ownEndOffset()))",
            "List.of(new AnswerCommitted(next.ownEndOffset()))",
            "PartitionLeaderTest",
            "acks=all end <= high watermark"),
    STEP_WITHOUT_THE_LOCK(
            Sources.BROKER,
            "PartitionLeader",
            "step(said);",
            "stepLocked(said, new Turn(clock));",
            "PartitionLeaderTest",
            "the caller must hold the lock"),
    WAKE_CONSUMERS_UNDER_THE_LOCK(
            Sources.BROKER,
            "PartitionLeader",
            "turn.advanced(this);",
            "wakeReaders();",
            "PartitionLeaderTest",
            "the caller must not hold the lock"),
    NEW_LEADER_REPORTS_A_STALE_HIGH_WATERMARK(
            Sources.BROKER,
            "GuardedLeaderCore",
            "core.isReadable(state)",
            "true",
            "PartitionLeaderTest",
            "epoch start <= readable end"),
    LEADER_MISCOUNTS_ITS_LOG_END(
            Sources.BROKER,
            "PartitionLeader",
            "Appended(log.logEndOffset()",
            "Appended(log.logEndOffset() + 1",
            "PartitionLeaderTest#aLeaderAloneAcknowledgesAtOnceAndThenWakesReaders",
            "high watermark <= log end"),

    // PartitionFollower
    FOLLOWER_APPENDS_A_LATER_EPOCH(
            Sources.BROKER,
            "PartitionFollower",
            "PushedBatches.countOfEpoch(batches, leaderEpoch)",
            "batches.size()",
            "PartitionFollowerTest#appendsNoBatchOfALaterEpoch",
            "appended epoch <= followed epoch"),
    FOLLOWER_ACKNOWLEDGES_ONE_TOO_MANY(
            Sources.BROKER,
            "FollowerCore",
            "appended(input.endOffset(),",
            "appended(input.endOffset() + 1,",
            "PartitionFollowerTest#takesTheGoodBatchesBeforeABadOneAndAsksAgain",
            "acknowledged end <= log end"),
    TRUNCATE_WHILE_SUBSCRIBED(
            Sources.BROKER,
            "FollowerCore",
            "state.with(Phase.TRUNCATING), List.of(truncation(",
            "state, List.of(truncation(",
            "PartitionFollowerTest#cutsWhereItsFilesAreWorkedOnAndAsksFromThere",
            "the follower must be TRUNCATING"),

    // HostedPartition
    REELECTED_LEADER_KEEPS_ITS_EPOCH(
            Sources.BROKER,
            "RoleChange",
            "elected && activity.ledEpoch() == partition.leaderEpoch()",
            "elected",
            "PartitionRegistryTest#aNewEpochOfTheSameLeaderIsAnotherLeader",
            "led epoch == elected epoch"),
    LEAD_WHILE_FOLLOWING(
            Sources.BROKER,
            "RoleChange",
            "activity.follows()",
            "false",
            "PartitionRegistryTest#stepsDownWhenAnotherLeadsAndLeadsAgainInALaterEpoch",
            "a follower would lead"),
    APPLY_METADATA_ON_THE_PUBLISHERS_THREAD(
            Sources.BROKER,
            "PartitionRegistry",
            "loop.submit(() -> apply(delta))",
            "apply(delta)",
            "PartitionRegistryTest",
            "the caller must be on the event loop"),

    // ReplicaLog and LogWriter
    ROLL_LEAVES_THE_TAIL_BEHIND(
            Sources.LOG,
            "LogWriter",
            "contents.tail(tail.rolled());",
            "",
            "FollowerLogTest",
            "tail segment == active segment"),
    FSYNC_UNDER_THE_APPEND_LOCK(
            Sources.LOG,
            "FlushSchedule",
            "syncer.syncSoon();",
            "syncer.sync();",
            "FlushScheduleTest",
            "the caller must not hold the lock"),
    TRUNCATE_DURING_A_SYNC(
            Sources.LOG,
            "ReplicaLog",
            "syncer.exclusively(() -> writer.whileHeld(() -> cutTo(endOffset)));",
            "writer.whileHeld(() -> cutTo(endOffset));",
            "FollowerLogTest",
            "the caller must hold the lock"),
    TRUNCATED_OFFSETS_STAY_DURABLE(
            Sources.LOG,
            "LogSyncer",
            "watch.cut(segment.baseOffset(), answer);",
            "",
            "FollowerLogTest",
            "durable end <= log end"),
    READ_ONE_BATCH_TOO_MANY(
            Sources.LOG,
            "LogReader",
            "scanner.header().nextOffset() <= bound",
            "scanner.header().baseOffset() <= bound",
            "TornTailTest#aDamagedRecordIsSeenByVerifyBeforeItIsServed",
            "read end <= upper bound"),

    // Recovery
    TORN_BYTES_STAY_IN_THE_SEGMENT(
            Sources.LOG,
            "SegmentWalk",
            "torn.truncate(tail.positionBytes());",
            "torn.cutBack();",
            "TornTailTest#aStoreGoesOnBehindTheCut",
            "tail position == segment size"),
    DAMAGE_IS_TAKEN_FOR_A_TORN_TAIL(
            Sources.LOG,
            "SegmentWalk",
            "requireTorn(segment, position, problem, durable);",
            "",
            "QuarantineTest",
            "recovery would truncate durable bytes"),
    DELETE_UP_TO_THE_RECOVERY_POINT(
            Sources.LOG,
            "LogRecovery",
            "keptFrom = Math.min(",
            "keptFrom = Math.max(",
            "LogStartTest",
            "end of the deleted segments <= log start"),

    // The remote tier
    REMOTE_READ_OF_ONE_BATCH_TOO_MANY(
            Sources.LOG,
            "Chunk",
            "batch.nextOffset() > bound",
            "batch.baseOffset() > bound",
            "RemoteLogTest#aReadKeepsToItsBoundsAndListsAbortedTransactions",
            "remote read end <= upper bound"),
    DOWNLOAD_FINISHES_WITHOUT_THE_LOCK(
            Sources.LOG,
            "DownloadCache",
            "synchronized <T> List<Runnable> finish(",
            "<T> List<Runnable> finish(",
            "RemoteLogTest",
            "the caller must hold the cache's lock"),
    UPLOAD_OF_UNCOMMITTED_RECORDS(
            Sources.BROKER,
            "LeadersLog",
            "readableEnd(Isolation.READ_COMMITTED)",
            "logEndOffset()",
            "DataPlaneSimulationTest#losesNoRecordOrJobAndRecovers",
            "uploaded end <= high watermark"),
    LOCAL_RETENTION_IGNORES_THE_UPLOADS(
            Sources.BROKER,
            "LogTrimming",
            "Math.min(uploaded, reads.highWatermark())",
            "reads.highWatermark()",
            "DataPlaneSimulationTest#losesNoRecordOrJobAndRecovers",
            "local start <= uploaded end"),
    UPLOAD_LEAVES_A_GAP(
            Sources.BROKER,
            "TierUpload",
            "if (base > end)",
            "if (base > end && slice.sizeBytes() == 0)",
            "TierUploadTest",
            "an object does not continue the tier"),
    UPLOAD_BEFORE_THE_LAST_COMMIT_IS_KNOWN(
            Sources.BROKER,
            "TierWriter",
            "if (!commit.settle(pointer, now))",
            "if (!commit.settle(pointer, now) && pointer.isEmpty())",
            "TieringSimulationTest#losesNoRecordAndLeavesNoOrphan",
            "a second tier commit would be pending"),

    // The metadata image
    APPLY_AN_OLDER_LEADER_EPOCH(
            Sources.METADATA,
            "TopicsTransition",
            "|| changed.leaderEpoch() < old.leaderEpoch()",
            "",
            "ImageTransitionTest#leaderEpochNeverGoesBack",
            "old <= new leader epoch"),
    DELETED_TOPIC_KEEPS_ITS_ID(
            Sources.METADATA,
            "TopicsTransition",
            "names = names.minus(id);",
            "",
            "ImageTransitionTest",
            "topic names == topic ids"),
    ELECTION_KEEPS_THE_EPOCH(
            Sources.METADATA,
            "PartitionChange",
            "sameEpoch = leader == before.leader() &&",
            "sameEpoch =",
            "LeaderKeepingTest",
            "the leader changed within its epoch"),

    // The coordinator
    ASSIGN_BEFORE_THE_REVOCATION(
            Sources.METADATA,
            "HandOver",
            "owned.addAll(member.revoking().keySet());",
            "",
            "MemberSessionsTest",
            "two members would own"),
    ANSWER_AN_IGNORED_BATCH(
            Sources.METADATA,
            "BatchQueue",
            "entry == null || entry.ignored()",
            "entry == null",
            "CoordinatorLoopTest#aBatchThatMeetsAnotherTermEndsTheTenure",
            "answered batch <= committed batch"),
    OPEN_A_TRANSACTION_BEFORE_THE_LAST_MARKERS(
            Sources.METADATA,
            "TransactionStep",
            "return new AwaitMarkers(status); } if (status.state() == ONGOING) { return",
            "} if (status.state() == ONGOING) { return",
            "TransactionCoordinatorTest#theNextTransactionWaitsForTheMarkersButNotForever",
            "a decided transaction would change"),

    // SharePartition and StateWriter
    SHARE_EFFECTS_UNDER_THE_LOCK(
            Sources.BROKER,
            "SharePartition",
            "rejection = e; } effects = effects();",
            "rejection = e; } effects = effects(); apply(effects, true);",
            "ParkedRecordsTest#aReadThatOutlastsItsOwnerWritesNoState",
            "the caller must not hold the lock"),
    SHARE_READ_IS_NOT_EXCLUSIVE(
            Sources.BROKER,
            "SharePartition",
            "reading |= offset >= 0;",
            "",
            "ParkedRecordsTest#aReadThatOutlastsItsOwnerWritesNoState",
            "a read ends that has not begun"),
    ENDED_OWNER_STORES_A_LATER_REVISION(
            Sources.BROKER,
            "SharePartition",
            "finalRevision != null ? finalRevision.number() : queue.revision()",
            "queue.revision()",
            "ParkedRecordsTest#aReadThatOutlastsItsOwnerWritesNoState",
            "wanted revision <= written revision");

    final Sources sources;
    final String className;

    /** Occurs once in the file. White space is ignored. */
    final String original;

    final String replacement;

    /** A test class of the same module, or {@code Class#method}. */
    final String test;

    /** The start of the check's message. */
    final String invariant;

    Mutation(
            Sources sources,
            String className,
            String original,
            String replacement,
            String test,
            String invariant) {
        this.sources = sources;
        this.className = className;
        this.original = original;
        this.replacement = replacement;
        this.test = test;
        this.invariant = invariant;
    }
}
