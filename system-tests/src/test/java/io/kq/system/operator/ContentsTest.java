package io.kq.system.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kq.system.operator.Contents.Written;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ContentsTest {
    private static final Written A = new Written("a", 0, 0, 0);
    private static final Written B = new Written("b", 0, 1, 0);

    private final Contents contents = new Contents();

    @BeforeEach
    void write() {
        contents.add(A);
        contents.add(B);
    }

    private List<String> violations(Written... read) {
        return contents.violations(List.of(read), value -> false);
    }

    @Test
    void aMissingRecordIsLostUnlessItWasReleasedOrMayExpire() {
        assertThat(violations(A, B)).isEmpty();
        assertThat(violations(B)).containsExactly("acknowledged, but lost: a at 0/0");
        assertThat(contents.violations(List.of(B), "a"::equals)).isEmpty();
        contents.release(A::equals);
        assertThat(violations(B)).isEmpty();
        assertThat(violations(A, B)).isEmpty();
    }

    @Test
    void aPurgedRecordMustBeGoneFromLaterCopiesOnly() {
        Contents earlier = contents.copy();
        contents.purge(Set.of("a"));
        assertThat(violations(B)).isEmpty();
        assertThat(contents.copy().violations(List.of(A, B), value -> false))
                .containsExactly("purged, but readable: a");
        assertThat(earlier.violations(List.of(A, B), value -> false)).isEmpty();
    }

    @Test
    void aRecordIsStoredOnceAndWhereItWasAcknowledged() {
        Written moved = new Written("b", 0, 2, 0);
        assertThat(violations(A, B, moved)).containsExactly("stored twice: b");
        assertThat(violations(A, moved))
                .containsExactly("acknowledged as b at 0/1, but read as b at 0/2");
    }
}
