package io.kq.broker.config.translation;

import java.util.List;

/**
 * What takes the place of one of Kafka's settings. No part of it quotes a secret.
 *
 * @param settings as {@code key=value}, with the user's value; empty: nothing does
 * @param notes what differs, or what to do instead
 * @param problems why the settings would admit other clients than Kafka does, or lose records
 */
public record Equivalent(List<String> settings, List<String> notes, List<String> problems) {

    public Equivalent {
        settings = List.copyOf(settings);
        notes = List.copyOf(notes);
        problems = List.copyOf(problems);
    }
}
