package io.kq.mirror.sync;

import io.kq.mirror.source.RemoteCluster;
import io.kq.mirror.source.SourceAcls;
import io.kq.mirror.source.SourceAdmin;
import io.kq.protocol.backup.ClusterBackup;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorSelection.Part;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** What a round has read from the source, so that its sync and comparison see one state. */
public final class SourceReads {
    private final RemoteCluster source;
    private final boolean exports;
    private final Map<String, SourceAdmin.Configs> topicConfigs = new HashMap<>();
    private Optional<SourceAcls> acls = Optional.empty();
    private Optional<ClusterBackup.Rules> exported = Optional.empty();
    private Optional<Boolean> recordsHolds = Optional.empty();

    SourceReads(RemoteCluster source, MirrorLink link) {
        this.source = source;
        this.exports = !link.selection().skipped().contains(Part.USERS);
    }

    /** Empty if the source has no authorizer. */
    public Optional<SourceAcls> acls() {
        acls = acls.or(() -> source.admin().acls());
        return acls;
    }

    /** Empty unless the mirror copies the users of a kq source. */
    public Optional<ClusterBackup.Rules> exported() {
        if (exports) {
            exported = exported.or(source::exportRules);
        }
        return exported;
    }

    /** See {@link RemoteCluster#recordsHolds}. */
    public boolean recordsHolds() {
        recordsHolds = recordsHolds.or(() -> Optional.of(source.recordsHolds()));
        return recordsHolds.orElseThrow();
    }

    /** May also have other topics. One that cannot be read goes to {@code problems}. */
    public Map<String, SourceAdmin.Configs> topicConfigs(
            List<String> topics, Consumer<String> problems) {
        topicConfigs.putAll(
                source.admin()
                        .topicConfigs(
                                topics.stream()
                                        .filter(topic -> !topicConfigs.containsKey(topic))
                                        .toList(),
                                problems));
        return Collections.unmodifiableMap(topicConfigs);
    }
}
