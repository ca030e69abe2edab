package io.kq.deploy;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kubernetes.client.common.KubernetesObject;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** What an overlay comes to, as the classes of Kubernetes' own client. */
record Manifests(List<KubernetesObject> objects) {

    private static final Map<String, Kind> KINDS =
            Map.of(
                    "v1 ConfigMap",
                    new Kind(V1ConfigMap.class, V1ConfigMap::validateJsonElement),
                    "v1 Service",
                    new Kind(V1Service.class, V1Service::validateJsonElement),
                    "batch/v1 Job",
                    new Kind(V1Job.class, V1Job::validateJsonElement),
                    "v1 ServiceAccount",
                    new Kind(V1ServiceAccount.class, V1ServiceAccount::validateJsonElement),
                    "apps/v1 StatefulSet",
                    new Kind(V1StatefulSet.class, V1StatefulSet::validateJsonElement),
                    "policy/v1 PodDisruptionBudget",
                    new Kind(
                            V1PodDisruptionBudget.class,
                            V1PodDisruptionBudget::validateJsonElement),
                    "networking.k8s.io/v1 NetworkPolicy",
                    new Kind(V1NetworkPolicy.class, V1NetworkPolicy::validateJsonElement));

    /**
     * How a kind of object is read.
     *
     * @param schema finds fields that are unknown or missing; that their values are of the right
     *     type is found when they are read
     */
    private record Kind(Class<? extends KubernetesObject> type, Schema schema) {

        KubernetesObject read(JsonObject json) throws IOException {
            schema.check(json);
            return JSON.getGson().fromJson(json, type);
        }
    }

    private interface Schema {
        void check(JsonElement json) throws IOException;
    }

    /**
     * Reads what kustomize rendered.
     *
     * @throws IllegalArgumentException a field is unknown or missing
     * @throws com.google.gson.JsonParseException a value is of the wrong type
     */
    static Manifests parse(String yaml) throws IOException {
        List<KubernetesObject> objects = new ArrayList<>();
        for (Object document : new Yaml().loadAll(yaml)) {
            JsonObject json = new Gson().toJsonTree(document).getAsJsonObject();
            String name =
                    json.get("apiVersion").getAsString() + " " + json.get("kind").getAsString();
            Kind kind = KINDS.get(name);
            if (kind == null) {
                throw new IllegalArgumentException("no schema for " + name);
            }
            objects.add(kind.read(json));
        }
        return new Manifests(objects);
    }

    /** All objects of a kind. */
    <T> List<T> all(Class<T> type) {
        return objects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /**
     * Each StatefulSet with the ConfigMaps and with the objects that are named after it, such as
     * {@code kq-controller-headless} after {@code kq-controller}.
     */
    List<Manifests> byStatefulSet() {
        List<String> names =
                all(V1StatefulSet.class).stream().map(set -> set.getMetadata().getName()).toList();
        return names.stream()
                .map(name ->
                        objects.stream()
                                .filter(object ->
                                        object instanceof V1ConfigMap
                                                || name.equals(owner(object, names)))
                                .toList())
                .map(Manifests::new)
                .toList();
    }

    private static String owner(KubernetesObject object, List<String> names) {
        String name = object.getMetadata().getName();
        return names.stream()
                .filter(name::startsWith)
                .max(Comparator.comparingInt(String::length))
                .orElseThrow(() -> new IllegalArgumentException(name + " is of no StatefulSet"));
    }

    /** The only object of a kind. */
    <T> T one(Class<T> type) {
        List<T> all = all(type);
        if (all.size() != 1) {
            throw new IllegalArgumentException(all.size() + " of " + type.getSimpleName());
        }
        return all.get(0);
    }
}
