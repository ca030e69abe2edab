package io.kq.cli.schemas;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.shell.GlobalOptions;
import io.kq.cli.shell.OutputFormat;
import io.kq.cli.shell.Session;
import io.kq.cli.shell.Shell;
import io.kq.protocol.KnownValues;
import io.kq.protocol.schema.SubjectVersion;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Checks of the arguments that several schema commands take. */
final class Arguments {

    private Arguments() {}

    static Session open(Shell shell, GlobalOptions global) {
        return Session.open(
                shell, global, OutputFormat.TABLE, OutputFormat.JSON, OutputFormat.JSONL);
    }

    static String required(String option, @Nullable String value) {
        if (value == null || value.isEmpty()) {
            throw CommandFailure.usage(option + " is required");
        }
        return value;
    }

    static <E extends Enum<E>> E constant(String option, Class<E> type, String value) {
        List<E> all = KnownValues.of(type);
        return all.stream()
                .filter(one -> one.name().equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(() ->
                        CommandFailure.usage(
                                option
                                        + ": '"
                                        + value
                                        + "' is not one of "
                                        + all.toString().toLowerCase(Locale.ROOT)));
    }

    /** The number of {@code --schema-version}. */
    static int version(@Nullable String text, int absent) {
        if (text == null) {
            return absent;
        }
        if (text.equals("latest")) {
            return SubjectVersion.LATEST;
        }
        if (!text.matches("[1-9]\\d{0,9}") || Long.parseLong(text) > Integer.MAX_VALUE) {
            throw CommandFailure.usage(
                    "--schema-version: '" + text + "' is not a positive number or latest");
        }
        return Integer.parseInt(text);
    }
}
