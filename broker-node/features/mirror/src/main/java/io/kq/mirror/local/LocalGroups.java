package io.kq.mirror.local;

import io.kq.broker.request.group.NamedPartition;
import io.kq.broker.request.group.PartitionOffset;
import io.kq.protocol.SharePosition;
import java.util.List;
import java.util.Map;

/** The groups of a {@link LocalCluster}. One that does not exist has no offsets. */
public interface LocalGroups {
    List<String> ids();

    /** The same coordinators know these. */
    List<String> transactionalIds();

    List<PartitionOffset> offsets(String group);

    /** Sets offsets of a group without members, if it still has the expected ones. */
    void reset(String group, List<PartitionOffset> offsets, List<PartitionOffset> expected);

    /** Of a share group. */
    Map<NamedPartition, SharePosition> queuePositions(String group);

    void resetQueue(String group, Map<NamedPartition, SharePosition> positions);
}
