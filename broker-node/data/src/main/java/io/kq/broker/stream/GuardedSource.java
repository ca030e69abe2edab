package io.kq.broker.stream;

/**
 * Gives what another source has for as long as somebody agrees. Drain of the session.
 *
 * @param check run before anything is sent; throws {@link io.kq.protocol.RejectedException} when
 *     the subscription is to end
 * @param onClose run at each {@link #close}
 */
public record GuardedSource(CreditedSource source, Runnable check, Runnable onClose)
        implements CreditedSource {

    public GuardedSource(CreditedSource source, Runnable check) {
        this(source, check, () -> {});
    }

    @Override
    public long sendNext(long creditBytes) {
        check.run();
        return source.sendNext(creditBytes);
    }

    @Override
    public boolean hasNext() {
        return source.hasNext();
    }

    @Override
    public boolean isMidBatch() {
        return source.isMidBatch();
    }

    @Override
    public boolean isMidLargeBatch() {
        return source.isMidLargeBatch();
    }

    @Override
    public void pause() {
        source.pause();
    }

    @Override
    public void close() {
        onClose.run();
        source.close();
    }
}
