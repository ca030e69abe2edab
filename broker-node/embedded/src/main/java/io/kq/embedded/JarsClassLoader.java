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
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

    /** The jar to try first. A package may span jars, but no class is in two of them. */
    private final Map<String, JarFile> jarOfPackage = new ConcurrentHashMap<>();

    JarsClassLoader(String name, List<JarFile> jars) {
        super(name, getPlatformClassLoader());
        this.jars = List.copyOf(jars);
    }

    /** The JDK has none of the jars' packages, and would throw an exception for each class. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!jarOfPackage.containsKey(packageOf(name))) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/') + ".class";
        JarFile usual = jarOfPackage.get(packageOf(name));
        if (usual != null) {
            JarEntry entry = usual.getJarEntry(path);
            if (entry != null) {
                return define(name, usual, entry);
            }
        }
        for (JarFile jar : jars) {
            JarEntry entry = jar.getJarEntry(path);
            if (entry != null) {
                jarOfPackage.put(packageOf(name), jar);
                return define(name, jar, entry);
            }
        }
        throw new ClassNotFoundException(name);
    }

    private Class<?> define(String name, JarFile jar, JarEntry entry)
            throws ClassNotFoundException {
        try (InputStream in = jar.getInputStream(entry)) {
            byte[] code = in.readNBytes(Math.toIntExact(entry.getSize()));
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static String packageOf(String className) {
        return className.substring(0, className.lastIndexOf('.') + 1);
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

        @SuppressWarnings("deprecation") // URL.of needs a URI, and an entry's name may not be one.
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
