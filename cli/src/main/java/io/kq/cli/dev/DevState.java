package io.kq.cli.dev;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;

/**
 * What a dev directory remembers about its cluster from one start to the next.
 *
 * @param brokers how many of its nodes host replicas; never shrinks
 * @param voters how many of the first nodes vote on metadata; fixed when the cluster is born
 * @param portBase the client port of node 0
 * @param controllers how many controller-only nodes precede the brokers: all voters, or none
 */
record DevState(int brokers, int voters, int portBase, int controllers) {

    static final int DEFAULT_PORT_BASE = 9092;

    private static final int BROKERS_MAX = 32;

    private static final int VOTERS_MAX = 3;

    /** The last port that node {@code brokers - 1} needs must exist. */
    private static final int PORT_BASE_MAX = 65_535 - 10 * BROKERS_MAX;

    DevState(int brokers, int voters, int portBase) {
        this(brokers, voters, portBase, 0);
    }

    /** A new cluster whose voters are controller-only nodes, unless {@code controllers} is 0. */
    static DevState born(int brokers, int portBase, int controllers) {
        if (controllers == 0) {
            return born(brokers, portBase);
        }
        if (controllers != 1 && controllers != 3 && controllers != 5) {
            throw CommandFailure.usage(
                    "--controllers is " + controllers + "; it must be 0, 1, 3 or 5");
        }
        return new DevState(
                checkedBrokers(brokers, controllers),
                controllers,
                checkedPortBase(portBase),
                controllers);
    }

    /** A new cluster: one voter while a majority of two would help nobody, else three. */
    static DevState born(int brokers, int portBase) {
        int voters = brokers < VOTERS_MAX ? 1 : VOTERS_MAX;
        return new DevState(checkedBrokers(brokers, 0), voters, checkedPortBase(portBase));
    }

    /** The same cluster with more nodes; the added ones store and serve but do not vote. */
    DevState grownTo(int wanted) {
        if (wanted < brokers) {
            throw CommandFailure.local(
                            "FEWER_BROKERS",
                            "The data belongs to a cluster of "
                                    + brokers
                                    + " brokers, more than "
                                    + wanted
                                    + ".",
                            null)
                    .withExitCode(ExitCode.PRECONDITION)
                    .next("kq dev --brokers " + brokers)
                    .next("to delete the data: kq dev --brokers " + wanted + " --fresh");
        }
        return new DevState(checkedBrokers(wanted, controllers), voters, portBase, controllers);
    }

    /**
     * The same cluster on other ports. Not for several voters: they know each other by the
     * addresses that Raft has agreed on, and a majority that moved at once would not find itself.
     */
    DevState movedTo(int wanted) {
        if (wanted != portBase && voters > 1) {
            throw CommandFailure.local(
                            "PORTS_ARE_FIXED",
                            "The data belongs to a quorum of "
                                    + voters
                                    + " voters with port base "
                                    + portBase
                                    + ".",
                            null)
                    .withExitCode(ExitCode.PRECONDITION)
                    .next("kq dev --port-base " + portBase)
                    .next("to delete the data: kq dev --port-base " + wanted + " --fresh");
        }
        return new DevState(brokers, voters, checkedPortBase(wanted), controllers);
    }

    /** Rejects another number of controllers than the cluster was created with. */
    void requireControllers(int wanted) {
        if (wanted != controllers) {
            throw CommandFailure.local(
                            "CONTROLLERS_ARE_FIXED",
                            "The data belongs to a cluster with "
                                    + controllers
                                    + " controller-only node(s).",
                            null)
                    .withExitCode(ExitCode.PRECONDITION)
                    .next("kq dev --controllers " + controllers)
                    .next("to delete the data: kq dev --controllers " + wanted + " --fresh");
        }
    }

    private static int checkedBrokers(int brokers, int controllers) {
        int max = BROKERS_MAX - controllers;
        if (brokers < 1 || brokers > max) {
            throw CommandFailure.usage("--brokers is " + brokers + "; it must be 1 to " + max);
        }
        return brokers;
    }

    private static int checkedPortBase(int portBase) {
        if (portBase < 1 || portBase > PORT_BASE_MAX) {
            throw CommandFailure.usage(
                    "--port-base is " + portBase + "; it must be 1 to " + PORT_BASE_MAX);
        }
        return portBase;
    }
}
