package io.kq.broker.request.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.kq.broker.request.Change;
import io.kq.broker.request.Retries;
import io.kq.protocol.RejectedException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The result of one item in a request whose items fail separately: a value or an error. */
public final class Outcome<T> {

    private final @Nullable T value;
    private final @Nullable RejectedException error;

    private Outcome(@Nullable T value, @Nullable RejectedException error) {
        this.value = value;
        this.error = error;
    }

    public static <T> Outcome<T> of(T value) {
        return new Outcome<>(value, null);
    }

    public static <T> Outcome<T> failed(RejectedException error) {
        return new Outcome<>(null, error);
    }

    /** Runs an operation and captures its rejection. A bug still fails the future. */
    public static <T> CompletableFuture<Outcome<T>> capture(
            Supplier<CompletableFuture<T>> operation) {
        try {
            return operation.get().thenApply(Outcome::of).exceptionally(Outcome::rejected);
        } catch (RejectedException rejection) {
            return completedFuture(failed(rejection));
        }
    }

    private static <T> Outcome<T> rejected(Throwable failure) {
        return failed(
                Retries.rejection(failure).orElseThrow(() -> new CompletionException(failure)));
    }

    /** Empty if the item succeeded. */
    public Optional<RejectedException> error() {
        return Optional.ofNullable(error);
    }

    /**
     * The value of an item that succeeded.
     *
     * @throws RejectedException the error of one that failed
     */
    public T value() {
        if (error != null) {
            throw error;
        }
        return Objects.requireNonNull(value);
    }

    /** The results of a request's items, as the audit log records them. */
    static List<String> auditResults(List<? extends Outcome<?>> outcomes) {
        return outcomes.stream()
                .map(outcome -> Change.result(outcome.error().orElse(null)))
                .toList();
    }
}
