/**
 * Tests the cluster by calling its public services on the node ports, with this node's identity.
 * Entry type: {@link io.kq.broker.rpc.probe.ProbeService}. Any thread; nothing blocks. Imports its
 * parent, {@code broker.request} and the metadata image.
 */
@NullMarked
package io.kq.broker.rpc.probe;

import org.jspecify.annotations.NullMarked;
