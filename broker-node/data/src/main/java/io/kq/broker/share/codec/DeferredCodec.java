package io.kq.broker.share.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import io.kq.broker.partition.core.share.Deferred;
import io.kq.broker.partition.core.share.RecordKey;
import io.kq.v1.BlockedKey;
import io.kq.v1.DeferredRecords;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Converts the counts of scheduled and blocked records to and from {@code DeferredRecords}, and
 * reduces record keys to a bounded size.
 */
public final class DeferredCodec {

    private static final int PREFIX_BYTES = 64;

    private DeferredCodec() {}

    /** Reduces a key to its first bytes and a checksum of the rest. Consumes the buffer. */
    public static RecordKey recordKey(ByteBuffer key) {
        byte[] prefix = new byte[Math.min(PREFIX_BYTES, key.remaining())];
        CRC32C rest = new CRC32C();
        rest.update(key.get(prefix));
        return new RecordKey(new String(prefix, ISO_8859_1), (int) rest.getValue());
    }

    /**
     * Converts the counts. Record keys are included only if {@code withKeys} is set, which requires
     * that the receiver may read the topic.
     */
    public static DeferredRecords toProto(Deferred deferred, boolean withKeys) {
        DeferredRecords.Builder proto =
                DeferredRecords.newBuilder()
                        .setScheduled(deferred.scheduled())
                        .setBlocked(deferred.blocked())
                        .setBlockedKeys(deferred.blockedKeys());
        for (Deferred.Key one : deferred.mostBlocked()) {
            BlockedKey.Builder key =
                    proto.addMostBlockedBuilder().setOffset(one.offset()).setBlocked(one.blocked());
            if (withKeys) {
                key.setKey(ByteString.copyFrom(one.key().prefix(), ISO_8859_1));
            }
        }
        return proto.build();
    }

    public static Deferred fromProto(DeferredRecords proto) {
        return new Deferred(
                proto.getScheduled(),
                proto.getBlocked(),
                proto.getBlockedKeys(),
                proto.getMostBlockedList().stream().map(DeferredCodec::key).toList());
    }

    private static Deferred.Key key(BlockedKey proto) {
        return new Deferred.Key(
                recordKey(proto.getKey().asReadOnlyByteBuffer()),
                proto.getOffset(),
                proto.getBlocked());
    }
}
