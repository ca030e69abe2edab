/**
 * What the released version promised and this one keeps: its data opens, its names exist, and its
 * clusters upgrade node by node. The scripts in {@code system-tests/release} build the release,
 * write the test data with it and compare the Java API.
 */
@NullMarked
package io.kq.system.release;

import org.jspecify.annotations.NullMarked;
