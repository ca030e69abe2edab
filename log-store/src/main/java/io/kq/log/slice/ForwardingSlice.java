package io.kq.log.slice;

import io.kq.log.io.FileRange;
import io.kq.log.producer.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A decorator of another slice, to which it forwards every call that it does not override. */
public interface ForwardingSlice extends LogSlice {

    LogSlice slice();

    @Override
    default int sizeBytes() {
        return slice().sizeBytes();
    }

    @Override
    default long baseOffset() {
        return slice().baseOffset();
    }

    @Override
    default long nextOffset() {
        return slice().nextOffset();
    }

    @Override
    default boolean isHot() {
        return slice().isHot();
    }

    @Override
    default void read(int position, ByteBuffer target) throws IOException {
        slice().read(position, target);
    }

    @Override
    default void verify() throws IOException {
        slice().verify();
    }

    @Override
    default void verifyInFile() throws IOException {
        slice().verifyInFile();
    }

    @Override
    default @Nullable ByteBuffer inPlace(int position, int count) throws IOException {
        return slice().inPlace(position, count);
    }

    @Override
    default @Nullable FileRange inFile(int position, int count) throws IOException {
        return slice().inFile(position, count);
    }

    @Override
    default List<AbortedTransaction> abortedTransactions() {
        return slice().abortedTransactions();
    }

    @Override
    default void close() {
        slice().close();
    }
}
