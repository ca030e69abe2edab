package io.kq.system.operator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.kq.system.operator.Contents.Written;
import io.kq.system.operator.Model.Deleted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Erases records and topics of the home cluster, as docs/operate/backup.md says. */
record Purges(Company company, Past past, TopicProcedures topics) {

    /** Deletes the first partition up to one of its newest records, which splits an object. */
    void purgeRecords() throws IOException {
        Site home = company.home();
        String name = topics.pickTopic(Kind.ORDERS);
        company.producers().writeRound();
        Contents contents = home.model.topic(name);
        List<Written> records =
                contents.required().stream().filter(record -> record.partition() == 0).toList();
        long offset = records.get(records.size() - (company.oneIn(2) ? 1 : 2)).offset();
        Path file =
                Files.writeString(
                        home.directory.resolve("offsets.json"),
                        """
                        {"version":1,"partitions":[{"topic":"%s","partition":0,"offset":%d}]}
                        """
                                .formatted(name, offset));
        home.kq("records --delete --offset-json-file " + file);
        Set<String> values =
                records.stream()
                        .filter(record -> record.offset() < offset)
                        .map(Written::value)
                        .collect(Collectors.toSet());

        String purge = "topics purge " + name + " --deleted-records";
        boolean complete = home.attempt(purge);
        if (!complete && home.model.deleted.stream().anyMatch(one -> one.name().equals(name))) {
            purgeDeletedTopics(name);
            complete = home.attempt(purge);
        }
        if (complete) {
            erase(values, (topic, other) -> topic.equals(name) || other.isSameTopic(contents));
        } else {
            // The refusal has named the other topics in which records stay.
            home.kq(purge + " --force");
            erase(values, (topic, other) -> other.isSameTopic(contents));
        }
        awaitErased(values);
    }

    void purgeTopic() {
        awaitErased(purgeDeletedTopics(topics.pickDeleted().name()));
    }

    /** Returns their records. */
    @CanIgnoreReturnValue
    private Set<String> purgeDeletedTopics(String name) {
        Site home = company.home();
        home.kq("topics purge " + name);
        Set<String> values = new HashSet<>();
        for (Deleted deleted : List.copyOf(home.model.deleted)) {
            if (deleted.name().equals(name)) {
                Contents contents = deleted.contents();
                values.addAll(contents.known());
                erase(contents.known(), (topic, other) -> other.isSameTopic(contents));
                home.model.deleted.remove(deleted);
            }
        }
        return values;
    }

    private void erase(Set<String> values, BiPredicate<String, Contents> named) {
        Site home = company.home();
        purge(home.model, values, named);
        past.forEachPoint(home, model -> purge(model, values, named));
        past.forEachSnapshot(home, model -> release(model, values, named));
    }

    private static void release(
            Model model, Set<String> values, BiPredicate<String, Contents> named) {
        model.purgedSince = true;
        model.forEachLiveOrDeleted((topic, contents) -> {
            if (named.test(topic, contents)) {
                contents.release(record -> values.contains(record.value()));
            }
        });
    }

    private static void purge(
            Model model, Set<String> values, BiPredicate<String, Contents> named) {
        model.forEachLiveOrDeleted((topic, contents) -> {
            if (named.test(topic, contents)) {
                contents.purge(values);
            }
        });
    }

    /** Searches the bucket for those of the values that no other topic has a right to keep. */
    private void awaitErased(Set<String> values) {
        Site home = company.home();
        Set<String> erased = new HashSet<>(values);
        erased.removeAll(home.model.elsewhere);
        // Its dead letter may be so new that the judge has not read it.
        erased.removeIf(value -> value.contains(Producers.BAD_JOB));
        home.model.forEachLiveOrDeleted((topic, other) -> erased.removeIf(other::mayKeep));
        Transcript.print("  " + home + ": search the bucket for " + erased.size() + " records");
        new Judge(company).awaitErased(home, erased);
    }
}
