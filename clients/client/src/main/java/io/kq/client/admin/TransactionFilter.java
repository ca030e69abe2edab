package io.kq.client.admin;

import java.util.Set;

/**
 * Selects transactional ids. An empty part selects all.
 *
 * @param idPattern a regular expression (RE2) for whole ids
 */
public record TransactionFilter(
        Set<TransactionListing.State> states, Set<Long> producerIds, String idPattern) {

    public static final TransactionFilter ALL = new TransactionFilter(Set.of(), Set.of(), "");

    public TransactionFilter {
        states = Set.copyOf(states);
        producerIds = Set.copyOf(producerIds);
    }
}
