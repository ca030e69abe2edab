package io.kq.metadata.controller;

import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * What the controller needs to find nodes that send heartbeats but cannot be connected to. It is
 * used on the controller's event loop, so nothing may block.
 *
 * @param nodeId the controller's own node
 * @param enabled while false, no node is fenced for being unreachable
 * @param electionBackoff the multiplier of the Raft election timeout, which is above 1 while the
 *     metadata quorum is slow
 * @param resign transfers this node's Raft leaderships to one of the given voters
 * @param publish receives the unreachable nodes, by id, whenever they change
 */
public record ReachabilityPorts(
        int nodeId,
        PeerProbe probe,
        BooleanSupplier enabled,
        IntSupplier electionBackoff,
        Consumer<Set<Integer>> resign,
        Consumer<Map<Integer, Unreachable>> publish) {}
