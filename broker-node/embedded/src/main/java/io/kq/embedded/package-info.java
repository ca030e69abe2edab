/**
 * A kq cluster inside a test's JVM. Entry types: {@link io.kq.embedded.EmbeddedKq}, and {@link
 * io.kq.embedded.KqExtension} for JUnit. Any thread. Imports nothing of kq: the nodes run in a
 * class loader of their own, and are called by reflection. Imports nothing of Spring either; that
 * is in {@code io.kq.embedded.spring}.
 */
@NullMarked
package io.kq.embedded;

import org.jspecify.annotations.NullMarked;
