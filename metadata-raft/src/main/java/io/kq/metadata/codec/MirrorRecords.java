package io.kq.metadata.codec;

import io.kq.internal.v1.MetadataRecord;
import io.kq.internal.v1.MirrorLinkRecord;
import io.kq.internal.v1.MirrorNoteRecord;
import io.kq.internal.v1.MirroredTopicRecord;
import io.kq.metadata.record.MetadataRecord.MirrorChanged;
import io.kq.protocol.KnownValues;
import io.kq.protocol.RejectedException;
import io.kq.protocol.mirror.MirrorFact;
import io.kq.protocol.mirror.MirrorLink;
import io.kq.protocol.mirror.MirrorNote;
import io.kq.protocol.mirror.MirroredTopic;
import io.kq.protocol.rpc.MirrorCodec;

/** The records of mirrors. */
final class MirrorRecords {

    private MirrorRecords() {}

    static MetadataRecord encode(MirrorFact fact) {
        MetadataRecord.Builder record = MetadataRecord.newBuilder();
        if (fact instanceof MirrorLink link) {
            record.setMirrorLink(
                    MirrorLinkRecord.newBuilder()
                            .setName(link.name())
                            .setSourceClusterId(link.sourceClusterId())
                            .setSalt(link.salt())
                            .setSelection(MirrorCodec.toProto(link.selection()))
                            .setState(link.state().name())
                            .setGeneration(link.generation()));
        } else if (fact instanceof MirroredTopic topic) {
            record.setMirroredTopic(
                    MirroredTopicRecord.newBuilder()
                            .setTopicId(ToProto.bytes(topic.topicId()))
                            .setMirror(topic.mirror())
                            .setSourceTopicId(topic.sourceTopicId())
                            .setFirstEpoch(topic.firstEpoch())
                            .setSinceMs(topic.sinceMillis())
                            .setKeepDeleted(topic.keepDeleted())
                            .setState(topic.state().name())
                            .addAllCutoverOffsets(topic.cutoverOffsets()));
        } else if (fact instanceof MirrorNote note) {
            record.setMirrorNote(
                    MirrorNoteRecord.newBuilder()
                            .setMirror(note.mirror())
                            .setKind(note.kind().name())
                            .setKey(note.key())
                            .setValue(note.value()));
        }
        return record.build();
    }

    static MirrorChanged decode(MetadataRecord record) {
        try {
            return new MirrorChanged(fact(record));
        } catch (IllegalArgumentException | RejectedException unknownName) {
            throw new UnknownRecordException(
                    "a mirror has a value that this version does not know: "
                            + unknownName.getMessage());
        }
    }

    private static MirrorFact fact(MetadataRecord record) {
        if (record.hasMirrorLink()) {
            MirrorLinkRecord link = FromProto.known(record.getMirrorLink());
            return new MirrorLink(
                    link.getName(),
                    link.getSourceClusterId(),
                    link.getSalt(),
                    MirrorCodec.fromProto(FromProto.known(link.getSelection())),
                    KnownValues.parse(MirrorLink.State.class, link.getState()),
                    link.getGeneration());
        }
        if (record.hasMirroredTopic()) {
            MirroredTopicRecord topic = FromProto.known(record.getMirroredTopic());
            return new MirroredTopic(
                    FromProto.uuid(topic.getTopicId()),
                    topic.getMirror(),
                    topic.getSourceTopicId(),
                    topic.getFirstEpoch(),
                    topic.getSinceMs(),
                    topic.getKeepDeleted(),
                    MirroredTopic.State.valueOf(topic.getState()),
                    topic.getCutoverOffsetsList());
        }
        MirrorNoteRecord note = FromProto.known(record.getMirrorNote());
        return new MirrorNote(
                note.getMirror(),
                MirrorNote.Kind.valueOf(note.getKind()),
                note.getKey(),
                note.getValue());
    }
}
