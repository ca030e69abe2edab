package io.kq.cli.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The Java command of a node on Windows, with the options of {@code bin/kq.bat}. Through the batch
 * file the child would be cmd.exe: it would parse the arguments again, and its process id and its
 * end would not be the node's.
 *
 * @param home of the distribution
 * @param javaFeature the version of the Java in {@code javaHome}, such as 25
 */
record WindowsNodeCommand(Path home, Path javaHome, int javaFeature)
        implements NodeLauncher.Command {

    private static final Pattern COLLECTOR =
            Pattern.compile("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC");
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|[^\\s\"])+");
    private static final List<String> JVM_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    @Override
    public List<String> line(List<String> arguments, Map<String, String> environment)
            throws IOException {
        List<String> line = new ArrayList<>();
        line.add(javaHome.resolve("bin").resolve("java.exe").toString());
        line.addAll(options(environment));
        if (environment.containsKey("KQ_LOG_DIR")) {
            line.add("-Dkq.log.dir=" + environment.get("KQ_LOG_DIR"));
        }
        if (environment.containsKey("KQ_STOP_WITH_STDIN")) {
            line.add("-Dkq.stop.when.stdin.closes=true");
        }
        // Under a long path, the jars' full names would exceed a command's 32,767 characters. The
        // wildcard includes two logging backends.
        line.add("-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider");
        line.add("-Dslf4j.internal.verbosity=WARN");
        line.addAll(List.of("-Dkq.home=" + home, "-cp", home.resolve("lib") + "\\*"));
        line.add("io.kq.broker.BrokerMain");
        // ProcessBuilder quotes an argument with spaces, but leaves the quotes in it unescaped.
        arguments.forEach(argument -> line.add(argument.replaceAll("(\\\\*)\"", "$1$1\\\\\"")));
        return line;
    }

    private List<String> options(Map<String, String> environment) throws IOException {
        String users =
                environment.getOrDefault("KQ_HEAP_OPTS", "-Xms128m -Xmx512m")
                        + " "
                        + environment.getOrDefault("KQ_JVM_OPTS", "");
        List<String> options = new ArrayList<>(optionsIn("server"));
        boolean ownCollector =
                COLLECTOR.matcher(users).find()
                        || JVM_VARIABLES.stream()
                                .map(name -> environment.getOrDefault(name, ""))
                                .anyMatch(COLLECTOR.asPredicate());
        if (ownCollector) {
            options.removeIf(COLLECTOR.asPredicate());
        }
        options.addAll(optionsIn("java-24"));
        if (javaFeature >= 26) {
            options.addAll(optionsIn("java-26"));
        }
        WORD.matcher(users)
                .results()
                .map(MatchResult::group)
                .forEach(word -> options.add(word.replace("\"", "")));
        return options;
    }

    private List<String> optionsIn(String file) throws IOException {
        return Files.readAllLines(home.resolve("lib").resolve("jvm").resolve(file)).stream()
                .filter(option -> !option.isBlank() && !option.startsWith("#"))
                .map(option -> option.replace("@home@", home.toString()))
                .toList();
    }
}
