package io.kq.metadata.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeadlinesTest {

    private final Deadlines<String> deadlines = new Deadlines<>();

    @Test
    void keysComeDueOnceAndInOrder() {
        deadlines.checkBy("late", 20);
        deadlines.checkBy("first", 10);
        deadlines.checkBy("second", 10);
        assertThat(deadlines.takeDue(9)).isEmpty();
        assertThat(deadlines.takeDue(10)).containsExactly("first", "second");
        assertThat(deadlines.takeDue(30)).containsExactly("late");
    }

    @Test
    void earliestTimeOfAKeyApplies() {
        deadlines.checkBy("a", 20);
        deadlines.checkBy("a", 10);
        deadlines.checkBy("a", 30);
        assertThat(deadlines.takeDue(10)).containsExactly("a");
        assertThat(deadlines.takeDue(30)).isEmpty();
    }

    @Test
    void removedKeyNeverComesDue() {
        deadlines.checkBy("a", 10);
        deadlines.remove("a");
        assertThat(deadlines.takeDue(10)).isEmpty();
    }

    @Test
    void timeMayOverflow() {
        long now = Long.MAX_VALUE - 5;
        deadlines.checkBy("after", now + 10);
        deadlines.checkBy("before", now + 1);
        assertThat(deadlines.takeDue(now + 1)).containsExactly("before");
        assertThat(deadlines.takeDue(now + 10)).containsExactly("after");
    }
}
