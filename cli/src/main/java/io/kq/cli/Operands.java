package io.kq.cli;

import static java.util.Map.entry;

import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.DidYouMean;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The words that a command takes in place of Kafka's flags: {@code kq topics create orders} is
 * {@code kq topics --create --topic orders}. The words are rewritten before parsing, so both forms
 * share every check.
 *
 * @param verbs each stands for the flag of the same name
 * @param nameOption the option that takes the words after the verb; null if there is none
 */
record Operands(List<String> verbs, @Nullable String nameOption) {

    private static final Operands NONE = new Operands(List.of(), null);
    private static final Operands TOPIC = new Operands(List.of(), "--topic");

    private static final Map<String, Operands> BY_COMMAND =
            Map.ofEntries(
                    entry(
                            "topics",
                            of("create list describe alter delete restore purge", "--topic")),
                    entry(
                            "groups",
                            of(
                                    "list describe delete reset-offsets delete-offsets retry-now",
                                    "--group")),
                    entry("dead-letters", of("list redrive", "--group")),
                    entry("acls", of("list add remove", null)),
                    entry("configs", of("describe alter", null)),
                    entry("records", of("delete", "--topic")),
                    entry("leaders", of("elect", "--topic")),
                    entry("reassign", of("generate execute verify cancel list", "--topic")),
                    entry("produce", TOPIC),
                    entry("consume", TOPIC),
                    entry("offsets", TOPIC),
                    entry("describe-producers", TOPIC));

    private static Operands of(String verbs, @Nullable String nameOption) {
        return new Operands(List.of(verbs.split(" ", -1)), nameOption);
    }

    static Operands ofCommand(String name) {
        return BY_COMMAND.getOrDefault(name, NONE);
    }

    /**
     * The arguments with flags in place of the words. A word that has no place is kept, for the
     * parser to reject.
     */
    List<String> asOptions(CommandSpec command, List<String> arguments) {
        if (equals(NONE)) {
            return arguments;
        }
        Split split = Split.of(command, arguments);
        List<String> words = new ArrayList<>(split.words());
        List<String> rewritten = new ArrayList<>(split.options());
        if (!words.isEmpty() && lacksVerb(command, split.given())) {
            rewritten.add(0, "--" + requireVerb(command, words.remove(0)));
        }
        OptionSpec name = nameOption == null ? null : command.findOption(nameOption);
        if (name == null || split.given().contains(name)) {
            rewritten.addAll(words);
        } else if (words.size() > 1 && !name.isMultiValue()) {
            throw CommandFailure.usage(
                            command.qualifiedName()
                                    + " takes one name, but got '"
                                    + String.join("', '", words)
                                    + "'")
                    .next(
                            command.qualifiedName().equals("kq produce")
                                    ? "records come from standard input: echo hello | kq produce"
                                            + " TOPIC"
                                    : "run it once for each name");
        } else {
            rewritten.addAll(0, words.stream().map(word -> nameOption + "=" + word).toList());
        }
        return rewritten;
    }

    /** {@code kq groups --remove-member} is an action without a verb of its own. */
    private boolean lacksVerb(CommandSpec command, List<OptionSpec> given) {
        return !verbs.isEmpty()
                && verbs.stream().noneMatch(verb -> given.contains(command.findOption("--" + verb)))
                && !given.contains(command.findOption("--remove-member"));
    }

    private String requireVerb(CommandSpec command, String word) {
        if (verbs.contains(word)) {
            return word;
        }
        throw CommandFailure.usage(
                        "'"
                                + word
                                + "' is not an action of "
                                + command.qualifiedName()
                                + "; use one of: "
                                + String.join(", ", verbs))
                .didYouMean(DidYouMean.among(verbs, word))
                .next(command.qualifiedName() + " --help");
    }

    /**
     * The arguments, separated.
     *
     * @param options the options with their values, in order
     * @param given the known ones among them
     */
    private record Split(List<String> options, List<OptionSpec> given, List<String> words) {

        static Split of(CommandSpec command, List<String> arguments) {
            Split split = new Split(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            int next = 0;
            while (next < arguments.size()) {
                String token = arguments.get(next++);
                if (token.equals("--")) {
                    split.words.addAll(arguments.subList(next, arguments.size()));
                    break;
                }
                if (!token.startsWith("-")) {
                    split.words.add(token);
                    continue;
                }
                split.options.add(token);
                OptionSpec option = command.optionsMap().get(token.split("=", 2)[0]);
                if (option != null) {
                    split.given.add(option);
                }
                if (next < arguments.size()
                        && !token.contains("=")
                        && isValue(option, arguments.get(next))) {
                    split.options.add(arguments.get(next++));
                }
            }
            return split;
        }

        /** What follows an unknown option stays with it, so that the error names the option. */
        private static boolean isValue(@Nullable OptionSpec option, String following) {
            if (option != null && option.arity().min() > 0) {
                return true;
            }
            return !following.startsWith("-") && (option == null || option.arity().max() > 0);
        }
    }
}
