/**
 * The parts of a share consumer: {@link io.kq.client.share.ShareMembership} keeps it in its group,
 * {@link io.kq.client.share.Receiver} acquires records, and {@link io.kq.client.share.HeldRecords}
 * settles and renews them. They run on the client's loop and reach the cluster through {@link
 * io.kq.client.share.ShareLink}. May import {@code protocol} and {@code runtime}.
 */
@NullMarked
package io.kq.client.share;

import org.jspecify.annotations.NullMarked;
