package io.kq.metadata.raft;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Finds and calls non-public methods of Ratis' server by reflection. They are looked up whenever a
 * voter starts, so tests fail at once if a new Ratis version changes them.
 */
final class RatisMethods {

    private static final String RATIS_PACKAGE = "org.apache.ratis.server.impl.";

    private RatisMethods() {}

    static Method find(String type, String name, Class<?>... parameters) {
        try {
            Method method = Class.forName(RATIS_PACKAGE + type).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Ratis version has no " + type + "." + name, e);
        }
    }

    static Object call(Method method, Object target, @Nullable Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Ratis failed in " + method.getName(), e);
        }
    }
}
