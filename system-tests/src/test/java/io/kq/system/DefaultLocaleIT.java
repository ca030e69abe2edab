package io.kq.system;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Nothing that kq stores, sends or prints depends on the default locale of its process. */
class DefaultLocaleIT {

    /** Methods and constructors that use the default locale unless they are given one. */
    private static final Pattern SENSITIVE =
            Pattern.compile(
                    String.join(
                            "|",
                            "java\\.lang\\.String#(format|formatted|toLowerCase|toUpperCase)",
                            "java\\.io\\.(PrintStream|PrintWriter|Console)#(format|printf)",
                            "java\\.text\\.\\w+Format(Symbols)?#(<init>|get\\w*Instance)",
                            "java\\.text\\.MessageFormat#format",
                            "java\\.time\\.format\\.\\w+#(ofPattern|ofLocalized\\w+|toFormatter)",
                            "java\\.util\\.\\w*Calendar#(<init>|getInstance)",
                            "java\\.util\\.(Formatter|Scanner)#<init>",
                            "java\\.util\\.Locale#getDefault"));

    @Test
    void everyLocaleSensitiveCallNamesItsLocale() {
        noClasses()
                .should()
                .accessTargetWhere(
                        DescribedPredicate.describe(
                                "the default locale is used (pass Locale.ROOT)",
                                access ->
                                        access instanceof JavaCodeUnitAccess<?> call
                                                && usesDefaultLocale(call)))
                .check(
                        ArchitectureIT.KQ.that(
                                resideInAnyPackage(
                                        "io.kq.runtime..",
                                        "io.kq.protocol..",
                                        "io.kq.log..",
                                        "io.kq.metadata..",
                                        "io.kq.broker..",
                                        "io.kq.mirror..",
                                        "io.kq.client..",
                                        "io.kq.cli..")));
    }

    private static boolean usesDefaultLocale(JavaCodeUnitAccess<?> call) {
        return SENSITIVE.matcher(call.getTargetOwner().getName() + "#" + call.getName()).matches()
                && call.getTarget().getRawParameterTypes().stream()
                        .noneMatch(JavaClass.Predicates.equivalentTo(Locale.class));
    }
}
