package io.kq.system.operator;

import static io.kq.runtime.Eventually.eventually;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kq.system.harness.Ran;
import io.kq.system.operator.Model.Mirror;
import io.kq.system.operator.Model.UserAndTopic;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Mirrors the applications' topics to the standby and moves the applications there, as
 * docs/operate/mirroring.md says. A mirror has the name of its source.
 */
record MirrorProcedures(Company company) {
    private static final String SELECTION = " --topic " + Kind.MIRRORED;

    /** The name of a difference that the operator accepts, since both clusters have own ACLs. */
    private static final Pattern ACCESS = Pattern.compile("access:User:[\\w*]+");

    private String command(String verb) {
        return "mirror " + verb + " " + company.home();
    }

    /** Starts a new mirror, or repeats the command for the running one. */
    void mirror() {
        Site standby = company.standby();
        if (standby.model.mirror == Mirror.COPYING) {
            catchUp();
            define(command("create") + SELECTION + " --replace");
        } else {
            deleteFinishedMirrors();
            deleteOnStandby(name -> true);
            define(command("create") + SELECTION);
            standby.model.mirror = Mirror.COPYING;
        }
        catchUp();
        if (company.counterOn(company.home()).isPresent()) {
            String describe =
                    "configs describe --entity-type groups --entity-name " + Company.COUNTER;
            eventually(
                    "the streams group's configs are copied",
                    () ->
                            standby.query(describe)
                                    .out()
                                    .contains("streams.session.timeout.ms=6000"));
        }
    }

    /** Deletes topics that the applications have left there. */
    private void deleteOnStandby(Predicate<String> selected) {
        Site standby = company.standby();
        for (String name : company.observer(standby).topics()) {
            if (Kind.of(name) != Kind.LOCAL && selected.test(name)) {
                standby.model.topics.putIfAbsent(name, new Contents());
                TopicProcedures.delete(standby, name);
            }
        }
    }

    private void deleteFinishedMirrors() {
        for (Site site : company.sites()) {
            if (site.model.mirror == Mirror.CUT_OVER) {
                String delete = "mirror delete " + company.other(site);
                // It refuses if the source has records that were written after the last copy.
                if (!site.attempt(delete)) {
                    site.kq(delete + " --force");
                }
                site.model.mirror = Mirror.NONE;
            }
        }
    }

    private void define(String line) {
        company.standby().model.accepted = runAccepting(line);
    }

    /** Runs a command, and again with the differences in access that it has named. */
    private Set<String> runAccepting(String line) {
        Ran ran = company.standby().run(line);
        Set<String> differences = accessDifferences(ran);
        if (ran.exitCode() == 0 || differences.isEmpty()) {
            Site.succeeded(ran);
            return Set.of();
        }
        company.standby().kq(line + accept(differences));
        return differences;
    }

    private static Set<String> accessDifferences(Ran ran) {
        return ACCESS.matcher(ran.out() + ran.err())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String accept(Set<String> differences) {
        return differences.stream().map(name -> " --accept " + name).collect(Collectors.joining());
    }

    /** Applies the manual's remedies until only the access differs. */
    private void catchUp() {
        Site standby = company.standby();
        standby.model.elsewhere.addAll(company.home().model.allValues());
        eventually(
                "the mirror equals its source",
                () -> {
                    Ran verified = standby.run(command("verify") + " --accept access");
                    if (verified.err().contains("The source has the cluster id")) {
                        followRestoredSource();
                    } else if (verified.exitCode() != 0) {
                        acceptForNewTopics(verified);
                        repairCopies();
                    }
                    return verified.exitCode() == 0;
                });
    }

    /** Returns whether the command has said that a topic waits for this. */
    private boolean acceptForNewTopics(Ran ran) {
        if (!(ran.out() + ran.err()).contains("New topics wait")) {
            return false;
        }
        Model standby = company.standby().model;
        Set<String> accepted = accessDifferences(ran);
        accepted.addAll(standby.accepted);
        company.standby().kq(command("create") + SELECTION + " --replace" + accept(accepted));
        standby.accepted = accepted;
        return true;
    }

    private void followRestoredSource() {
        company.standby().kq(command("failover"));
        company.standby().kq(command("delete") + " --force");
        define(command("reverse") + SELECTION);
    }

    private void repairCopies() {
        Ran described = Site.succeeded(company.standby().query(command("describe") + " -o json"));
        Set<String> copies = new TreeSet<>();
        Set<String> stopped = new TreeSet<>();
        JsonObject mirror = JsonParser.parseString(described.out()).getAsJsonObject();
        for (JsonElement element : mirror.getAsJsonArray("partitions")) {
            JsonObject partition = element.getAsJsonObject();
            copies.add(partition.get("topic").getAsString());
            if (partition.get("state").getAsString().equals("STOPPED")) {
                stopped.add(partition.get("topic").getAsString());
            }
        }
        // A mirror leaves a topic alone that its cluster has already.
        deleteOnStandby(name -> !copies.contains(name));
        stopped.forEach(this::repair);
    }

    private void repair(String topic) {
        Site standby = company.standby();
        if (standby.model.topics.containsKey(topic)) {
            // The last chance to save the records that only this copy has.
            new Judge(company).checkRecords(standby);
            standby.model.remove(topic);
        }
        if (company.home().model.topics.containsKey(topic)) {
            String resync = command("resync") + " --topic " + topic;
            Ran ran = standby.run(resync);
            Site.succeeded(acceptForNewTopics(ran) ? standby.run(resync) : ran);
        } else {
            standby.kq("topics delete " + topic);
        }
    }

    private void ensureCopying() {
        if (company.standby().model.mirror == Mirror.COPYING) {
            catchUp();
        } else if (company.home().model.mirror == Mirror.CUT_OVER) {
            reverse();
            catchUp();
        } else {
            mirror();
        }
        deleteOnStandby(name -> !company.home().model.topics.containsKey(name));
    }

    void promote() {
        ensureCopying();
        Site source = company.home();
        company.producers().writeRound();
        company.stopConsumers();
        boolean fence = company.oneIn(2);
        Model moved = source.model.snapshot();
        moved.access.putAll(company.observer(source).access(moved.writable()));
        Set<String> accepted = new TreeSet<>(company.standby().model.accepted);
        accepted.addAll(runAccepting(command("promote") + (fence ? " --fence" : "")));
        if (fence) {
            source.model.access.keySet().removeIf(key -> Kind.of(key.topic()) != Kind.LOCAL);
        }
        cutOver(moved);
        moved.access.forEach((UserAndTopic key, Set<String> operations) -> {
            boolean named =
                    accepted.contains("access:User:" + key.user())
                            || accepted.contains("access:User:*");
            if (!named && Kind.of(key.topic()) != Kind.LOCAL) {
                company.home().model.access.put(key, operations);
            }
        });
    }

    /** The last round of writes is within the lag, so the new home need not have it. */
    void failover() {
        ensureCopying();
        Site standby = company.standby();
        Model verified = company.home().model.snapshot();
        if (company.oneIn(2)) {
            standby.kq(command("pause"));
        }
        company.producers().writeRound();
        company.stopConsumers();
        standby.kq(command("failover"));
        // Ends the suspension of retention, and refuses if that has ended by itself.
        standby.attempt(command("resume"));
        cutOver(verified);
    }

    private void cutOver(Model source) {
        Model target = company.standby().model;
        target.elsewhere.addAll(company.home().model.allValues());
        for (String name : source.writable()) {
            if (Kind.of(name) != Kind.LOCAL) {
                target.remove(name);
                target.topics.put(name, source.topic(name).copy());
            }
        }
        target.readOnly.clear();
        target.mirror = Mirror.CUT_OVER;
        // Until then, a dead letter holds a copy only of a job that the mirror's user may read.
        Settings.configureQueue(company.standby());
        company.moveApplications();
    }

    /** "Return to the source". Moves the applications first if they have not just moved. */
    void reverse() {
        if (company.home().model.mirror != Mirror.CUT_OVER
                || company.standby().model.mirror == Mirror.COPYING) {
            promote();
        }
        deleteFinishedMirrors();
        Model home = company.home().model;
        Model standby = company.standby().model;
        define(command("reverse") + SELECTION);
        standby.mirror = Mirror.COPYING;
        standby.elsewhere.addAll(standby.allValues());
        for (String name : List.copyOf(standby.topics.keySet())) {
            if (Kind.of(name) != Kind.LOCAL && home.topics.containsKey(name)) {
                Set<String> atHome = home.topic(name).known();
                standby.topic(name).release(record -> atHome.contains(record.value()));
                standby.readOnly.add(name);
            }
        }
    }
}
