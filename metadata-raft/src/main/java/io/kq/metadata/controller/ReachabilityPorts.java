package io.kq.metadata.controller;

import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * What the controller needs to find nodes that cannot be called. Used on its loop; nothing blocks.
 *
 * @param nodeId the controller's own node
 * @param enabled while false, only a silent node is fenced
 * @param electionBackoff above 1 while the metadata quorum is slow
 * @param resign transfers this node's Raft leaderships to one of the given voters
 * @param publish told each change of the unreachable nodes, by id
 */
public record ReachabilityPorts(
        int nodeId,
        PeerProbe probe,
        BooleanSupplier enabled,
        IntSupplier electionBackoff,
        Consumer<Set<Integer>> resign,
        Consumer<Map<Integer, Unreachable>> publish) {}
