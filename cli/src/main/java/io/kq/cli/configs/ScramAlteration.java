package io.kq.cli.configs;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.JsonText;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.UserNames;
import io.kq.protocol.quota.QuotaEntity;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code --alter} of a user's SCRAM credentials, in the syntax of Kafka's tool: all or none. */
final class ScramAlteration {

    private static final String FORM = "[password=PASSWORD] or [iterations=N,password=PASSWORD]";

    private final Session session;
    private final ChangeOptions options;

    ScramAlteration(Session session, ChangeOptions options) {
        this.session = session;
        this.options = options;
    }

    /** Whether any of the changes is to a credential. */
    static boolean isMeant(ChangeOptions options) {
        return options.all().keySet().stream()
                .anyMatch(name -> ScramMechanism.named(name).isPresent());
    }

    void run(QuotaEntity entity) {
        String user =
                entity.user()
                        .filter(name ->
                                !name.equals(QuotaEntity.DEFAULT) && entity.clientId().isEmpty())
                        .orElseThrow(() ->
                                CommandFailure.usage(
                                                "SCRAM credentials belong to one named" + " user")
                                        .next("name one user with --user"));
        Map<String, Optional<String>> changes = options.all();
        List<ScramCredential> set = new ArrayList<>();
        List<ScramMechanism> deleted = new ArrayList<>();
        changes.forEach((name, value) -> {
            ScramMechanism mechanism =
                    ScramMechanism.named(name)
                            .orElseThrow(() ->
                                    CommandFailure.usage(
                                            "SCRAM credentials and quotas cannot be"
                                                    + " changed in one command"));
            value.ifPresentOrElse(
                    text -> set.add(credential(mechanism, text)), () -> deleted.add(mechanism));
        });
        session.await(session.admin().alterScramCredentials(user, set, deleted, options.dryRun));
        if (!set.isEmpty()) {
            UserNames.warnIfNotAscii(session, user);
        }
        switch (session.format()) {
            case JSON, JSONL -> session.terminal().println(json(user, set, deleted));
            case NAME -> changes.keySet().forEach(session.terminal()::println);
            case TABLE, WIDE -> {
                if (!options.dryRun) {
                    session.terminal().println("Completed updating config for user " + user + ".");
                }
            }
        }
        if (options.dryRun) {
            session.notice("Dry run: nothing changed. Omit --dry-run to apply.");
        }
    }

    /** No message quotes the text, which contains the password. */
    private static ScramCredential credential(ScramMechanism mechanism, String text) {
        Map<String, String> fields = new HashMap<>();
        boolean hasBrackets = text.startsWith("[") && text.endsWith("]");
        String list = hasBrackets ? text.substring(1, text.length() - 1) : text;
        // A comma is part of the password unless one of the two names follows it.
        for (String field : list.split(",(?=(?:iterations|password)=)", -1)) {
            String[] pair = field.split("=", 2);
            if (pair.length < 2
                    || !List.of("iterations", "password").contains(pair[0])
                    || fields.put(pair[0], pair[1]) != null) {
                throw CommandFailure.usage(mechanism.saslName() + " must be " + FORM);
            }
        }
        try {
            int iterations =
                    Integer.parseInt(
                            fields.getOrDefault(
                                    "iterations",
                                    Integer.toString(ScramCredential.ITERATIONS_MIN)));
            return ScramCredential.ofPassword(
                    mechanism, fields.getOrDefault("password", ""), iterations);
        } catch (NumberFormatException e) {
            throw CommandFailure.usage(mechanism.saslName() + ": iterations must be a number");
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(mechanism.saslName() + ": " + e.getMessage());
        }
    }

    private String json(String user, List<ScramCredential> set, List<ScramMechanism> deleted) {
        JsonText json = new JsonText();
        json.beginObject().name("user").value(user);
        json.name("set").array(set, one -> json.value(one.mechanism().saslName()));
        json.name("deleted").array(deleted, one -> json.value(one.saslName()));
        json.name("changed").value(!options.dryRun);
        return json.endObject().toString();
    }
}
