package io.kq.log.remote.format;

import java.util.List;

/**
 * Where the pages of a manifest come from.
 *
 * @param <X> how reading one can fail
 */
@FunctionalInterface
public interface Pages<X extends Exception> {

    /** The entries of a page; see {@link ManifestCodec#decodePage}. */
    List<TierEntry> read(TierEntry page) throws X;
}
