/**
 * {@code kq dead-letters}. Entry point: {@link io.kq.cli.deadletters.DeadLettersCommand}. Runs on
 * the command's thread. May import {@code cli.shell}, {@code cli.failure}, the client and {@code
 * protocol}.
 */
@NullMarked
package io.kq.cli.deadletters;

import org.jspecify.annotations.NullMarked;
