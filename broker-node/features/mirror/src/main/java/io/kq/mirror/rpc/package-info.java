/**
 * The gRPC services of mirroring, for clients and between nodes. Entry type: {@link
 * io.kq.mirror.rpc.MirrorService}. Any thread; never blocks. May call the other packages of {@code
 * mirror}, and {@code broker.rpc}.
 */
@NullMarked
package io.kq.mirror.rpc;

import org.jspecify.annotations.NullMarked;
