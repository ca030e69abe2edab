package io.kq.embedded.spring;

import io.kq.embedded.KqExtension;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestContextManager;
import org.springframework.util.ReflectionUtils;

/**
 * Makes a context retain the clusters of a test's static {@link KqExtension} fields. The context
 * has their addresses, and Spring caches it for later test classes.
 */
record ExtensionCustomizer(Set<Field> fields) implements ContextCustomizer {

    /** Named in {@code spring.factories}. */
    static final class Factory implements ContextCustomizerFactory {

        /** By name, because the class cannot be loaded in tests without JUnit Jupiter. */
        private static final String EXTENSION = "io.kq.embedded.KqExtension";

        @Override
        public @Nullable ContextCustomizer createContextCustomizer(
                Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
            Set<Field> fields = fieldsOf(testClass);
            fields.removeIf(field -> !Modifier.isStatic(field.getModifiers()));
            fields.removeIf(field -> !field.getType().getName().equals(EXTENSION));
            return fields.isEmpty() ? null : new ExtensionCustomizer(fields);
        }

        /** With those of its superclasses, interfaces and enclosing test classes. */
        private static Set<Field> fieldsOf(Class<?> type) {
            Set<Field> fields = new HashSet<>(Arrays.asList(type.getFields()));
            ReflectionUtils.doWithFields(type, fields::add);
            if (TestContextAnnotationUtils.searchEnclosingClass(type)) {
                fields.addAll(fieldsOf(type.getEnclosingClass()));
            }
            return fields;
        }
    }

    @Override
    public void customizeContext(
            ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        context.addBeanFactoryPostProcessor(new RefreshStart(beans -> retain(beans, context)));
    }

    private void retain(DefaultListableBeanFactory beans, ApplicationContext context) {
        for (Field field : fields) {
            ReflectionUtils.makeAccessible(field);
            if (ReflectionUtils.getField(field, null) instanceof KqExtension extension) {
                Runnable release = extension.retain(testClass -> uses(testClass, context));
                beans.registerDisposableBean(field.toString(), release::run);
            }
        }
    }

    /** Loads no context. */
    private static boolean uses(Class<?> testClass, ApplicationContext context) {
        TestContext test = new TestContextManager(testClass).getTestContext();
        ApplicationContext used =
                test.hasApplicationContext() ? test.getApplicationContext() : null;
        while (used != null && !used.equals(context)) {
            used = used.getParent();
        }
        return used != null;
    }
}
