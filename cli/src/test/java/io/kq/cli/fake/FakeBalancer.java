package io.kq.cli.fake;

import io.kq.protocol.balance.BalanceCommand;
import io.kq.protocol.balance.BalanceStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The balancer of a {@link FakeCluster}: records commands and reports what a test has queued. */
public final class FakeBalancer {

    private final List<BalanceCommand> commands = new ArrayList<>();
    private final Deque<BalanceStatus> statuses = new ArrayDeque<>();

    /** Each status is reported once, and the last one from then on. */
    public void reports(BalanceStatus... next) {
        statuses.addAll(List.of(next));
    }

    public List<BalanceCommand> commands() {
        return commands;
    }

    BalanceStatus describe() {
        return statuses.size() > 1 ? statuses.remove() : statuses.element();
    }

    int alter(BalanceCommand command) {
        commands.add(command);
        return 2;
    }
}
