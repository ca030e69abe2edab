package io.kq.broker.request.admin;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The metadata quorum as one node sees it.
 *
 * @param leaderId -1 if none is known
 * @param voters sorted by id
 */
public record QuorumDescription(int leaderId, long term, long committedIndex, List<Voter> voters) {

    public QuorumDescription {
        voters = List.copyOf(voters);
    }

    /**
     * One voter.
     *
     * @param address {@code host:port}
     * @param directoryId empty before the metadata lists the voters
     * @param lag entries behind the leader; -1 if it is not known
     */
    public record Voter(int id, String address, Optional<UUID> directoryId, long lag, boolean up) {}
}
