package io.kq.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles edited copies of this checkout's production sources against the test's class path. */
final class EditedSources {

    /** The modules in which bugs are planted. */
    private static final List<String> MODULES = List.of("broker-node/data", "metadata-raft");

    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

    /** Kept, because opening the class path takes longer than a compilation. */
    private static final JavaFileManager FILES = COMPILER.getStandardFileManager(null, null, UTF_8);

    private EditedSources() {}

    /** Returns the class files by binary name, nested classes included. */
    static synchronized Map<String, byte[]> compile(List<SourceEdit> edits) throws IOException {
        Map<Path, String> texts = new HashMap<>();
        for (SourceEdit edit : edits) {
            Path file = find(edit.className());
            texts.put(file, edit.applyTo(texts.getOrDefault(file, Files.readString(file))));
        }
        List<JavaFileObject> sources = new ArrayList<>();
        texts.forEach((file, text) -> sources.add(source(file, text)));

        Map<String, byte[]> classes = new HashMap<>();
        StringWriter errors = new StringWriter();
        List<String> options = List.of("-proc:none", "-implicit:none", "-g");
        if (!COMPILER.getTask(errors, writingTo(classes), null, options, null, sources).call()) {
            throw new IllegalStateException("The planted bug does not compile: " + errors);
        }
        return classes;
    }

    private static Path find(String className) throws IOException {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(root.resolve(MODULES.get(0)))) {
            root =
                    Objects.requireNonNull(
                            root.getParent(), "the test must run inside the checkout");
        }
        List<Path> found = new ArrayList<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(root.resolve(module).resolve("src/main/java"))) {
                files.filter(file -> file.endsWith(className + ".java")).forEach(found::add);
            }
        }
        if (found.size() != 1) {
            throw new IllegalStateException("The sources of " + className + " are " + found);
        }
        return found.get(0);
    }

    private static JavaFileObject source(Path file, String text) {
        return new SimpleJavaFileObject(file.toUri(), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
    }

    private static JavaFileManager writingTo(Map<String, byte[]> classes) {
        return new ForwardingJavaFileManager<>(FILES) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                    Location location, String name, JavaFileObject.Kind kind, FileObject source) {
                return new SimpleJavaFileObject(source.toUri(), kind) {
                    @Override
                    public OutputStream openOutputStream() {
                        return new ByteArrayOutputStream() {
                            @Override
                            public void close() {
                                classes.put(name, toByteArray());
                            }
                        };
                    }
                };
            }
        };
    }
}
