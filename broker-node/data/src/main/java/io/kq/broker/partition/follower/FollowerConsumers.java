package io.kq.broker.partition.follower;

/** The consumers that read from a follower. Any thread, never under the replica's lock. */
public interface FollowerConsumers {

    /** Of a follower that serves nobody. */
    FollowerConsumers NONE =
            new FollowerConsumers() {
                @Override
                public void refresh() {}

                @Override
                public boolean exist() {
                    return false;
                }
            };

    /** Called after each step and before its effects, so that reads end before a truncation. */
    void refresh();

    /** Whether any have read recently. */
    boolean exist();
}
