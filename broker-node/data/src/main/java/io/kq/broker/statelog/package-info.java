/**
 * How a node reads and writes a partition that it leads for its own purposes, such as those of the
 * internal topics. Entry type: {@link io.kq.broker.statelog.StateLog}. Any thread. Imports {@code
 * broker.partition}.
 */
@NullMarked
package io.kq.broker.statelog;

import org.jspecify.annotations.NullMarked;
