package io.kq.broker.rpc;

import io.grpc.Metadata;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Optional;

/**
 * A header of in-process calls. It holds an object and no bytes, so a remote caller cannot send it.
 * Any thread.
 */
public final class InProcessHeader<T> {

    private final Metadata.Key<InputStream> key;
    private final Class<T> type;

    /** {@code name} ends in {@code -bin}. */
    public InProcessHeader(String name, Class<T> type) {
        this.type = type;
        this.key =
                Metadata.Key.of(
                        name,
                        new Metadata.BinaryStreamMarshaller<InputStream>() {
                            @Override
                            public InputStream toStream(InputStream value) {
                                return value;
                            }

                            @Override
                            public InputStream parseStream(InputStream stream) {
                                return stream;
                            }
                        });
    }

    public void put(Metadata headers, T value) {
        headers.put(key, new Carrier(value));
    }

    public Optional<T> get(Metadata headers) {
        return headers.get(key) instanceof Carrier carrier
                ? Optional.of(type.cast(carrier.value))
                : Optional.empty();
    }

    /** gRPC's in-process transport hands a stream over without reading it. */
    private static final class Carrier extends ByteArrayInputStream {
        private final Object value;

        Carrier(Object value) {
            super(new byte[0]);
            this.value = value;
        }
    }
}
