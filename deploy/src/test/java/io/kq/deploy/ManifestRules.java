package io.kq.deploy;

import static java.util.stream.Collectors.toMap;

import io.kq.broker.NodeConfig;
import io.kq.broker.admin.AdminServer;
import io.kq.broker.config.ConfigKey;
import io.kq.broker.config.ConfigSources;
import io.kq.broker.config.Host;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.NamedListeners;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SchemaKeys;
import io.kq.broker.config.StartRefusedException;
import io.kubernetes.client.custom.Quantity;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ContainerPort;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1HTTPGetAction;
import io.kubernetes.client.openapi.models.V1KeyToPath;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1NetworkPolicyIngressRule;
import io.kubernetes.client.openapi.models.V1NetworkPolicyPeer;
import io.kubernetes.client.openapi.models.V1NetworkPolicyPort;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Probe;
import io.kubernetes.client.openapi.models.V1SecretProjection;
import io.kubernetes.client.openapi.models.V1SecurityContext;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServicePort;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import io.kubernetes.client.openapi.models.V1Volume;
import io.kubernetes.client.openapi.models.V1VolumeMount;
import io.kubernetes.client.openapi.models.V1VolumeProjection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What must hold between the objects of a cluster, and between them and kq, whose own code reads
 * their settings here. Kubernetes' schema knows nothing of it, and a cluster would only be found
 * not to start.
 */
final class ManifestRules {

    /** What cert-manager writes into a Secret. */
    private static final Set<String> SECRET_KEYS = Set.of("tls.crt", "tls.key", "ca.crt");

    private static final List<ConfigKey<String>> CERTIFICATES =
            List.of(NodeKeys.TLS_CERT, NodeKeys.TLS_KEY, NodeKeys.TLS_CA);

    /** What a node may take to close once it has handed over. */
    private static final Duration CLOSE_MAX = Duration.ofSeconds(30);

    /** Kubernetes gives it to each pod of a StatefulSet. */
    private static final String POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name";

    /** Only pods connect to it, so it needs no address outside of Kubernetes. */
    private static final String CHART_JOBS_LISTENER = "OPERATOR";

    private static final Pattern PRE_STOP_SECONDS = Pattern.compile("SECONDS > (\\d+)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");
    private static final Pattern HEAP_PERCENT = Pattern.compile("MaxRAMPercentage=(\\d+)");

    /** Code, threads, buffers of sockets, the index: what a node takes that is not heap. */
    private static final long BESIDE_THE_HEAP_BYTES = 300L << 20;

    private final Manifests manifests;
    private final V1StatefulSetSpec nodes;
    private final String nodesName;
    private final Map<String, String> labels;
    private final V1PodSpec pod;
    private final V1Container container;
    private final Map<String, Integer> ports;
    private final List<String> broken = new ArrayList<>();

    private ManifestRules(Manifests manifests) {
        this.manifests = manifests;
        V1StatefulSet set = manifests.one(V1StatefulSet.class);
        nodes = set.getSpec();
        nodesName = set.getMetadata().getName();
        labels = nodes.getTemplate().getMetadata().getLabels();
        pod = nodes.getTemplate().getSpec();
        container = pod.getContainers().get(0);
        ports =
                container.getPorts().stream()
                        .collect(
                                toMap(V1ContainerPort::getName, V1ContainerPort::getContainerPort));
    }

    /**
     * What does not hold, a sentence each.
     *
     * @param version of kq that the manifests are for
     */
    static List<String> broken(Manifests manifests, String version) {
        List<ManifestRules> sets =
                manifests.byStatefulSet().stream().map(ManifestRules::new).toList();
        List<String> broken = new ArrayList<>();
        try {
            for (ManifestRules set : sets) {
                set.check(version, sets.stream().map(each -> each.labels).toList());
            }
            broken.addAll(QuorumRules.broken(sets.stream().map(ManifestRules::pods).toList()));
        } catch (StartRefusedException refused) {
            broken.add(refused.forPeople());
        }
        sets.forEach(set -> broken.addAll(set.broken));
        return broken;
    }

    private void check(String version, List<Map<String, String>> nodeLabels) {
        imageIs(version);
        selectorsMatch();
        servicesLeadToPorts();
        podIsRestricted();
        kubernetesLeavesTheQuorumAlone();
        heapLeavesRoom();
        NodeConfig first = node(0);
        portsAreOpen(first);
        namedListenersReachEachPod(first);
        probesAreAnswered(first);
        certificatesAreMounted();
        onlyNodesReachNodes(first, nodeLabels);
        dataIsKept(first);
        stopHasTime(first);
    }

    private QuorumRules.Pods pods() {
        int maxUnavailable =
                manifests
                        .one(V1PodDisruptionBudget.class)
                        .getSpec()
                        .getMaxUnavailable()
                        .getIntValue();
        return new QuorumRules.Pods(
                nodesName, nodes.getServiceName(), nodes.getReplicas(), maxUnavailable, this::node);
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            broken.add(otherwise);
        }
    }

    /** The settings of the first pod of one StatefulSet. */
    static NodeConfig firstNode(Manifests set) {
        return new ManifestRules(set).node(0);
    }

    /** The settings of a pod, as the node in it reads them. */
    private NodeConfig node(int ordinal) {
        Map<String, String> environment = new HashMap<>();
        container
                .getEnvFrom()
                .forEach(from -> environment.putAll(configMap(from.getConfigMapRef().getName())));
        String name = nodesName + "-" + ordinal;
        for (V1EnvVar variable : container.getEnv()) {
            environment.put(variable.getName(), value(variable, name, environment));
        }
        return NodeConfig.from(
                ConfigSources.ofNode().read(Optional.empty(), environment, List.of()),
                new Host(name, name + "." + nodes.getServiceName() + ".ns.svc.local", true));
    }

    /** A variable may name those that stand before it; what stands behind it stays as it is. */
    private static String value(V1EnvVar variable, String pod, Map<String, String> before) {
        if (variable.getValueFrom() != null) {
            // What is taken from the pod's labels is empty where it has none.
            String field = variable.getValueFrom().getFieldRef().getFieldPath();
            return field.equals("metadata.name") ? pod : "";
        }
        return VARIABLE.matcher(variable.getValue())
                .replaceAll(name ->
                        Matcher.quoteReplacement(before.getOrDefault(name.group(1), name.group())));
    }

    private Map<String, String> configMap(String name) {
        return manifests.all(V1ConfigMap.class).stream()
                .filter(map -> name.equals(map.getMetadata().getName()))
                .findFirst()
                .map(V1ConfigMap::getData)
                .orElseThrow(() -> new IllegalArgumentException("there is no ConfigMap " + name));
    }

    private void imageIs(String version) {
        require(
                container.getImage().endsWith(":" + version),
                "the image is " + container.getImage() + ", this is version " + version);
    }

    private void selectorsMatch() {
        selects("StatefulSet", nodes.getSelector().getMatchLabels());
        for (V1Service service : manifests.all(V1Service.class)) {
            Map<String, String> selector = new HashMap<>(service.getSpec().getSelector());
            selector.remove(POD_NAME_LABEL);
            selects("Service " + service.getMetadata().getName(), selector);
        }
        selects(
                "PodDisruptionBudget",
                manifests
                        .one(V1PodDisruptionBudget.class)
                        .getSpec()
                        .getSelector()
                        .getMatchLabels());
        selects(
                "NetworkPolicy",
                manifests.one(V1NetworkPolicy.class).getSpec().getPodSelector().getMatchLabels());
    }

    private void selects(String who, Map<String, String> selector) {
        require(
                labels.entrySet().containsAll(selector.entrySet()),
                who + " selects " + selector + ", but pods have " + labels);
    }

    private void servicesLeadToPorts() {
        boolean named = false;
        for (V1Service service : manifests.all(V1Service.class)) {
            String name = service.getMetadata().getName();
            for (V1ServicePort port : service.getSpec().getPorts()) {
                String target = port.getTargetPort().getStrValue();
                require(
                        port.getPort().equals(ports.get(target)),
                        "port %d of Service %s leads to %s, which is %s"
                                .formatted(port.getPort(), name, target, ports.get(target)));
            }
            named |=
                    name.equals(nodes.getServiceName())
                            && "None".equals(service.getSpec().getClusterIP())
                            && Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses());
        }
        require(
                named,
                nodes.getServiceName()
                        + " is no headless Service that has pods before they are ready");
    }

    /** The strictest of Kubernetes' Pod Security Standards, and nothing to write on but volumes. */
    private void podIsRestricted() {
        V1SecurityContext own = container.getSecurityContext();
        require(
                Boolean.TRUE.equals(pod.getSecurityContext().getRunAsNonRoot())
                        && "RuntimeDefault"
                                .equals(pod.getSecurityContext().getSeccompProfile().getType())
                        && Boolean.FALSE.equals(own.getAllowPrivilegeEscalation())
                        && Boolean.TRUE.equals(own.getReadOnlyRootFilesystem())
                        && List.of("ALL").equals(own.getCapabilities().getDrop())
                        && Boolean.FALSE.equals(pod.getAutomountServiceAccountToken()),
                "the pod may do more than it needs");
    }

    /** What {@code k8s/test.sh} shows with a real control plane. */
    private void kubernetesLeavesTheQuorumAlone() {
        require(
                "Parallel".equals(nodes.getPodManagementPolicy()),
                "pods start one by one, but the first is not ready before the others run");
        require(
                nodes.getUpdateStrategy() != null
                        && "OnDelete".equals(nodes.getUpdateStrategy().getType()),
                "an update can stop a second voter while one is down");
        require(
                !"AlwaysAllow"
                        .equals(
                                manifests
                                        .one(V1PodDisruptionBudget.class)
                                        .getSpec()
                                        .getUnhealthyPodEvictionPolicy()),
                "a drain can evict an unready voter that the quorum needs");
    }

    private void heapLeavesRoom() {
        Quantity memory = container.getResources().getLimits().get("memory");
        long limit = memory == null ? 0 : memory.getNumber().longValueExact();
        String options =
                container.getEnv().stream()
                        .filter(variable -> variable.getName().equals("KQ_HEAP_OPTS"))
                        .map(V1EnvVar::getValue)
                        .findFirst()
                        .orElse("");
        Matcher percent = HEAP_PERCENT.matcher(options);
        require(
                percent.find()
                        && limit - limit * Long.parseLong(percent.group(1)) / 100
                                >= BESIDE_THE_HEAP_BYTES,
                "the heap (" + options + ") leaves too little of " + limit + " bytes");
    }

    private void portsAreOpen(NodeConfig node) {
        Map<String, HostPort> listeners =
                Map.of(
                        "client",
                        node.listeners().client(),
                        "metadata",
                        node.listeners().metadata(),
                        "node",
                        node.listeners().node(),
                        "schemas",
                        node.settings().find(SchemaKeys.LISTENER).orElseThrow(),
                        "admin",
                        node.settings().get(NodeKeys.ADMIN_LISTENER));
        listeners.forEach((name, listener) ->
                require(
                        listener.isWildcard()
                                && Integer.valueOf(listener.port()).equals(ports.get(name)),
                        "port %s is %s, but the node listens on %s"
                                .formatted(name, ports.get(name), listener)));
    }

    /** A Kafka client connects to each broker, at the address that the broker advertises. */
    private void namedListenersReachEachPod(NodeConfig first) {
        Set<String> external = new HashSet<>(first.listeners().named().bound().keySet());
        external.remove(CHART_JOBS_LISTENER);
        for (String listener : external) {
            for (int ordinal = 0; ordinal < nodes.getReplicas(); ordinal++) {
                String name = nodesName + "-" + ordinal;
                NamedListeners named = node(ordinal).listeners().named();
                HostPort advertised = named.advertised().get(listener);
                int port = Objects.requireNonNull(named.bound().get(listener)).port();
                require(
                        advertised != null
                                && advertised.host().startsWith(name + ".")
                                && advertised.port() == port,
                        name + " advertises " + advertised + " for " + listener);
                require(
                        manifests.all(V1Service.class).stream()
                                .map(V1Service::getSpec)
                                .filter(spec -> name.equals(spec.getSelector().get(POD_NAME_LABEL)))
                                .flatMap(spec -> spec.getPorts().stream())
                                .anyMatch(open -> open.getPort() == port),
                        "no Service leads only to " + listener + " of " + name);
            }
        }
    }

    private void probesAreAnswered(NodeConfig node) {
        probe(node, container.getStartupProbe(), AdminServer.LIVE);
        probe(node, container.getReadinessProbe(), AdminServer.READY);
        probe(node, container.getLivenessProbe(), AdminServer.LIVE);
    }

    /**
     * Kubernetes asks from outside of the pod, where the admin port speaks TLS if the node does.
     */
    private void probe(NodeConfig node, V1Probe probe, String path) {
        V1HTTPGetAction call = probe.getHttpGet();
        String scheme = node.settings().find(NodeKeys.TLS_CERT).isPresent() ? "HTTPS" : "HTTP";
        require(
                path.equals(call.getPath())
                        && "admin".equals(call.getPort().getStrValue())
                        && scheme.equals(Optional.ofNullable(call.getScheme()).orElse("HTTP")),
                "a probe asks by %s for %s at port %s, not by %s for %s at port admin"
                        .formatted(call.getScheme(), call.getPath(), call.getPort(), scheme, path));
    }

    /** Each pod has files of its own, from a Secret that must be there. */
    private void certificatesAreMounted() {
        Set<String> there = secretFiles();
        Set<String> taken = new HashSet<>();
        for (int ordinal = 0; ordinal < nodes.getReplicas(); ordinal++) {
            for (ConfigKey<String> key : CERTIFICATES) {
                Optional<String> file = node(ordinal).settings().find(key);
                require(
                        file.isEmpty() || (there.contains(file.get()) && taken.add(file.get())),
                        "%s of pod %d is %s, which is in no Secret or another pod's"
                                .formatted(key.name(), ordinal, file.orElse("")));
            }
        }
    }

    private Set<String> secretFiles() {
        Set<String> files = new HashSet<>();
        for (V1VolumeMount mount : container.getVolumeMounts()) {
            pod.getVolumes().stream()
                    .filter(volume -> volume.getName().equals(mount.getName()))
                    .filter(volume -> volume.getProjected() != null)
                    .flatMap(ManifestRules::secrets)
                    .filter(secret -> !Boolean.TRUE.equals(secret.getOptional()))
                    .flatMap(secret -> secret.getItems().stream())
                    .filter(item -> SECRET_KEYS.contains(item.getKey()))
                    .map(V1KeyToPath::getPath)
                    .forEach(path -> files.add(mount.getMountPath() + "/" + path));
        }
        return files;
    }

    private static Stream<V1SecretProjection> secrets(V1Volume volume) {
        return volume.getProjected().getSources().stream().map(V1VolumeProjection::getSecret);
    }

    private void onlyNodesReachNodes(NodeConfig node, List<Map<String, String>> nodeLabels) {
        Set<Integer> inner =
                Set.of(node.listeners().metadata().port(), node.listeners().node().port());
        Set<Integer> open = new HashSet<>();
        for (V1NetworkPolicyIngressRule rule :
                manifests.one(V1NetworkPolicy.class).getSpec().getIngress()) {
            List<Map<String, String>> admitted =
                    Stream.ofNullable(rule.getFrom())
                            .flatMap(List::stream)
                            .map(ManifestRules::podLabels)
                            .toList();
            boolean amongNodes = !admitted.isEmpty() && nodeLabels.containsAll(admitted);
            for (V1NetworkPolicyPort port : rule.getPorts()) {
                int number = port.getPort().getIntValue();
                open.add(number);
                require(
                        amongNodes || !inner.contains(number),
                        "port " + number + " is open to others than nodes");
                require(
                        admitted.containsAll(nodeLabels) || !inner.contains(number),
                        "port " + number + " of " + nodesName + " is closed to some nodes");
            }
        }
        require(open.equals(Set.copyOf(ports.values())), "the NetworkPolicy opens ports " + open);
    }

    /** Empty unless the peer is the pods of this namespace that have some labels. */
    private static Map<String, String> podLabels(V1NetworkPolicyPeer from) {
        return from.getNamespaceSelector() == null && from.getPodSelector() != null
                ? Objects.requireNonNullElse(from.getPodSelector().getMatchLabels(), Map.of())
                : Map.of();
    }

    private void dataIsKept(NodeConfig node) {
        Set<String> kept = new HashSet<>();
        nodes.getVolumeClaimTemplates().forEach(claim -> kept.add(claim.getMetadata().getName()));
        for (Path directory : node.dataDirectories()) {
            require(
                    container.getVolumeMounts().stream()
                            .filter(mount -> kept.contains(mount.getName()))
                            .anyMatch(mount -> directory.startsWith(mount.getMountPath())),
                    directory + " is gone with the pod");
        }
    }

    private void stopHasTime(NodeConfig node) {
        List<String> first = container.getLifecycle().getPreStop().getExec().getCommand();
        Matcher waits = PRE_STOP_SECONDS.matcher(String.join(" ", first));
        long needed =
                (waits.find() ? Long.parseLong(waits.group(1)) : 0)
                        + node.sessions().drainTimeout().plus(CLOSE_MAX).toSeconds();
        require(
                pod.getTerminationGracePeriodSeconds() > needed,
                "a stop takes up to " + needed + " s, and is cut off before that");
    }
}
