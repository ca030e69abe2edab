package io.kq.cli;

import io.kq.cli.dev.RunningNodes;
import io.kq.cli.failure.CommandFailure;
import io.kq.cli.failure.ExitCode;
import io.kq.protocol.ErrorCode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Completes a failure's {@code next:} lines with what only the parsed command line knows. */
final class Hints {

    private Hints() {}

    /** Names the command's own help if nothing else is suggested, and its topic and group. */
    static CommandFailure completed(CommandFailure failure, ParseResult asked) {
        if (failure.nextSteps().isEmpty()) {
            String help = asked.commandSpec().qualifiedName() + " --help";
            boolean usage = failure.exitCode() == ExitCode.USAGE;
            failure.next(usage ? help : "correct the request; " + help + " has examples");
        }
        fillIn(failure, asked.matchedOption("--topic"), "--topic", "T");
        fillIn(failure, asked.matchedOption("--group"), "--group", "G");
        nameRunningNodes(failure, RunningNodes.DEFAULT_DIRECTORY);
        return failure;
    }

    /** Replaces the advice to start a local cluster if other nodes of one are running. */
    static void nameRunningNodes(CommandFailure failure, Path devDirectory) {
        if (!failure.reason().equals(ErrorCode.UNREACHABLE.name())) {
            return;
        }
        List<String> triedPorts = failure.metadata().keySet().stream().map(Hints::port).toList();
        String others =
                RunningNodes.clientAddresses(devDirectory).stream()
                        .filter(address -> !triedPorts.contains(port(address)))
                        .collect(Collectors.joining(","));
        if (!others.isEmpty()) {
            String hint = "add -b " + others + " (the running nodes of " + devDirectory + ")";
            failure.rewriteNext(step -> step.startsWith("kq dev ") ? hint : step);
        }
    }

    private static String port(String address) {
        return address.substring(address.lastIndexOf(':') + 1);
    }

    /**
     * A hint is pasted into a shell, so only a name that needs no quoting is filled in. Otherwise
     * the hint asks for the option.
     */
    private static void fillIn(
            CommandFailure failure, @Nullable OptionSpec given, String option, String placeholder) {
        List<String> values = given == null ? List.of() : given.originalStringValues();
        boolean known = values.size() == 1 && values.get(0).matches("\\w[\\w.-]*");
        String place = " " + option + " " + placeholder + "((?: .*)?)$";
        String replacement =
                known ? " " + option + " " + values.get(0) + "$1" : "$1 (add " + option + ")";
        failure.rewriteNext(step -> step.replaceFirst(place, replacement));
    }
}
