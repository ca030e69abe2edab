package io.kq.protocol.rpc.netty;

import io.kq.runtime.TcpProxy.Recording;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** An HTTP/2 frame from the recording of one connection. */
record RecordedFrame(int type, ByteBuffer payload) {

    static final int DATA = 0;
    static final int SETTINGS = 4;

    private static final int CLIENT_PREFACE_BYTES = 24;
    private static final int FRAME_HEAD_BYTES = 9;

    static List<RecordedFrame> fromClient(Recording recording) {
        return frames(recording.requests().toByteArray(), CLIENT_PREFACE_BYTES);
    }

    static List<RecordedFrame> fromServer(Recording recording) {
        return frames(recording.responses().toByteArray(), 0);
    }

    private static List<RecordedFrame> frames(byte[] bytes, int start) {
        List<RecordedFrame> frames = new ArrayList<>();
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        int at = start;
        while (at + FRAME_HEAD_BYTES <= bytes.length) {
            int length = buffer.getInt(at) >>> 8;
            int type = bytes[at + 3];
            int payload = at + FRAME_HEAD_BYTES;
            if (payload + length > bytes.length) {
                break;
            }
            frames.add(new RecordedFrame(type, buffer.slice(payload, length)));
            at = payload + length;
        }
        return frames;
    }

    /** The value of a setting, -1 if it is not in the frame. */
    long setting(int id) {
        for (int at = 0; type == SETTINGS && at + 6 <= payload.remaining(); at += 6) {
            if (payload.getShort(at) == id) {
                return payload.getInt(at + 2) & 0xffffffffL;
            }
        }
        return -1;
    }
}
