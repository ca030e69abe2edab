/**
 * The requests and results of {@link io.kq.client.KqAdmin}. They are immutable and thread-safe. May
 * import {@code protocol}.
 */
@NullMarked
package io.kq.client.admin;

import org.jspecify.annotations.NullMarked;
