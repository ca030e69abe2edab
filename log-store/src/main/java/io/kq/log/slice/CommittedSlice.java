package io.kq.log.slice;

import io.kq.log.io.FileRange;
import io.kq.log.producer.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A slice below the last stable offset, with the transactions that its consumer must skip. */
public record CommittedSlice(LogSlice slice, List<AbortedTransaction> abortedTransactions)
        implements LogSlice {

    @Override
    public int sizeBytes() {
        return slice.sizeBytes();
    }

    @Override
    public long baseOffset() {
        return slice.baseOffset();
    }

    @Override
    public long nextOffset() {
        return slice.nextOffset();
    }

    @Override
    public boolean isHot() {
        return slice.isHot();
    }

    @Override
    public void read(int position, ByteBuffer target) throws IOException {
        slice.read(position, target);
    }

    @Override
    public void verify() throws IOException {
        slice.verify();
    }

    @Override
    public void verifyInFile() throws IOException {
        slice.verifyInFile();
    }

    @Override
    public @Nullable ByteBuffer inPlace(int position, int count) throws IOException {
        return slice.inPlace(position, count);
    }

    @Override
    public @Nullable FileRange inFile(int position, int count) throws IOException {
        return slice.inFile(position, count);
    }

    @Override
    public void close() {
        slice.close();
    }
}
