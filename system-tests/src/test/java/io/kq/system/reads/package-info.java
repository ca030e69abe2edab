/** Reads from replicas other than the leader, on real processes. */
@NullMarked
package io.kq.system.reads;

import org.jspecify.annotations.NullMarked;
