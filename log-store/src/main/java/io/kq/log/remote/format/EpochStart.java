package io.kq.log.remote.format;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The first offset of a leader epoch among the uploaded records. */
public record EpochStart(int leaderEpoch, long startOffset) {

    /** The epoch of an offset in an ascending list; -1 before the first entry. */
    static int epochAt(List<EpochStart> starts, long offset) {
        for (int i = starts.size() - 1; i >= 0; i--) {
            if (starts.get(i).startOffset <= offset) {
                return starts.get(i).leaderEpoch;
            }
        }
        return -1;
    }

    static List<EpochStart> requireAscending(List<EpochStart> starts) {
        for (int i = 1; i < starts.size(); i++) {
            EpochStart before = starts.get(i - 1);
            EpochStart next = starts.get(i);
            if (next.leaderEpoch <= before.leaderEpoch || next.startOffset <= before.startOffset) {
                throw new IllegalArgumentException(next + " follows " + before);
            }
        }
        return List.copyOf(starts);
    }

    void writeTo(DataOutput out) throws IOException {
        out.writeInt(leaderEpoch);
        out.writeLong(startOffset);
    }

    static EpochStart read(ByteBuffer in) {
        return new EpochStart(in.getInt(), in.getLong());
    }
}
