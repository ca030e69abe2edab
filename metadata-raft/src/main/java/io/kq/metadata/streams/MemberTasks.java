package io.kq.metadata.streams;

/**
 * The tasks of one member. Immutable.
 *
 * @param assigned what it may run
 * @param revoking the claims that it must give up. They are its own until it reports that it has.
 * @param target what it runs once the group is stable
 */
public record MemberTasks(Tasks assigned, Tasks revoking, Tasks target) {
    /** Also of every member that is not in a streams group. */
    public static final MemberTasks NONE = new MemberTasks(Tasks.NONE, Tasks.NONE, Tasks.NONE);

    /** All claims that no other member may be given. */
    public Tasks owned() {
        return revoking.isEmpty() ? assigned : assigned.plus(revoking);
    }

    public boolean isSettled() {
        return revoking.isEmpty() && assigned.equals(target);
    }

    public MemberTasks withTarget(Tasks next) {
        return new MemberTasks(assigned, revoking, next);
    }

    /** After the member has given up what it had to. */
    public MemberTasks released() {
        return new MemberTasks(assigned, Tasks.NONE, target);
    }

    /**
     * For another process in the member's place. It gets the target through a new hand-over,
     * because its other threads may have some of these tasks open.
     */
    public MemberTasks restarted() {
        return NONE.withTarget(target);
    }
}
