package io.kq.metadata.classic;

import io.kq.runtime.SourceEdit;

/** A bug in {@link ClassicProtocol} that a simulation must find. */
enum ClassicBug {
    COMMIT_IGNORES_THE_GENERATION(
            "checkCommit(ClassicGroup group, MemberIdentity member, int generation) {",
            """
            checkCommit(ClassicGroup group, MemberIdentity member, int generation) {
                generation = group.epoch();
            """),
    EVERY_LEADER_SYNC_ASSIGNS(
            "Consumer<SyncResponse> reply) {",
            """
            Consumer<SyncResponse> reply) {
                ClassicGroup group = input.group();
                if (checkSync(group, request) == GroupError.NONE
                        && group.status().leaderId().equals(request.member().memberId())
                        && !request.assignments().isEmpty()) {
                    group = group.with(group.status().in(State.COMPLETING_REBALANCE, ""));
                    input = new Input(group, input.sessions(), input.nowMillis());
                }
            """),
    FOLLOWERS_DO_NOT_WAIT_FOR_THE_LEADER(
            "Consumer<SyncResponse> reply) {",
            """
            Consumer<SyncResponse> reply) {
                ClassicGroup group = input.group();
                if (checkSync(group, request) == GroupError.NONE
                        && !group.status().leaderId().equals(request.member().memberId())) {
                    group = group.with(group.status().in(State.STABLE, ""));
                    input = new Input(group, input.sessions(), input.nowMillis());
                }
            """),
    GENERATION_RESTARTS_WHEN_EMPTY(
            "Consumer<JoinResponse> reply) {",
            """
            Consumer<JoinResponse> reply) {
                if (input.group().isEmpty()) {
                    ClassicGroup empty = ClassicGroup.empty(input.group().id(), 0);
                    input = new Input(empty, input.sessions(), input.nowMillis());
                }
            """),
    FENCED_REQUESTS_ARE_DROPPED(
            "decide(mayAddPending); return step.finish();",
            """
            decide(mayAddPending);
            Outcome outcome = step.finish();
            List<Response<?>> kept = new ArrayList<>(outcome.responses());
            kept.removeIf(response -> !response.reply().equals(reply)
                    && response.value() instanceof JoinResponse join
                    && join.error() == GroupError.FENCED_INSTANCE_ID);
            return new Outcome(outcome.group(), outcome.sessions(), kept);
            """),
    PENDING_IDS_BLOCK_EXPIRY(
            "step.expire(dueMillis); return step.finish();",
            """
            step.expire(dueMillis);
            Outcome outcome = step.finish();
            boolean blocked = outcome.group().isEmpty() && !outcome.sessions().pending().isEmpty();
            return blocked ? new Outcome(input.group(), input.sessions(), List.of()) : outcome;
            """),
    NO_JOIN_BACKOFF(
            "step.expire(dueMillis); return step.finish();",
            """
            step.expire(dueMillis);
            Outcome outcome = step.finish();
            ClassicSessions soft = outcome.sessions();
            soft = new ClassicSessions(soft.expiries(), soft.pending(), soft.joining(),
                    soft.syncing(), soft.unsynced(), soft.phase(), JoinBackoff.NONE);
            return new Outcome(outcome.group(), soft, outcome.responses());
            """);

    private final String original;
    private final String replacement;

    ClassicBug(String original, String replacement) {
        this.original = original;
        this.replacement = replacement;
    }

    SourceEdit edit() {
        return new SourceEdit("ClassicProtocol", original, replacement);
    }
}
