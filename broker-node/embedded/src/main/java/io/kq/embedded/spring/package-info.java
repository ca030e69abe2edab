/**
 * Ties an embedded cluster to the application context of a Spring test. Entry type: {@link
 * io.kq.embedded.spring.EmbeddedKqCluster}; Spring finds the rest through {@code spring.factories}.
 * Runs on the threads of the tests. The only package that imports Spring. Nothing imports it, so
 * Spring is optional.
 */
@NullMarked
package io.kq.embedded.spring;

import org.jspecify.annotations.NullMarked;
