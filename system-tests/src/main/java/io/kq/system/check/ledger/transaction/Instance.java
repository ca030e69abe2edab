package io.kq.system.check.ledger.transaction;

/** One producer object with a transactional id. */
public final class Instance {

    private static final int NEVER = Integer.MAX_VALUE;

    private final String id;
    private final int initializingLine;
    private int initializedLine = NEVER;
    private int fencedLine = NEVER;

    Instance(String id, int initializingLine) {
        this.id = id;
        this.initializingLine = initializingLine;
    }

    /** Of two instances whose initializations overlap, either may be the one that is fenced. */
    void initialized(int line, Iterable<Instance> all) {
        initializedLine = line;
        for (Instance earlier : all) {
            if (earlier.id.equals(id) && earlier.initializedLine < initializingLine) {
                earlier.fencedLine = Math.min(earlier.fencedLine, line);
            }
        }
    }

    public String id() {
        return id;
    }

    /** Whether a later instance had certainly initialized before that line. */
    public boolean isFencedAt(int line) {
        return line > fencedLine;
    }

    public int fencedLine() {
        return fencedLine;
    }
}
