package io.kq.cli.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonParser;
import io.kq.cli.failure.CommandFailure;
import io.kq.cli.kubernetes.KubernetesApi.Outcome;
import io.kq.cli.kubernetes.KubernetesApi.Response;
import io.kq.cli.shell.JsonText;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The StatefulSets, pods and volume claims of one namespace. Blocking. */
final class Namespace {

    /** A request did not succeed, but a later one may. */
    static final class NotNowException extends Exception {
        private static final long serialVersionUID = 1L;

        NotNowException(String reason) {
            super(reason);
        }
    }

    private final KubernetesApi api;
    private final String sets;
    private final String pods;

    Namespace(KubernetesApi api) {
        this.api = api;
        this.sets = "/apis/apps/v1/namespaces/" + api.namespace() + "/statefulsets";
        this.pods = "/api/v1/namespaces/" + api.namespace() + "/pods";
    }

    String name() {
        return api.namespace();
    }

    StatefulSet statefulSet(String name) throws NotNowException {
        return StatefulSet.of(get(sets + "/" + encode(name), "the StatefulSet " + name));
    }

    /**
     * Those that the selector matches, by their own labels or by those that select their pods. Argo
     * CD overwrites the former with its application's name, and the latter are immutable.
     */
    List<StatefulSet> statefulSets(String selector) throws NotNowException {
        List<Json> found = new ArrayList<>(list(sets, selector, "the StatefulSets"));
        List<String> terms = List.of(selector.split(",", -1));
        list(sets, "", "the StatefulSets").stream()
                .filter(set -> originalLabels(set).containsAll(terms))
                .forEach(found::add);
        Map<String, StatefulSet> byName = new TreeMap<>();
        found.stream().map(StatefulSet::of).forEach(set -> byName.put(set.name(), set));
        return List.copyOf(byName.values());
    }

    private static List<String> originalLabels(Json set) {
        Map<String, String> labels = new TreeMap<>(set.at("metadata", "labels").texts());
        labels.putAll(set.at("spec", "selector", "matchLabels").texts());
        return labels.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue()).toList();
    }

    List<VolumeClaim> volumeClaims(String selector) throws NotNowException {
        String path = "/api/v1/namespaces/" + name() + "/persistentvolumeclaims";
        return list(path, selector, "the volume claims").stream()
                .flatMap(claim -> VolumeClaim.of(claim).stream())
                .toList();
    }

    List<Pod> pods(StatefulSet set) throws NotNowException {
        String selector = set.selector() + ",statefulset.kubernetes.io/pod-name";
        return list(pods, selector, "the pods of " + set.name()).stream()
                .map(pod -> Pod.of(pod, set))
                .toList();
    }

    /** Bypasses the disruption budget, so it fails if the pod has changed since it was read. */
    void delete(Pod pod) throws NotNowException {
        JsonText options = new JsonText().beginObject();
        options.name("apiVersion").value("v1").name("kind").value("DeleteOptions");
        options.name("preconditions").beginObject().name("uid").value(pod.uid());
        options.name("resourceVersion").value(pod.version()).endObject().endObject();
        change(api.call("DELETE", pods + "/" + pod.name(), options.toString()), "delete", pod);
    }

    /** The API server checks the disruption budget and deletes the pod in one step. */
    void evict(Pod pod) throws NotNowException {
        JsonText eviction = new JsonText().beginObject();
        eviction.name("apiVersion").value("policy/v1").name("kind").value("Eviction");
        eviction.name("metadata").beginObject().name("name").value(pod.name()).endObject();
        eviction.name("deleteOptions").beginObject();
        eviction.name("preconditions").beginObject().name("uid").value(pod.uid()).endObject();
        eviction.endObject().endObject();
        String path = pods + "/" + pod.name() + "/eviction";
        change(api.call("POST", path, eviction.toString()), "evict", pod);
    }

    private void change(Response response, String verb, Pod pod) throws NotNowException {
        String what = "cannot " + verb + " " + pod.name();
        if (response.outcome() == Outcome.FAILED) {
            throw failure(what, response);
        }
        if (response.outcome() != Outcome.OK) {
            throw new NotNowException(what + " yet: " + response.text());
        }
    }

    private List<Json> list(String path, String selector, String what) throws NotNowException {
        return get(path + "?labelSelector=" + encode(selector), what).at("items").items();
    }

    private Json get(String path, String what) throws NotNowException {
        Response response = api.call("GET", path, "");
        return switch (response.outcome()) {
            case OK -> new Json(JsonParser.parseString(response.text()));
            case RETRY -> throw new NotNowException("cannot read " + what + ": " + response.text());
            case NOT_FOUND, FAILED -> throw failure("cannot read " + what, response);
        };
    }

    private CommandFailure failure(String what, Response response) {
        return CommandFailure.local("KUBERNETES_FAILED", what + ": " + response.text(), null)
                .next("check the name, and the permissions in namespace " + name());
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
