/**
 * Resolves the settings into each listener's security: its TLS, and the credentials that it
 * accepts. Entry type: {@link io.kq.broker.listener.SecuredListeners}. Pure: reads no files, and
 * all values are immutable. May call {@code broker.config}, {@code protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.broker.listener;

import org.jspecify.annotations.NullMarked;
