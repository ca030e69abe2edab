package io.kq.broker.history;

/**
 * What a line tells of.
 *
 * @param group empty: not of one group
 * @param topic empty: not of one topic
 * @param partition -1: not of one partition
 */
public record LineName(Measure measure, String group, String topic, int partition) {

    /** What a line counts. */
    public enum Measure {
        /** Records a second that producers wrote. */
        RECORDS_IN,
        /** Bytes a second that producers wrote, as they compressed them. */
        BYTES_IN,
        /** Records a second that consumers got. */
        RECORDS_OUT,
        /** Bytes a second that consumers got. */
        BYTES_OUT,
        /** Records that groups have not committed. */
        LAG,
        /** Bytes of the log, counted once and not for each replica. */
        SIZE
    }

    /** Of the whole cluster. */
    static LineName ofCluster(Measure measure) {
        return new LineName(measure, "", "", -1);
    }

    /** Of one topic. */
    static LineName ofTopic(Measure measure, String topic) {
        return new LineName(measure, "", topic, -1);
    }

    /** What one group has not committed, of all that it reads. */
    static LineName ofGroup(String group) {
        return new LineName(Measure.LAG, group, "", -1);
    }

    /** What one group has not committed of one partition. */
    static LineName ofGroup(String group, String topic, int partition) {
        return new LineName(Measure.LAG, group, topic, partition);
    }
}
