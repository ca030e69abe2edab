package io.kq.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClusterPerTestIT {

    private static final List<EmbeddedKq> USED = new ArrayList<>();

    @RegisterExtension final KqExtension extension = new KqExtension();

    @RepeatedTest(2)
    void eachTestHasAnEmptyCluster(EmbeddedKq kq) {
        kq.createTopic("only-once", 1);

        assertThat(USED).doesNotContain(kq);
        USED.add(kq);
    }

    @AfterAll
    static void allAreClosed() {
        for (EmbeddedKq kq : USED) {
            assertThat(kq.dataDirectory(0)).doesNotExist();
            assertThatIllegalStateException()
                    .isThrownBy(() -> kq.startNodes(0))
                    .withMessage("the cluster is closed");
        }
    }
}
