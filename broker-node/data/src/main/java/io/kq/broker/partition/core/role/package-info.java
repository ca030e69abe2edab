/**
 * What a replica does when the metadata gives it a role, and what it carries from one role to the
 * next. Entry types: {@link io.kq.broker.partition.core.role.RoleChange} and {@link
 * io.kq.broker.partition.core.role.ReplicaState}. Pure; any thread. The node and the simulation
 * both run it. May call the other {@code core} packages, {@code metadata} and {@code protocol}.
 */
@NullMarked
package io.kq.broker.partition.core.role;

import org.jspecify.annotations.NullMarked;
