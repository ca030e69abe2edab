package io.kq.client.admin;

import java.util.Set;

/**
 * Selects transactional ids. An empty set or pattern matches all.
 *
 * @param idPattern a regular expression (RE2) that must match a whole id
 */
public record TransactionFilter(
        Set<TransactionListing.State> states, Set<Long> producerIds, String idPattern) {

    public static final TransactionFilter ALL = new TransactionFilter(Set.of(), Set.of(), "");

    public TransactionFilter {
        states = Set.copyOf(states);
        producerIds = Set.copyOf(producerIds);
    }
}
