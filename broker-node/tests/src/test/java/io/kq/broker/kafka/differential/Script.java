package io.kq.broker.kafka.differential;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The kinds of scripts. A seed selects one, and all its random choices. */
enum Script {
    CLASSIC(5, session -> new ClassicScript(session).run()),
    CONSUMER(5, session -> new ConsumerScript(session).run()),
    OFFSETS(3, session -> new OffsetScript(session).run()),
    LOG(2, session -> new LogScript(session).run()),
    COMPACTION(2, session -> new CompactionScript(session).run()),
    TOPIC(2, session -> new TopicScript(session).run()),
    EXPIRY(1, session -> new ExpiryScript(session).run());

    /** The name of the last step of a script that could not finish. */
    static final String FAILURE = "Failure";

    private final int weight;

    @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
    private final Consumer<Session> body;

    Script(int weight, Consumer<Session> body) {
        this.weight = weight;
        this.body = body;
    }

    static Script of(long seed) {
        List<Script> weighted =
                Stream.of(values())
                        .flatMap(script -> Collections.nCopies(script.weight, script).stream())
                        .toList();
        return weighted.get(Math.floorMod(seed, weighted.size()));
    }

    static List<Step> run(int port, long seed) {
        try (Session session = new Session(port, seed)) {
            try {
                of(seed).body.accept(session);
            } catch (RuntimeException | AssertionError e) {
                session.summary(FAILURE).addProperty("cause", e.toString());
            }
            return session.steps();
        }
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
