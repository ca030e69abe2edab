/**
 * Adds the schema registry to a node: {@link io.kq.broker.feature.registry.RegistryFeature}. Runs
 * on the thread that starts the node. Imports {@code broker.feature} and the registry's packages.
 */
@NullMarked
package io.kq.broker.feature.registry;

import org.jspecify.annotations.NullMarked;
