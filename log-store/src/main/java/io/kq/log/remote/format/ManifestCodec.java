package io.kq.log.remote.format;

import io.kq.protocol.TopicIdPartition;
import io.kq.protocol.tier.TierPointer;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/** The bytes of manifests and pages. Decoding throws only {@link DamagedObjectException}. */
public final class ManifestCodec {

    /** "KQTM". */
    private static final Frame MANIFEST = new Frame("manifest", 0x4b51544d);

    /** "KQTP". */
    private static final Frame PAGE = new Frame("manifest page", 0x4b515450);

    private ManifestCodec() {}

    public static byte[] encode(Manifest manifest) {
        return MANIFEST.encode(manifest, ManifestCodec::writeManifest);
    }

    public static Manifest decode(byte[] bytes) {
        return MANIFEST.decode(bytes, ManifestCodec::readManifest);
    }

    /** Also checks that it is the manifest that the pointer of this tier names. */
    public static Manifest decode(byte[] bytes, TierKeys keys, TierPointer pointer) {
        Manifest manifest = decode(bytes);
        if (!manifest.keys().equals(keys) || manifest.sequence() != pointer.sequence()) {
            throw MANIFEST.damaged("it belongs to another partition or sequence");
        }
        return manifest;
    }

    public static byte[] encodePage(List<TierEntry> entries) {
        return PAGE.encode(
                entries, (all, out) -> Frame.writeList(all, ManifestCodec::writeEntry, out));
    }

    /** Also checks that the entries are those that the link {@code page} describes. */
    public static List<TierEntry> decodePage(byte[] bytes, TierEntry page) {
        return PAGE.decode(
                bytes,
                in -> {
                    List<TierEntry> entries =
                            TierEntry.requireContiguous(
                                    Frame.readList(in, ManifestCodec::readEntry));
                    if (entries.isEmpty() || !TierEntry.pageOf(page.name(), entries).equals(page)) {
                        throw PAGE.damaged("its entries do not match the link to it");
                    }
                    return entries;
                });
    }

    private static void writeManifest(Manifest manifest, DataOutput out) throws IOException {
        TopicIdPartition partition = manifest.keys().partition();
        out.writeLong(partition.topicId().getMostSignificantBits());
        out.writeLong(partition.topicId().getLeastSignificantBits());
        out.writeInt(partition.partition());
        out.writeLong(manifest.keys().generation());
        Frame.writeText(manifest.topic(), out);
        out.writeLong(manifest.sequence());
        out.writeLong(manifest.writtenAtMillis());
        out.writeLong(manifest.startOffset());
        Frame.writeList(manifest.epochs(), EpochStart::writeTo, out);
        Frame.writeList(manifest.entries(), ManifestCodec::writeEntry, out);
    }

    private static Manifest readManifest(ByteBuffer in) {
        UUID topicId = new UUID(in.getLong(), in.getLong());
        return new Manifest(
                new TierKeys(new TopicIdPartition(topicId, in.getInt()), in.getLong()),
                Frame.readText(in),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                Frame.readList(in, EpochStart::read),
                Frame.readList(in, ManifestCodec::readEntry));
    }

    private static void writeEntry(TierEntry entry, DataOutput out) throws IOException {
        out.writeByte(entry.level());
        Frame.writeText(entry.name(), out);
        out.writeLong(entry.baseOffset());
        out.writeLong(entry.endOffset());
        out.writeLong(entry.sizeBytes());
        out.writeInt(entry.footerBytes());
        out.writeLong(entry.maxTimestampMillis());
        out.writeLong(entry.uploadedAtMillis());
    }

    private static TierEntry readEntry(ByteBuffer in) {
        return new TierEntry(
                in.get(),
                Frame.readText(in),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getInt(),
                in.getLong(),
                in.getLong());
    }
}
