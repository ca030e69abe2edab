package io.kq.broker.console.rpc;

import static io.kq.broker.console.rpc.Route.get;
import static io.kq.broker.console.rpc.Route.post;

import io.kq.broker.console.rpc.Route.Reply;
import io.kq.v1.AlterBalanceRequest;
import io.kq.v1.AlterConfigsRequest;
import io.kq.v1.BalanceServiceGrpc;
import io.kq.v1.ClientServiceGrpc;
import io.kq.v1.ClusterServiceGrpc;
import io.kq.v1.ConfigResource;
import io.kq.v1.ConfigResourceType;
import io.kq.v1.ConfigServiceGrpc;
import io.kq.v1.DescribeConfigsRequest;
import io.kq.v1.DescribeQuorumRequest;
import io.kq.v1.DrainBrokerRequest;
import io.kq.v1.GetBalanceRequest;
import io.kq.v1.GetHealthRequest;
import io.kq.v1.GetMetadataRequest;
import io.kq.v1.ListBrokersRequest;
import io.kq.v1.ListClientsRequest;
import io.kq.v1.ListMirrorsRequest;
import io.kq.v1.MirrorServiceGrpc;
import io.kq.v1.ResumeBrokerRequest;
import java.util.List;

/** The cluster and its brokers. */
final class ClusterRoutes {

    /** Several hundred clients, which a page can redraw quickly. */
    private static final int CLIENTS_BYTES_MAX = 64 << 10;

    private ClusterRoutes() {}

    static List<Route> all() {
        return List.of(
                get(
                        "cluster",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                ClusterServiceGrpc.getGetMetadataMethod(),
                                                GetMetadataRequest.newBuilder()
                                                        .setExcludeTopics(true)
                                                        .build()))),
                get(
                        "health",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                ClusterServiceGrpc.getGetHealthMethod(),
                                                GetHealthRequest.getDefaultInstance()))),
                get(
                        "quorum",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                ClusterServiceGrpc.getDescribeQuorumMethod(),
                                                DescribeQuorumRequest.getDefaultInstance()))),
                get(
                        "brokers",
                        (call, node) ->
                                new Reply(
                                        node.ask(
                                                ClusterServiceGrpc.getListBrokersMethod(),
                                                ListBrokersRequest.getDefaultInstance()))),
                get("brokers/*/configs", ClusterRoutes::configs),
                post("brokers/*/configs", ClusterRoutes::alterConfigs),
                get("clients", ClientServiceGrpc.getListClientsMethod(), ClusterRoutes::clients),
                get("mirrors", ClusterRoutes::mirrors),
                get("balance", ClusterRoutes::balance),
                post("balance", ClusterRoutes::alterBalance),
                post("brokers/*/drain", ClusterRoutes::drain),
                post("brokers/*/resume", ClusterRoutes::resume));
    }

    private static ListClientsRequest clients(ApiCall call) {
        return ListClientsRequest.newBuilder()
                .setTopic(call.parameter("topic", ""))
                .setSearch(call.parameter("search", ""))
                .setConnectedOnly(call.parameter("connected", "").equals("true"))
                .setMaxBytes(CLIENTS_BYTES_MAX)
                .build();
    }

    private static int broker(ApiCall call) {
        long id = ApiCall.number("broker", call.path().get(1));
        if (id > Integer.MAX_VALUE) {
            throw ApiCall.invalid("no broker has the id " + id);
        }
        return (int) id;
    }

    /** One broker, or with {@code default} all that have no value of their own. */
    private static ConfigResource resource(ApiCall call) {
        return ConfigResource.newBuilder()
                .setType(ConfigResourceType.CONFIG_RESOURCE_TYPE_BROKER)
                .setName(call.path().get(1).equals("default") ? "" : Integer.toString(broker(call)))
                .build();
    }

    private static Reply configs(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        ConfigServiceGrpc.getDescribeConfigsMethod(),
                        DescribeConfigsRequest.newBuilder().setResource(resource(call)).build()));
    }

    private static Reply alterConfigs(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        ConfigServiceGrpc.getAlterConfigsMethod(),
                        Json.parse(call.body(), AlterConfigsRequest.newBuilder())
                                .setResource(resource(call))
                                .build()));
    }

    private static Reply mirrors(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        MirrorServiceGrpc.getListMirrorsMethod(),
                        ListMirrorsRequest.getDefaultInstance()));
    }

    private static Reply balance(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        BalanceServiceGrpc.getGetBalanceMethod(),
                        GetBalanceRequest.newBuilder().setMaxMoves(call.pageSize()).build()));
    }

    private static Reply alterBalance(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        BalanceServiceGrpc.getAlterBalanceMethod(),
                        Json.parse(call.body(), AlterBalanceRequest.newBuilder()).build()));
    }

    private static Reply drain(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        ClusterServiceGrpc.getDrainBrokerMethod(),
                        Json.parse(call.body(), DrainBrokerRequest.newBuilder())
                                .setBrokerId(broker(call))
                                .build()));
    }

    private static Reply resume(ApiCall call, OwnNode node) {
        return new Reply(
                node.ask(
                        ClusterServiceGrpc.getResumeBrokerMethod(),
                        Json.parse(call.body(), ResumeBrokerRequest.newBuilder())
                                .setBrokerId(broker(call))
                                .build()));
    }
}
