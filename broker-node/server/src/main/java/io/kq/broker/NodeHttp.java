package io.kq.broker;

import io.kq.broker.admin.AdminServer;
import io.kq.broker.config.HostPort;
import io.kq.broker.config.Listener;
import io.kq.broker.config.ListenerKeys;
import io.kq.broker.config.NodeKeys;
import io.kq.broker.config.SchemaKeys;
import io.kq.broker.config.Settings;
import io.kq.broker.console.Console;
import io.kq.broker.feature.NodeEnvironment;
import io.kq.broker.feature.NodeFeature;
import io.kq.broker.feature.StopSequence;
import io.kq.broker.feature.StopSequence.Stage;
import io.kq.broker.net.ListenerTls;
import io.kq.broker.net.NodeTls;
import io.kq.broker.net.PortTls;
import io.kq.broker.rest.RestPaths;
import io.kq.broker.rest.RestResponse;
import io.kq.broker.rpc.http.HttpCall;
import io.kq.broker.rpc.http.HttpLimits;
import io.kq.broker.rpc.http.HttpPort;
import io.kq.broker.rpc.http.HttpSite;
import io.kq.broker.rpc.server.NodeServer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's HTTP ports. They are open for the whole life of the node, and their sites answer 503
 * while it starts and while it stops.
 *
 * @param admin empty: its usual port is another node's
 */
record NodeHttp(
        HttpLimits limits,
        Optional<AdminServer> admin,
        HttpSite console,
        HttpSite registryOnAdmin,
        HttpSite registryListener) {

    private static final Logger LOG = LoggerFactory.getLogger(NodeHttp.class);

    /**
     * Opens the ports.
     *
     * @throws io.kq.broker.config.StartRefusedException one of them cannot be opened
     */
    static NodeHttp open(
            NodeConfig config,
            Set<Feature> features,
            PortTls tls,
            NodeServer server,
            NodeEnvironment environment,
            StopSequence stop) {
        Settings settings = config.settings();
        HttpLimits limits =
                HttpLimits.of(
                        Math.toIntExact(server.connections().usage().limit()),
                        settings.get(ListenerKeys.CONNECTIONS_MAX_IDLE),
                        environment.memory().heapBytes(),
                        environment.clock());
        // Lambdas, so that a start loads neither the console nor the registry for these.
        HttpSite console = new HttpSite((call, why) -> Console.unavailable(call, why));
        HttpSite onAdmin = new HttpSite((call, why) -> RestResponse.unavailable(call, why));
        HttpSite dedicated = new HttpSite((call, why) -> RestResponse.unavailable(call, why));
        List.of(console, onAdmin, dedicated).forEach(site -> stop.add(Stage.LEAVE, "site", site));

        Optional<AdminServer> admin =
                AdminServer.ofSettings(
                        settings,
                        tls.node().map(NodeTls::forHttp),
                        config.access().listeners().admin().logins().certificates().areRequested(),
                        limits,
                        adminSites(settings, features, onAdmin, console));
        admin.ifPresent(port -> stop.add(Stage.REST, "admin port", port));
        settings.find(SchemaKeys.LISTENER)
                .filter(address -> features.contains(Feature.REGISTRY))
                .map(address -> listen(address, tls.registry(), limits, dedicated))
                .ifPresent(port -> stop.add(Stage.REST, "schema registry port", port));
        return new NodeHttp(limits, admin, console, onAdmin, dedicated);
    }

    void serve(NodeFeature.SiteHandler ready) {
        HttpSite site =
                switch (ready.site()) {
                    case CONSOLE -> console;
                    case REGISTRY_ON_ADMIN -> registryOnAdmin;
                    case REGISTRY_LISTENER -> registryListener;
                };
        site.serve(ready.handler());
    }

    private static Predicate<HttpCall> adminSites(
            Settings settings, Set<Feature> features, HttpSite registry, HttpSite console) {
        boolean hasRegistry =
                features.contains(Feature.REGISTRY) && settings.get(SchemaKeys.ON_ADMIN_LISTENER);
        boolean hasConsole =
                features.contains(Feature.CONSOLE) && settings.get(NodeKeys.CONSOLE_ENABLED);
        return call -> {
            if (hasRegistry && RestPaths.isRegistry(call)) {
                registry.accept(call);
                return true;
            }
            if (hasConsole) {
                console.accept(call);
            }
            return hasConsole;
        };
    }

    private static HttpPort listen(
            HostPort address, Optional<ListenerTls> tls, HttpLimits limits, HttpSite site) {
        Listener listener = new Listener(SchemaKeys.LISTENER.name(), address);
        try {
            HttpPort port =
                    HttpPort.open(
                            listener.socketAddress(),
                            tls.map(certificates -> certificates::newEngine),
                            limits,
                            RestResponse::portError,
                            site);
            LOG.info(
                    "Opened the schema registry listener host={} port={}",
                    address.host(),
                    port.port());
            return port;
        } catch (IOException e) {
            throw listener.refusal(e);
        }
    }
}
