package io.kq.cli.top;

import io.kq.cli.shell.Interrupts;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Terminal;
import io.kq.protocol.RejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Looks again and again, and shows what happened in between. */
final class TopRun {

    /** The first rates are there soon, if not so exact. */
    private static final Duration FIRST_DELAY = Duration.ofMillis(500);

    /** How long a key waits at most. */
    private static final Duration KEY_INTERVAL = Duration.ofMillis(50);

    private static final int BATCH_COLUMNS = 80;
    private static final int BATCH_ROWS = 60;

    private final Session session;
    private final Terminal terminal;
    private final Interrupts interrupts;
    private final Sampler sampler;
    private final Duration delay;
    private Order order;

    /** What the next one is compared with. */
    private Sample before;

    /**
     * Looks for the first time.
     *
     * @throws RejectedException no node answers
     */
    TopRun(Session session, Duration delay, Order order) {
        this.session = session;
        this.terminal = session.terminal();
        this.interrupts = terminal.interrupts();
        this.sampler = new Sampler(session);
        this.delay = delay;
        this.order = order;
        this.before = sampler.take();
    }

    /** One picture below the other, until there were enough, nobody reads them, or a signal. */
    void inLines(int pictures) {
        interrupts.pause(delay.compareTo(FIRST_DELAY) < 0 ? delay : FIRST_DELAY);
        for (int i = 0; i < pictures && !interrupts.requested(); i++) {
            if (i > 0) {
                interrupts.pause(delay);
            }
            terminal.requireReader();
            try {
                Sample after = sampler.take();
                print(Frame.between(before, after));
                before = after;
            } catch (RejectedException e) {
                session.notice("WARNING: refresh failed, retrying: " + e.getMessage());
            }
        }
    }

    private void print(Frame frame) {
        if (session.format().isJson()) {
            terminal.println(FrameJson.of(frame));
        } else {
            new FrameText(BATCH_COLUMNS, BATCH_ROWS, order, false)
                    .lines(frame)
                    .forEach(terminal::println);
            terminal.println("");
        }
        terminal.flush();
    }

    /** Draws until there were enough pictures, or somebody has seen enough. */
    void onScreen(Screen screen, int pictures) {
        Duration wait = delay.compareTo(FIRST_DELAY) < 0 ? delay : FIRST_DELAY;
        Frame frame = Frame.between(before, before);
        String problem = "";
        for (int i = 0; i < pictures; i++) {
            draw(screen, frame, i == 0 ? "measuring..." : problem);
            if (!goesOn(screen, frame, wait)) {
                return;
            }
            wait = delay;
            try {
                Sample after = sampler.take();
                frame = Frame.between(before, after);
                before = after;
                problem = "";
            } catch (RejectedException e) {
                problem = "refresh failed, retrying: " + e.getMessage();
            }
        }
        draw(screen, frame, problem);
    }

    private void draw(Screen screen, Frame frame, String problem) {
        Screen.Size size = screen.size();
        List<String> lines =
                new ArrayList<>(
                        new FrameText(size.columns(), size.rows() - 2, order, session.color())
                                .lines(frame));
        lines.add("");
        String help = "q quit   sort: i in, o out, n name";
        String last = problem.isEmpty() ? help : problem;
        lines.add(last.length() > size.columns() ? last.substring(0, size.columns()) : last);
        screen.draw(lines);
    }

    /** Waits, and does what keys say meanwhile; false: enough. */
    private boolean goesOn(Screen screen, Frame frame, Duration wait) {
        long until = terminal.clock().nanoTime() + wait.toNanos();
        while (terminal.clock().nanoTime() - until < 0) {
            interrupts.pause(KEY_INTERVAL);
            char key = screen.key().orElse(' ');
            if (key == 'q' || key == 'Q' || interrupts.requested()) {
                return false;
            }
            Order chosen = Order.ofKey(key).orElse(order);
            if (chosen != order) {
                order = chosen;
                draw(screen, frame, "");
            }
        }
        return true;
    }
}
