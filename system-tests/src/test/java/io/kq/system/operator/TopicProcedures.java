package io.kq.system.operator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.gson.JsonParser;
import io.kq.system.operator.Model.Deleted;
import io.kq.system.operator.Past.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates, deletes and restores the topics of the home cluster, as docs/operate/restore.md says.
 */
record TopicProcedures(Company company, Past past) {
    static final Duration JOB_RETENTION = Duration.ofSeconds(2);

    private static final List<Kind> KINDS = List.of(Kind.ORDERS, Kind.JOBS);

    static void create(Site site, String name, String options) {
        site.kq(
                "topics create "
                        + name
                        + " -p "
                        + Kind.PARTITIONS
                        + " -c segment.ms=1000"
                        + options);
        site.model.topics.put(name, new Contents());
    }

    /** Gives the applications a topic of each kind that has none. */
    void createMissing() {
        for (Kind kind : KINDS) {
            if (company.home().model.writable(kind).isEmpty()) {
                create(kind.names().get(0));
            }
        }
    }

    private void create(String name) {
        Site home = company.home();
        company.beforeNaming(name, new Contents());
        create(
                home,
                name,
                Kind.of(name) == Kind.JOBS ? " -c retention.ms=" + JOB_RETENTION.toMillis() : "");
    }

    /** A topic of the applications. Two in three are of the kind {@link Kind#ORDERS}. */
    String pickTopic() {
        return pickTopic(company.oneIn(3) ? Kind.JOBS : Kind.ORDERS);
    }

    String pickTopic(Kind kind) {
        createMissing();
        return company.pick(company.home().model.writable(kind));
    }

    void deleteAndMaybeRecreate() {
        String name = pickTopic();
        delete(name);
        if (company.oneIn(2)) {
            create(name);
        }
    }

    @CanIgnoreReturnValue
    private Deleted delete(String name) {
        Deleted deleted = delete(company.home(), name);
        company.noteDeleted(name, deleted.contents());
        return deleted;
    }

    @CanIgnoreReturnValue
    static Deleted delete(Site site, String name) {
        String described =
                Site.succeeded(site.query("topics describe " + name + " -o jsonl")).out();
        String id =
                JsonParser.parseString(described).getAsJsonObject().get("topicId").getAsString();
        site.kq("topics delete " + name);
        Deleted deleted = new Deleted(name, id, site.model.topic(name));
        site.model.remove(name);
        site.model.deleted.add(deleted);
        return deleted;
    }

    /** Mostly the newest. Deletes a topic first if there is none. */
    Deleted pickDeleted() {
        List<Deleted> deleted =
                company.home().model.deleted.stream()
                        .filter(one -> Kind.of(one.name()).names().contains(one.name()))
                        .toList();
        if (deleted.isEmpty()) {
            return delete(pickTopic());
        }
        return company.oneIn(3) ? company.pick(deleted) : deleted.get(deleted.size() - 1);
    }

    void undelete() {
        Deleted deleted = pickDeleted();
        Site home = company.home();
        if (home.model.topics.containsKey(deleted.name())) {
            // A likely mistake. If it were to succeed, the judge would miss the new records.
            home.attempt("topics restore " + deleted.name() + " --deleted-id " + deleted.id());
            delete(deleted.name());
        }
        restore(deleted, deleted.name());
    }

    private void restore(Deleted deleted, String name) {
        Site home = company.home();
        String as = name.equals(deleted.name()) ? "" : " --as " + name;
        company.beforeNaming(name, deleted.contents());
        home.kq("topics restore " + deleted.name() + " --deleted-id " + deleted.id() + as);
        home.model.deleted.remove(deleted);
        home.model.topics.put(name, deleted.contents());
    }

    void restoreAs() {
        Mark point = past.take(true);
        Optional<String> source = pickTopicAt(point);
        if (company.oneIn(2) && source.isPresent()) {
            copy(point, source.get(), freeNameBeside(source.get()));
        } else {
            Deleted deleted = pickDeleted();
            restore(deleted, freeNameBeside(deleted.name()));
        }
    }

    /** "Take one topic back in time", with the original's name. */
    void rewind() {
        Mark point = past.take(true);
        Site home = company.home();
        String name = pickTopicAt(point).orElseThrow();
        String copy = name + "-past";
        if (copy(point, name, copy)) {
            company.stopConsumers();
            if (home.model.topics.containsKey(name)) {
                delete(name);
            }
            restore(delete(copy), name);
            company.startConsumers();
        }
    }

    private Optional<String> pickTopicAt(Mark point) {
        List<String> names = new ArrayList<>();
        KINDS.forEach(kind -> names.addAll(point.model().writable(kind)));
        return names.isEmpty() ? Optional.empty() : Optional.of(company.pick(names));
    }

    /** Returns false if the command refuses to copy a topic whose records are all purged. */
    @CanIgnoreReturnValue
    private boolean copy(Mark point, String source, String name) {
        Site home = company.home();
        Contents contents = point.model().topic(source).copy();
        String command = "topics restore " + source + " --at " + point.time() + " --as " + name;
        company.beforeNaming(name, contents);
        if (!contents.required().isEmpty()) {
            home.kq(command);
        } else if (!home.attempt(command)) {
            return false;
        }
        home.model.topics.put(name, contents);
        return true;
    }

    /** Another name of that kind. Deletes its topic if all are taken. */
    private String freeNameBeside(String name) {
        Site home = company.home();
        List<String> others =
                Kind.of(name).names().stream().filter(other -> !other.equals(name)).toList();
        List<String> free =
                others.stream().filter(other -> !home.model.topics.containsKey(other)).toList();
        if (!free.isEmpty()) {
            return company.pick(free);
        }
        return delete(company.pick(others)).name();
    }
}
