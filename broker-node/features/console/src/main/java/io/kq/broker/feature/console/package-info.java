/**
 * Adds the web console to a node: {@link io.kq.broker.feature.console.ConsoleFeature}. Runs on the
 * thread that starts the node. Imports {@code broker.feature}, the core and the console's packages.
 */
@NullMarked
package io.kq.broker.feature.console;

import org.jspecify.annotations.NullMarked;
