/** What only node processes show of a mirror: their logs, loaded classes and heap. */
@NullMarked
package io.kq.system.mirror;

import org.jspecify.annotations.NullMarked;
