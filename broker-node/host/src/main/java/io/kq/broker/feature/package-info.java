/**
 * The interface between a node and its features. A feature gets a {@link
 * io.kq.broker.feature.FeatureHost} and returns a {@link io.kq.broker.feature.NodeFeature}, on the
 * thread that starts the node. Each subpackage is the entry point of one feature. Imports the core
 * and the listeners, and no feature.
 */
@NullMarked
package io.kq.broker.feature;

import org.jspecify.annotations.NullMarked;
