/**
 * The schema registry as a pure state machine. {@link io.kq.broker.schema.core.RegistryState} is
 * the result of applying records; the decisions turn a state and a request into records. No
 * threads, clock or I/O. Imports {@code io.kq.schema} and {@code io.kq.protocol}.
 */
@NullMarked
package io.kq.broker.schema.core;

import org.jspecify.annotations.NullMarked;
