/**
 * The keys and bytes of a partition's remote tier: objects with footers, manifests and their pages.
 * Entry types: {@link io.kq.log.remote.format.Manifest}, {@link
 * io.kq.log.remote.format.ObjectFooter}. Pure; any thread. May call log.producer, log.segment,
 * log.io, protocol and runtime.
 */
@NullMarked
package io.kq.log.remote.format;

import org.jspecify.annotations.NullMarked;
