package io.kq.broker.rpc;

import io.kq.log.slice.LogSlice;
import io.kq.protocol.rpc.FrameBody;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A piece of a log: from memory or the file to the transport. */
public record SliceBody(LogSlice slice) implements FrameBody {

    @Override
    public int sizeBytes() {
        return slice.sizeBytes();
    }

    @Override
    public void writeTo(OutputStream out, byte[] scratch) throws IOException {
        slice.writeTo(out, scratch);
    }

    @Override
    public @Nullable ByteBuffer inPlace() throws IOException {
        return slice.inPlace(0, slice.sizeBytes());
    }

    @Override
    public void close() {
        slice.close();
    }
}
