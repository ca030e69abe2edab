/** What turns the figures of a benchmark into a verdict. Nothing is measured here. */
@NullMarked
package io.kq.system.benchmark;

import org.jspecify.annotations.NullMarked;
