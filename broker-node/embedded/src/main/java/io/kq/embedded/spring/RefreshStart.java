package io.kq.embedded.spring;

import java.util.function.Consumer;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

/**
 * Runs an action when a context starts to refresh. The test's property sources are complete by
 * then, and no condition has been evaluated.
 *
 * <p>Spring destroys disposable beans in reverse order, also after a refresh that fails. So one
 * that the action registers is always destroyed, and after all beans of the application.
 */
record RefreshStart(Consumer<DefaultListableBeanFactory> action)
        implements BeanDefinitionRegistryPostProcessor {

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        if (registry instanceof DefaultListableBeanFactory beans) {
            action.accept(beans);
        } else {
            throw new IllegalStateException(
                    "an embedded cluster needs a DefaultListableBeanFactory, not " + registry);
        }
    }

    /** Abstract before Spring 6.1, where {@link ExtensionCustomizer} also runs. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}
}
