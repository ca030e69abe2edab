package io.kq.system.operator;

import io.kq.runtime.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Prints what the operator does, with times that match the nodes' logs. */
final class Transcript {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.S", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Transcript() {}

    static void print(String text) {
        String time = TIME.format(Instant.ofEpochMilli(Clock.system().epochMillis()));
        text.lines().forEach(line -> System.out.println(time + " " + line));
    }
}
