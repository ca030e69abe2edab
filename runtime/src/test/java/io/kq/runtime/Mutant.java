package io.kq.runtime;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * Runs test code against production classes with a planted bug, so that the product needs no switch
 * for it. The edited classes are compiled in memory. A class loader of their own loads them, and a
 * second copy of every class that may call them, the test's included.
 */
public final class Mutant {

    /** The layers that no edited class is in. Sharing them keeps their compiled code. */
    private static final Pattern SHARED =
            Pattern.compile("(?!io\\.kq\\.)|io\\.kq\\.(runtime|protocol|log|v1|internal|kafka)\\.");

    private Mutant() {}

    /**
     * Code to run with the bug. It is copied into the other class loader, so it may capture only
     * enums, strings and numbers, and must return a type of the JDK.
     */
    @FunctionalInterface
    public interface Probe<T> extends Callable<T>, Serializable {}

    /** Runs the probe with one edit applied. */
    public static <T> T call(SourceEdit edit, Probe<T> probe) throws Exception {
        return call(List.of(edit), probe);
    }

    /** Runs the probe with the edits applied. Without any, it runs against the loaded classes. */
    public static <T> T call(List<SourceEdit> edits, Probe<T> probe) throws Exception {
        if (edits.isEmpty()) {
            return probe.call();
        }
        return copyInto(new Loader(EditedSources.compile(edits)), probe).call();
    }

    @SuppressWarnings("unchecked") // it is the object that was just written
    private static <T> Probe<T> copyInto(ClassLoader loader, Probe<T> probe)
            throws IOException, ClassNotFoundException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(probe);
        }
        try (ObjectInputStream in =
                new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())) {
                    @Override
                    protected Class<?> resolveClass(ObjectStreamClass type)
                            throws ClassNotFoundException {
                        return Class.forName(type.getName(), false, loader);
                    }
                }) {
            return (Probe<T>) in.readObject();
        }
    }

    /** Prefers the edited classes, and defines again all that are not shared. */
    private static final class Loader extends ClassLoader {

        private final Map<String, byte[]> edited;

        Loader(Map<String, byte[]> edited) {
            super(Mutant.class.getClassLoader());
            this.edited = edited;
            for (String name : edited.keySet()) {
                if (SHARED.matcher(name).lookingAt()) {
                    throw new IllegalArgumentException(name + " is shared, and cannot be edited");
                }
            }
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve)
                throws ClassNotFoundException {
            if (SHARED.matcher(name).lookingAt()) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            byte[] code = edited.get(name);
            if (code == null) {
                code = original(name);
            }
            return defineClass(name, code, 0, code.length);
        }

        private byte[] original(String name) throws ClassNotFoundException {
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                return in.readAllBytes();
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
