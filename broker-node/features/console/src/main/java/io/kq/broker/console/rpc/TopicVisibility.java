package io.kq.broker.console.rpc;

import java.util.Optional;
import java.util.function.Predicate;

/** Which topics a caller may describe, for the history, which no service filters. Blocking. */
@FunctionalInterface
public interface TopicVisibility {

    /** Empty if no ACLs apply to the caller. */
    Optional<Predicate<String>> of(Asker asker);
}
