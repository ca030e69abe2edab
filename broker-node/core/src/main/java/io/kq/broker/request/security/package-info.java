/**
 * Administration of ACLs, quotas and SCRAM users, for every protocol. Entry type: {@link
 * io.kq.broker.request.security.SecurityAdmin}. Changes go to the active controller; reads use this
 * node's image. Methods throw a denial and fail their future with anything else. Any thread; never
 * blocks. May call {@code request}, {@code request.admin}, {@code broker.access}, {@code metadata}
 * and {@code protocol}.
 */
@NullMarked
package io.kq.broker.request.security;

import org.jspecify.annotations.NullMarked;
