package io.kq.mirror.control;

import io.kq.metadata.image.TopicImage;
import io.kq.mirror.source.ControllerContact;
import io.kq.mirror.source.SourceCluster;
import io.kq.mirror.source.SourceCluster.Broker;
import io.kq.mirror.sync.Round;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The source's brokers that may be out of date. Comparing their metadata does not find them if all
 * that the mirror reaches are cut off from their controller together.
 */
record StaleBrokers(Map<Broker, ControllerContact> contacts) {

    /** Probes the live brokers, and the leaders of these topics. */
    static StaleBrokers probe(Round round, List<TopicImage> topics) {
        List<SourceCluster.Topic> originals =
                topics.stream()
                        .flatMap(one -> Stream.ofNullable(round.cluster().topics().get(one.name())))
                        .toList();
        Set<Broker> replaceable =
                originals.stream()
                        .filter(SourceCluster.Topic::replicated)
                        .flatMap(SourceCluster.Topic::leaders)
                        .collect(Collectors.toSet());
        Map<Broker, ControllerContact> contacts =
                new HashMap<>(round.source().controllerContacts(originals));
        // Any other broker matters only if it is cut off, because it still serves ACLs and configs.
        contacts.entrySet()
                .removeIf(one ->
                        one.getValue() != ControllerContact.CUT_OFF
                                && !replaceable.contains(one.getKey()));
        return new StaleBrokers(contacts);
    }

    Optional<String> cutOff() {
        return first(ControllerContact.CUT_OFF)
                .map(broker ->
                        "The source's broker "
                                + broker
                                + " does not reach its controller, so other brokers may"
                                + " have newer records, ACLs and configs.");
    }

    Optional<String> unknown() {
        return first(ControllerContact.UNKNOWN)
                .map(broker ->
                        "The source's broker "
                                + broker
                                + " does not show whether it reaches its controller, so it"
                                + " may be a replaced leader. Allow the mirror to describe"
                                + " the cluster, or check the source's health yourself.");
    }

    Optional<String> unreachable() {
        return first(ControllerContact.UNREACHABLE)
                .map(broker -> "The source's broker " + broker + " is unavailable.");
    }

    private Optional<Broker> first(ControllerContact contact) {
        return contacts.keySet().stream()
                .filter(broker -> contacts.get(broker) == contact)
                .min(Comparator.comparingInt(Broker::id));
    }
}
