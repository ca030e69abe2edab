package io.kq.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.AnnotationKeyword;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.JsonMetaSchema;
import com.networknt.schema.JsonNodePath;
import com.networknt.schema.JsonSchemaException;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaValidatorsConfig;
import com.networknt.schema.ValidationMessage;
import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.resource.AllowSchemaLoader;
import io.kq.schema.format.PayloadProblem;
import io.kq.schema.format.WorkBudget;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The networknt validator, without access to the network and with a limit on its work. */
final class Validator {

    /** The library gives a regular expression no context, so the budget travels with the thread. */
    private static final ThreadLocal<WorkBudget> BUDGET = new ThreadLocal<>();

    /** Evaluating a keyword costs far more than reading a character. */
    private static final int STEPS_PER_KEYWORD = 2;

    private final com.networknt.schema.JsonSchema schema;

    private Validator(com.networknt.schema.JsonSchema schema) {
        this.schema = schema;
    }

    /** Validates payloads. */
    static Validator of(SchemaBundle bundle) {
        try {
            return new Validator(
                    factory(bundle.dialect())
                            .getSchema(bundle.document(), config(bundle.isCacheable())));
        } catch (JsonSchemaException e) {
            throw SchemaBundle.invalid(e.getMessage());
        }
    }

    /** Validates schemas, with the meta-schema that the library bundles. */
    static Validator ofSchemas(Dialect dialect) {
        return new Validator(
                factory(dialect)
                        .getSchema(SchemaLocation.of(dialect.flag().getId()), config(false)));
    }

    private static JsonSchemaFactory factory(Dialect dialect) {
        // The library's default logs each unknown keyword, and keeps it for the life of the
        // process.
        JsonMetaSchema keywords =
                JsonMetaSchema.builder(JsonSchemaFactory.checkVersion(dialect.flag()).getInstance())
                        .unknownKeywordFactory((name, context) -> new AnnotationKeyword(name))
                        .build();
        AllowSchemaLoader bundledOnly =
                new AllowSchemaLoader(iri -> iri.toString().startsWith("classpath:draft"));
        return JsonSchemaFactory.getInstance(
                dialect.flag(),
                builder ->
                        builder.metaSchema(keywords)
                                .schemaLoaders(loaders -> loaders.add(bundledOnly)));
    }

    private static SchemaValidatorsConfig config(boolean cacheRefs) {
        return SchemaValidatorsConfig.builder()
                .locale(Locale.ENGLISH)
                .formatAssertionsEnabled(false)
                .preloadJsonSchema(false)
                .cacheRefs(cacheRefs)
                .regularExpressionFactory(Validator::regex)
                .build();
    }

    private static RegularExpression regex(String regex) {
        Pattern pattern = Pattern.compile(regex);
        return text -> BoundedPattern.find(pattern, text, BUDGET.get());
    }

    /**
     * Checks a value.
     *
     * @param length of its text, which sets the budget
     * @throws PayloadProblem for the first violation
     */
    void check(JsonNode value, int length) {
        WorkBudget budget = WorkBudget.forPayload(length);
        ExecutionContext context =
                new MeteredContext(schema.createExecutionContext().getExecutionConfig(), budget);
        BUDGET.set(budget);
        Set<ValidationMessage> violations;
        try {
            violations = schema.validate(context, value);
        } catch (StackOverflowError tooDeep) {
            throw PayloadProblem.limit("too deeply nested, or too long for its pattern, to check");
        } catch (JsonSchemaException e) {
            throw e.getCause() instanceof PayloadProblem problem
                    ? problem
                    : new PayloadProblem("the schema cannot be applied: " + e.getMessage());
        } finally {
            BUDGET.remove();
        }
        if (!violations.isEmpty()) {
            throw problem(violations.iterator().next());
        }
    }

    private static PayloadProblem problem(ValidationMessage violation) {
        PayloadProblem problem = new PayloadProblem(violation.getError());
        if (violation.getProperty() != null) {
            problem = problem.within(violation.getProperty());
        }
        JsonNodePath path = violation.getInstanceLocation();
        for (int i = path.getNameCount() - 1; i >= 0; i--) {
            problem =
                    path.getElement(i) instanceof Integer index
                            ? problem.within(index)
                            : problem.within(path.getName(i));
        }
        return problem;
    }

    /** Every keyword of the library reads the configuration, which makes it the place to count. */
    private static final class MeteredContext extends ExecutionContext {
        private final WorkBudget budget;

        MeteredContext(ExecutionConfig config, WorkBudget budget) {
            super(config);
            this.budget = budget;
        }

        @Override
        public ExecutionConfig getExecutionConfig() {
            budget.spend(STEPS_PER_KEYWORD);
            return super.getExecutionConfig();
        }
    }
}
