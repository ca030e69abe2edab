/**
 * Calls about who may do what, and how much. Entry type: {@link io.kq.client.rpc.access.AclCalls}.
 * Wire messages end here.
 */
@NullMarked
package io.kq.client.rpc.access;

import org.jspecify.annotations.NullMarked;
