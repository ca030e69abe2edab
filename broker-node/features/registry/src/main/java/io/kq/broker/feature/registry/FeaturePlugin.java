package io.kq.broker.feature.registry;

import io.kq.broker.feature.FeatureHost;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.request.schema.LazyRegistry;

/**
 * A feature that the node finds through {@code ServiceLoader}, so that the embedded node can ship
 * without its libraries. It is declared here because the node passes it the registry.
 */
public interface FeaturePlugin {

    /** The name by which the node asks for it. */
    String name();

    NodeFeature start(FeatureHost host, LazyRegistry registry);
}
