package io.kq.schema.format;

/** A decoded payload. Its size is limited, since a few bytes can decode to many. One thread. */
public final class JsonOutput implements Appendable {

    private static final int LENGTH_MAX = 16 << 20;

    private final StringBuilder text = new StringBuilder();

    @Override
    public JsonOutput append(CharSequence more) {
        if (more.length() > LENGTH_MAX - text.length()) {
            throw PayloadProblem.limit("longer than " + LENGTH_MAX + " characters as JSON");
        }
        text.append(more);
        return this;
    }

    @Override
    public JsonOutput append(CharSequence more, int start, int end) {
        return append(more.subSequence(start, end));
    }

    @Override
    public JsonOutput append(char more) {
        return append(String.valueOf(more));
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
