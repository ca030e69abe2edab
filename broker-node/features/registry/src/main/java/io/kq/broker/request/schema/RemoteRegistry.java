package io.kq.broker.request.schema;

import io.kq.broker.request.RequestContext;
import io.kq.protocol.schema.ConfigView;
import io.kq.protocol.schema.LogPage;
import io.kq.protocol.schema.LogPosition;
import io.kq.protocol.schema.NewSchema;
import io.kq.protocol.schema.SchemaVersion;
import io.kq.protocol.schema.SubjectConfigChange;
import io.kq.protocol.schema.SubjectVersion;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One attempt at a call to another node, usually the registry's leader. Never blocks. */
public interface RemoteRegistry {

    /** The leader epoch that a node reports until it knows the registry's topic. */
    int NO_TOPIC = -1;

    /** Where the call goes, and for whom. */
    record Attempt(int nodeId, Duration timeout, RequestContext origin) {}

    /** The leader epoch of the topic in the metadata of any node. */
    CompletableFuture<Integer> leaderEpoch(Attempt attempt);

    CompletableFuture<LogPage> read(Attempt attempt, LogPosition from);

    CompletableFuture<SchemaVersion> register(Attempt attempt, NewSchema schema);

    CompletableFuture<List<Integer>> delete(
            Attempt attempt, SubjectVersion target, boolean permanent);

    CompletableFuture<ConfigView> alter(Attempt attempt, SubjectConfigChange change);
}
