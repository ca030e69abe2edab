/**
 * ShareFetch and ShareAcknowledge (KIP-932). Entry type: {@link
 * io.kq.broker.kafka.share.ShareApis}. Handlers run on their connection's event loop. Imports
 * {@code broker.request.share}, {@code broker.kafka} and {@code broker.kafka.log}.
 */
@NullMarked
package io.kq.broker.kafka.share;

import org.jspecify.annotations.NullMarked;
