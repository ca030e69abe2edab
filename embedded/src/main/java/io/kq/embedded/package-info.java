/**
 * A kq cluster inside a test's JVM. Entry types: {@link io.kq.embedded.EmbeddedKq}, and {@link
 * io.kq.embedded.KqExtension} for JUnit. Any thread. Imports nothing of kq: the nodes run in a
 * class loader of their own, and are called by reflection.
 */
@NullMarked
package io.kq.embedded;

import org.jspecify.annotations.NullMarked;
