package io.kq.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * Loads from the JDK and from open jars, in their order, and never from the application. Unlike a
 * {@link java.net.URLClassLoader} it does not open a jar again, so the files can be deleted.
 */
final class JarsClassLoader extends ClassLoader {

    static {
        registerAsParallelCapable();
    }

    private final List<JarFile> jars;

    JarsClassLoader(String name, List<JarFile> jars) {
        super(name, getPlatformClassLoader());
        this.jars = List.copyOf(jars);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/') + ".class";
        for (JarFile jar : jars) {
            JarEntry entry = jar.getJarEntry(path);
            if (entry != null) {
                try (InputStream in = jar.getInputStream(entry)) {
                    byte[] code = in.readNBytes(Math.toIntExact(entry.getSize()));
                    return defineClass(name, code, 0, code.length);
                } catch (IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
        }
        throw new ClassNotFoundException(name);
    }

    @Override
    protected @Nullable URL findResource(String name) {
        Enumeration<URL> all = findResources(name);
        return all.hasMoreElements() ? all.nextElement() : null;
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        List<URL> found = new ArrayList<>();
        for (JarFile jar : jars) {
            JarEntry entry = jar.getJarEntry(name);
            if (entry != null) {
                found.add(new Resource(jar, entry).url("/" + jars.indexOf(jar) + "/" + name));
            }
        }
        return Collections.enumeration(found);
    }

    /** One entry. Its URL carries its own handler, so no protocol is registered with the JVM. */
    private static final class Resource extends URLStreamHandler {

        private final JarFile jar;
        private final JarEntry entry;

        Resource(JarFile jar, JarEntry entry) {
            this.jar = jar;
            this.entry = entry;
        }

        URL url(String path) {
            try {
                return new URL("kq-node", "", -1, path, this);
            } catch (MalformedURLException e) {
                throw new IllegalStateException(path, e);
            }
        }

        @Override
        protected URLConnection openConnection(URL url) {
            return new URLConnection(url) {
                @Override
                public void connect() {}

                @Override
                public InputStream getInputStream() throws IOException {
                    return jar.getInputStream(entry);
                }
            };
        }
    }
}
