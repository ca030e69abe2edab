/**
 * The object store of tiered storage, and its implementation on a shared directory. Entry types:
 * {@link io.kq.log.remote.ObjectStore}, {@link io.kq.log.remote.ObjectStores}.
 *
 * <p>Any thread; every request to a store blocks. May call log.io, protocol and runtime.
 */
@NullMarked
package io.kq.log.remote;

import org.jspecify.annotations.NullMarked;
