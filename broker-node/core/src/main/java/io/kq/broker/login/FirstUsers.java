package io.kq.broker.login;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kq.broker.access.CallerName;
import io.kq.broker.config.SecurityKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.config.StartRefusedException;
import io.kq.protocol.scram.ScramCredential;
import io.kq.protocol.scram.ScramMechanism;
import io.kq.runtime.io.FileProblem;
import io.kq.runtime.text.InputException;
import io.kq.runtime.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The users that a cluster starts with. No message quotes a line: it may be a password. */
public final class FirstUsers {

    /** Every start of a voter hashes their passwords. */
    static final int COUNT_MAX = 100;

    private static final Pattern QUOTED =
            Pattern.compile("^\\h*[\"'`\u201c\u201d\u201e\u2018\u2019]");
    private static final Pattern COMMENT = Pattern.compile("\\h(#|//|;)");

    private final Map<String, String> passwords;
    private final List<String> warnings;

    private FirstUsers(Map<String, String> passwords, List<String> warnings) {
        this.warnings = warnings;
        this.passwords = passwords;
    }

    /**
     * Reads those that the settings name, if any. Blocking.
     *
     * @throws StartRefusedException the file is unreadable or malformed
     */
    public static FirstUsers read(Settings settings) {
        String fileKey = SecurityKeys.BOOTSTRAP_USERS_FILE.name();
        String textKey = SecurityKeys.BOOTSTRAP_USERS.name();
        Optional<String> file = settings.find(SecurityKeys.BOOTSTRAP_USERS_FILE);
        Optional<String> text = settings.find(SecurityKeys.BOOTSTRAP_USERS);
        if (file.isPresent() && text.isPresent()) {
            throw StartRefusedException.config(
                    "INVALID_CONFIG",
                    fileKey + " and " + textKey + " are both set",
                    "remove one of them");
        }
        if (file.isEmpty() && text.isEmpty()) {
            return new FirstUsers(Map.of(), List.of());
        }
        try {
            return parse(
                    file.isPresent()
                            ? TextFile.read(Path.of(file.get()))
                            : TextFile.of("its value", text.orElseThrow().getBytes(UTF_8)));
        } catch (IOException e) {
            throw StartRefusedException.config(
                    "INVALID_CONFIG",
                    (file.isPresent() ? fileKey : textKey)
                            + " cannot be used: "
                            + (e instanceof InputException bad ? bad.message() : FileProblem.of(e)),
                    "write one NAME=PASSWORD per line, or remove the setting once users exist");
        }
    }

    private static FirstUsers parse(TextFile file) throws InputException {
        Map<String, String> passwords = new LinkedHashMap<>();
        List<String> warnings = new ArrayList<>();
        for (TextFile.Line line : file.lines()) {
            if (line.text().isBlank() || line.text().strip().startsWith("#")) {
                continue;
            }
            String text = file.textOf(line);
            int equals = text.indexOf('=');
            if (equals < 0 || equals == text.length() - 1) {
                throw file.problem(line.number(), "it is not NAME=PASSWORD");
            }
            String user = text.substring(0, equals);
            if (CallerName.of(user).isEmpty() || !user.equals(TextFile.trim(user))) {
                throw file.problem(
                        line.number(),
                        "a user name must have 1 to 255 characters, no control character and no"
                                + " space at either end, and must not be '*' or 'ANONYMOUS'");
            }
            if (passwords.put(user, text.substring(equals + 1)) != null) {
                throw file.problem(line.number(), "an earlier line has the same user");
            }
            String place = InputException.place(file.name(), line.number());
            doubts(user, text.substring(equals + 1))
                    .forEach(doubt ->
                            warnings.add("bootstrap users, " + place + ": " + doubt + "."));
            if (passwords.size() > COUNT_MAX) {
                throw file.problem(line.number(), "there are more than " + COUNT_MAX + " users");
            }
        }
        if (passwords.isEmpty()) {
            throw file.problem(0, "it has no user");
        }
        return new FirstUsers(passwords, List.copyOf(warnings));
    }

    private static List<String> doubts(String user, String password) {
        List<String> doubts = new ArrayList<>();
        if (QUOTED.matcher(password).find()) {
            doubts.add("the quotes are part of the password");
        }
        if (COMMENT.matcher(password).find()) {
            doubts.add("the comment is part of the password");
        }
        if (!password.equals(TextFile.trim(password))) {
            doubts.add("the spaces at its start or end are part of the password");
        }
        if (QUOTED.matcher(user).find() || user.startsWith("export ") || user.startsWith("User:")) {
            doubts.add("all text before = is the user name, including quotes and prefixes");
        }
        if (!US_ASCII.newEncoder().canEncode(user)) {
            doubts.add("the user name is not ASCII, so it cannot log in with SCRAM");
        }
        return doubts;
    }

    /** One for each way in which a line may not mean what it looks like. */
    public List<String> warnings() {
        return warnings;
    }

    /** Each user's credentials, one per SCRAM mechanism. Takes milliseconds per user. */
    public Map<String, List<ScramCredential>> credentials() {
        Map<String, List<ScramCredential>> credentials = new LinkedHashMap<>();
        passwords.forEach((user, password) -> credentials.put(user, hashed(password)));
        return credentials;
    }

    private static List<ScramCredential> hashed(String password) {
        return Arrays.stream(ScramMechanism.values())
                .map(one ->
                        ScramCredential.ofPassword(one, password, ScramCredential.ITERATIONS_MIN))
                .toList();
    }
}
