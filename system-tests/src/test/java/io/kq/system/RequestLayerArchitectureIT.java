package io.kq.system;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Test;

/** The import rules that keep a rule from existing once for each protocol. */
class RequestLayerArchitectureIT {

    private static final JavaClasses BROKER =
            ArchitectureIT.KQ.that(resideInAPackage("io.kq.broker.."));

    private static final String REQUEST = "io.kq.broker.request..";
    private static final String GRPC = "io.kq.broker..rpc..";
    private static final String KAFKA = "io.kq.broker.kafka..";

    @Test
    void theRequestLayerKnowsNoProtocol() {
        noClasses()
                .that()
                .resideInAPackage(REQUEST)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.grpc..",
                        "io.netty..",
                        "com.google.protobuf..",
                        "io.kq.v1..",
                        "io.kq.internal..",
                        "io.kq.protocol.rpc..",
                        "io.kq.kafka..",
                        GRPC,
                        KAFKA)
                .check(BROKER);
    }

    @Test
    void theListenersDoNotKnowEachOther() {
        noClasses()
                .that()
                .resideInAPackage(GRPC)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(KAFKA)
                .check(BROKER);
        noClasses()
                .that()
                .resideInAPackage(KAFKA)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(GRPC)
                .check(BROKER);
    }

    /** Replication, the services between nodes and the traffic sampler serve no client. */
    @Test
    void clientListenersReachLeadersCoordinatorsAndAclsOnlyThroughTheRequestLayer() {
        noClasses()
                .that()
                .resideInAnyPackage(GRPC, KAFKA)
                .and()
                .resideOutsideOfPackages("io.kq.broker.rpc.replica..", "io.kq.broker.rpc.node..")
                .and()
                .doNotHaveFullyQualifiedName("io.kq.broker.history.rpc.LocalTraffic")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.kq\\..*\\.(PartitionLeader|CoordinatorLoop|Authorizer)")
                .check(BROKER);
    }
}
