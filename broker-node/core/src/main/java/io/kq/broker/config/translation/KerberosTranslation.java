package io.kq.broker.config.translation;

import io.kq.runtime.text.Property;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/** Translates the keytab, the principal and the name rules of listeners with GSSAPI. */
final class KerberosTranslation {

    static final String MECHANISM = "GSSAPI";

    private static final String KEYTAB = "sasl.kerberos.keytab";
    private static final String PRINCIPAL = "sasl.kerberos.principal";
    private static final String SERVICE = "sasl.kerberos.service.name";
    private static final String RULES = "sasl.kerberos.principal.to.local.rules";
    private static final String KRB5_CONF = "java.security.krb5.conf";

    /** They decide who a client is, but only if a listener has GSSAPI. */
    static final Set<String> KEYS = Set.of(KEYTAB, PRINCIPAL, SERVICE, RULES);

    private static final String MODULE = "Krb5LoginModule";

    private final KafkaFile file;
    private final Draft draft;
    private final KafkaJvm jvm;

    KerberosTranslation(KafkaFile file, Draft draft, KafkaJvm jvm) {
        this.file = file;
        this.draft = draft;
        this.jvm = jvm;
    }

    /** {@code lineOf} gives the line that is at fault if a listener lacks a setting. */
    void run(List<KafkaListener> listeners, Function<KafkaListener, Property> lineOf) {
        for (KafkaListener listener : listeners) {
            file.findOwn(listener, MECHANISM, SaslTranslation.HANDLER)
                    .filter(handler -> !KafkaFile.value(handler).isEmpty())
                    .ifPresent(handler ->
                            draft.refuse(
                                    handler,
                                    "kq loads no plug-ins, and would admit every principal"
                                            + " that the name rules map"));
            copy(listener, SERVICE);
            rules(listener);
            if (file.find(listener, KEYTAB).isPresent()) {
                copy(listener, KEYTAB);
                copy(listener, PRINCIPAL);
            } else {
                login(listener, lineOf.apply(listener));
            }
        }
        listeners.stream().findFirst().map(lineOf).ifPresent(this::defaultRealm);
    }

    /** Kafka ignores these settings with a mechanism's prefix. */
    private void copy(KafkaListener listener, String key) {
        file.find(listener, key)
                .ifPresent(line -> draft.set(line, listener.keyFor(line), KafkaFile.value(line)));
    }

    private void rules(KafkaListener listener) {
        Optional<Property> empty =
                file.find(listener, RULES).filter(line -> KafkaFile.value(line).isEmpty());
        if (empty.isPresent()) {
            draft.refuse(empty.get(), "without a rule Kafka admits nobody, and kq applies DEFAULT");
        } else {
            copy(listener, RULES);
        }
    }

    /** A listener's own JAAS line takes precedence over the JVM's file. */
    private void login(KafkaListener listener, Property mechanisms) {
        Optional<Property> inline = file.findOwn(listener, MECHANISM, SaslTranslation.JAAS);
        if (inline.isPresent()) {
            SortedMap<String, String> options = JaasOptions.written(inline.get().value());
            options.replaceAll((name, written) -> JaasOptions.unquote(written));
            keytab(listener, inline.get(), options);
            return;
        }
        String uses = "the listener " + listener.kafkaName() + " uses GSSAPI, but ";
        String path = jvm.property(KafkaJvm.JAAS_FILE).orElse(null);
        if (path == null) {
            draft.refuse(
                    mechanisms,
                    uses
                            + "this file names no keytab for it. Set KAFKA_OPTS as for the broker,"
                            + " with -D"
                            + KafkaJvm.JAAS_FILE
                            + ", or add "
                            + KEYTAB);
            return;
        }
        try {
            List<Map<String, ?>> modules = jvm.modules(path, listener.kafkaName(), MODULE);
            if (modules.size() == 1) {
                keytab(listener, mechanisms, modules.get(0));
            } else {
                draft.refuse(mechanisms, uses + path + " does not give it exactly one " + MODULE);
            }
        } catch (IOException e) {
            draft.refuse(mechanisms, uses + path + " is missing, unreadable or not a JAAS file");
        }
    }

    private void keytab(KafkaListener listener, Property line, Map<String, ?> options) {
        if (!"true".equalsIgnoreCase(String.valueOf(options.get("useKeyTab")))
                || !(options.get("keyTab") instanceof String keytab)
                || !(options.get("principal") instanceof String principal)) {
            draft.refuse(
                    line,
                    "the JAAS entry of "
                            + listener.kafkaName()
                            + " for GSSAPI needs useKeyTab=true, keyTab and principal");
            return;
        }
        draft.set(line, listener.ownKey(KEYTAB), keytab.replaceFirst("(?i)^(file|any):", ""));
        draft.set(line, listener.ownKey(PRINCIPAL), principal);
    }

    /** With another default realm, {@code DEFAULT} would admit other principals. */
    private void defaultRealm(Property line) {
        if (file.find(KRB5_CONF).isPresent()) {
            return;
        }
        if (jvm.property("java.security.krb5.realm").isPresent()) {
            draft.refuse(
                    line,
                    "KAFKA_OPTS sets the default realm with java.security.krb5.realm. Write it into"
                            + " a krb5.conf, and name that file in the setting "
                            + KRB5_CONF);
        }
        jvm.property(KRB5_CONF)
                .ifPresentOrElse(
                        path -> draft.set(line, KRB5_CONF, path),
                        () ->
                                draft.note(
                                        line,
                                        "the default realm comes from /etc/krb5.conf. If Kafka's"
                                                + " JVM has another file, set "
                                                + KRB5_CONF));
    }
}
