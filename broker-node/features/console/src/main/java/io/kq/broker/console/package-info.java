/**
 * The web console on the admin port: its pages, the API behind them, and answers that go on for as
 * long as somebody looks. Entry type: {@link io.kq.broker.console.Console}. Threads of its own,
 * bounded in number: whoever reads slowly, or not at all, holds one of them for a while and nothing
 * else. May call {@code console.rpc}, {@code rpc.http}.
 */
@NullMarked
package io.kq.broker.console;

import org.jspecify.annotations.NullMarked;
