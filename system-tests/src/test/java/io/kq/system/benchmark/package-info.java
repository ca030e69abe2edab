/** Checks the tables that are generated from benchmark samples. Nothing is measured here. */
@NullMarked
package io.kq.system.benchmark;

import org.jspecify.annotations.NullMarked;
