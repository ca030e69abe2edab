/**
 * Decides whether a record matches a console search. Entry types: {@link
 * io.kq.broker.console.filter.TextSearch} and {@link io.kq.broker.console.filter.ConditionParser}.
 * Pure, any thread. Imports only {@code protocol}.
 */
@NullMarked
package io.kq.broker.console.filter;

import org.jspecify.annotations.NullMarked;
