package io.kq.broker.fetch;

import io.kq.log.io.FileRange;
import io.kq.log.producer.AbortedTransaction;
import io.kq.log.slice.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A slice that reports when it is closed, which a connection does as soon as it has sent it. */
record ObservedSlice(LogSlice slice, Runnable closed) implements LogSlice {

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
    public List<AbortedTransaction> abortedTransactions() {
        return slice.abortedTransactions();
    }

    @Override
    public void close() {
        slice.close();
        closed.run();
    }
}
