/**
 * The rules that detect a rolled-back voter, without threads, files or a clock. The entry type is
 * {@link io.kq.broker.continuity.core.StartCheck}.
 */
@NullMarked
package io.kq.broker.continuity.core;

import org.jspecify.annotations.NullMarked;
