package io.kq.client.properties;

/** A client property is unknown, invalid or unsupported. The message never quotes a secret. */
public final class PropertyException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /** What is wrong, and thereby what {@link #hint} is. */
    public enum Kind {
        /** No client has the key. The hint is the key that may have been meant. */
        UNKNOWN,
        /** The value is wrong, or contradicts another. The hint says what to do. */
        INVALID,
        /** Kafka's clients support it and kq's do not. The hint names an alternative. */
        UNSUPPORTED
    }

    private final Kind kind;
    private final String problem;
    private final String hint;

    /** The hint may be empty. */
    public PropertyException(Kind kind, String problem, String hint) {
        super(
                hint.isEmpty()
                        ? problem
                        : problem
                                + (kind == Kind.UNKNOWN
                                        ? "; did you mean " + hint + "?"
                                        : "; " + hint));
        this.kind = kind;
        this.problem = problem;
        this.hint = hint;
    }

    public Kind kind() {
        return kind;
    }

    /** The message without the hint. */
    public String problem() {
        return problem;
    }

    public String hint() {
        return hint;
    }
}
