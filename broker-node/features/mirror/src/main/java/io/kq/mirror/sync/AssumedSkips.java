package io.kq.mirror.sync;

import io.kq.broker.request.admin.ConfigEdit;
import io.kq.broker.request.admin.ConfigResource;
import io.kq.broker.share.HoldPolicy;
import io.kq.broker.share.QueueHolds;
import io.kq.metadata.image.TopicImage;
import io.kq.metadata.record.Capability;
import io.kq.protocol.config.JobHolders;
import io.kq.protocol.config.TopicConfig;
import io.kq.protocol.mirror.MirrorSelection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Keeps the jobs of a mirror that skips topic configs. Only the source's holders config tells
 * whether a share group has finished or skipped the jobs before its position. Without it, the copy
 * records all of them as skipped, and so keeps them until an operator gives them up.
 */
record AssumedSkips(Round round) {

    /** No topic has this origin, so the value counts as copied from another one. */
    private static final JobHolders UNREAD =
            new JobHolders("unread", QueueHolds.OFF, List.of(), Map.of(), Map.of(), false, false);

    /** Must precede the copying of these positions, which it prevents by throwing. */
    void recordBefore(List<CopiedOffset> positions) {
        if (round.mode() != Round.Mode.APPLY
                || !round.skips(MirrorSelection.Part.TOPIC_CONFIGS)
                || !round.image().cluster().supports(Capability.RECORDED_JOB_HOLDS)
                || !round.reads().recordsHolds()) {
            return;
        }
        positions.stream()
                .collect(Collectors.groupingBy(one -> one.topic().topicId()))
                .forEach((topicId, ofTopic) ->
                        round.image()
                                .topic(topicId)
                                .filter(TopicImage::isReadOnly)
                                .ifPresent(copy -> record(copy, ofTopic)));
    }

    private void record(TopicImage copy, List<CopiedOffset> positions) {
        List<Long> ends = new ArrayList<>(Collections.nCopies(copy.partitions().size(), 0L));
        positions.forEach(one -> ends.set(one.partition().partition(), one.offset()));
        JobHolders stored = JobHolders.parse(HoldPolicy.storedText(copy)).orElse(UNREAD);
        JobHolders raised = stored.withSkips(ends);
        if (!raised.equals(stored)) {
            String key = TopicConfig.SHARE_RETENTION_HOLDERS.key();
            round.local()
                    .alterConfigs(
                            new ConfigResource(ConfigResource.Type.TOPIC, copy.name()),
                            List.of(ConfigEdit.set(key, raised.format())));
        }
    }
}
