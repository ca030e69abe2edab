package io.kq.system.release;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * What a program can rely on in a type, as one line of text for each fact. A later version is
 * compatible if it has all of a release's lines and no further abstract method that the program
 * would have to implement.
 */
final class ApiSignatures {

    private static final String ABSTRACT = "abstract ";
    private static final String EXTENSIBLE = "extensible";
    private static final String INDENT = "  ";

    private ApiSignatures() {}

    /** {@code ApiSignatures TYPES OUTPUT JAR...}, with a release's jars on the class path. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        List<String> selected = Files.readAllLines(Path.of(arguments[0]));
        Map<String, Set<String>> api = new TreeMap<>();
        for (String jar : Arrays.asList(arguments).subList(2, arguments.length)) {
            for (String name : classNames(jar)) {
                String itsPackage = name.substring(0, Math.max(0, name.lastIndexOf('.')));
                if (selected.contains(name) || selected.contains(itsPackage)) {
                    Class<?> type = load(name);
                    if (isVisible(type)) {
                        api.put(name, of(type, false));
                    }
                }
            }
        }
        write(api, Path.of(arguments[1]));
    }

    static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(name, false, ApiSignatures.class.getClassLoader());
    }

    /** How {@code type} breaks a program that relies on {@code released}; empty if it does not. */
    static List<String> breaks(Set<String> released, Class<?> type) {
        if (!isVisible(type)) {
            return List.of("no longer public");
        }
        Set<String> current = of(type, true);
        List<String> breaks = new ArrayList<>();
        released.stream()
                .filter(line -> !line.startsWith(ABSTRACT) && !current.contains(line))
                .forEach(line -> breaks.add("removed or changed: " + line));
        if (released.contains(EXTENSIBLE)) {
            current.stream()
                    .filter(line -> line.startsWith(ABSTRACT) && !released.contains(line))
                    .forEach(line -> breaks.add("must now be implemented: " + line));
        }
        return Collections.unmodifiableList(breaks);
    }

    /**
     * @param withLibraries whether to list what is inherited from other projects' classes. A
     *     release's signatures leave that out, but a member may move there.
     */
    static Set<String> of(Class<?> type, boolean withLibraries) {
        Set<String> lines = new TreeSet<>();
        lines.add(kind(type) + variables(type.getTypeParameters()));
        Set<Class<?>> supertypes = new HashSet<>();
        addSupertypes(type, supertypes, lines);
        Set<Member> members = new HashSet<>(List.of(type.getDeclaredConstructors()));
        members.addAll(List.of(type.getMethods()));
        members.addAll(List.of(type.getFields()));
        members.addAll(List.of(type.getDeclaredMethods()));
        members.addAll(List.of(type.getDeclaredFields()));
        boolean isExtensible = isExtensible(type);
        if (isExtensible) {
            lines.add(EXTENSIBLE);
        }
        for (Member member : members) {
            boolean isOwn = member.getDeclaringClass().getName().startsWith("io.kq.");
            boolean isAbstract = isExtensible && Modifier.isAbstract(member.getModifiers());
            if (isVisible(member.getModifiers())
                    && !member.isSynthetic()
                    && (isOwn || withLibraries || isAbstract)) {
                lines.add(describe(member, isExtensible));
                if (isAbstract) {
                    lines.add(ABSTRACT + describe(member, true));
                }
            }
        }
        return lines;
    }

    private static String kind(Class<?> type) {
        if (type.isInterface()) {
            return "interface";
        }
        return type.isEnum() || !Modifier.isAbstract(type.getModifiers()) ? "class" : "base class";
    }

    private static void addSupertypes(Class<?> type, Set<Class<?>> seen, Set<String> lines) {
        List<Class<?>> raw = new ArrayList<>(List.of(type.getInterfaces()));
        List<Type> generic = new ArrayList<>(List.of(type.getGenericInterfaces()));
        if (type.getSuperclass() != null && type.getSuperclass() != Object.class) {
            raw.add(type.getSuperclass());
            generic.add(type.getGenericSuperclass());
        }
        for (int i = 0; i < raw.size(); i++) {
            Class<?> supertype = raw.get(i);
            if (isVisible(supertype)) {
                lines.add("is " + generic.get(i).getTypeName());
            }
            // The JDK's and the libraries' own hierarchies change with their versions.
            if (supertype.getName().startsWith("io.kq.") && seen.add(supertype)) {
                addSupertypes(supertype, seen, lines);
            }
        }
    }

    /**
     * protoc adds a method to a message's OrBuilder interface for every new field. Only the message
     * and its builder implement that interface.
     */
    private static boolean isExtensible(Class<?> type) {
        if (type.isSealed() || Modifier.isFinal(type.getModifiers())) {
            return false;
        }
        if (type.isInterface()) {
            return !type.getName().matches("io\\.kq\\.v1\\..*OrBuilder");
        }
        return Stream.of(type.getDeclaredConstructors())
                .anyMatch(constructor -> isVisible(constructor.getModifiers()));
    }

    private static String describe(Member member, boolean isExtensible) {
        int relevant = Modifier.PROTECTED | Modifier.STATIC;
        if (member instanceof Field || isExtensible) {
            relevant |= Modifier.FINAL;
        }
        String modifiers = Modifier.toString(member.getModifiers() & relevant);
        String declaration;
        if (member instanceof Field field) {
            declaration = field.getName() + ": " + field.getGenericType().getTypeName();
        } else if (member instanceof Method method) {
            String result = method.getGenericReturnType().getTypeName();
            declaration = method.getName() + parameters(method) + ": " + result;
        } else {
            declaration = "new" + parameters((Constructor<?>) member);
        }
        return modifiers.isEmpty() ? declaration : modifiers + " " + declaration;
    }

    private static String parameters(Executable executable) {
        Type[] exceptions = executable.getGenericExceptionTypes();
        return variables(executable.getTypeParameters())
                + "("
                + names(executable.getGenericParameterTypes())
                + (executable.isVarArgs() ? "...)" : ")")
                + (exceptions.length == 0 ? "" : " throws " + names(exceptions));
    }

    private static String variables(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Stream.of(variables)
                        .map(one -> one.getName() + " extends " + names(one.getBounds()))
                        .collect(Collectors.joining(", ", "<", ">"));
    }

    private static String names(Type[] types) {
        return Stream.of(types).map(Type::getTypeName).collect(Collectors.joining(", "));
    }

    private static boolean isVisible(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return isVisible(type.getModifiers()) && (outer == null || isVisible(outer));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static List<String> classNames(String jar) throws IOException {
        try (JarFile file = new JarFile(jar)) {
            return file.stream()
                    .map(entry -> entry.getName().replace('/', '.'))
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.substring(0, name.length() - ".class".length()))
                    .toList();
        }
    }

    /** Compressed, because the generated stubs alone have tens of thousands of lines. */
    private static void write(Map<String, Set<String>> api, Path file) throws IOException {
        try (Writer out =
                new OutputStreamWriter(
                        new GZIPOutputStream(Files.newOutputStream(file)),
                        StandardCharsets.UTF_8)) {
            for (Map.Entry<String, Set<String>> type : api.entrySet()) {
                out.write(type.getKey() + "\n");
                for (String line : type.getValue()) {
                    out.write(INDENT + line + "\n");
                }
            }
        }
    }

    /** The lines of each type, by its binary name. */
    static Map<String, Set<String>> read(Path file) throws IOException {
        Map<String, Set<String>> api = new TreeMap<>();
        try (BufferedReader in =
                new BufferedReader(
                        new InputStreamReader(
                                new GZIPInputStream(Files.newInputStream(file)),
                                StandardCharsets.UTF_8))) {
            Set<String> lines = new TreeSet<>();
            for (String line : in.lines().toList()) {
                if (line.startsWith(INDENT)) {
                    lines.add(line.substring(INDENT.length()));
                } else {
                    lines = new TreeSet<>();
                    api.put(line, lines);
                }
            }
        }
        return api;
    }
}
