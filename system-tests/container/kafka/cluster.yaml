# For apache/kafka: three nodes, each with another port for the host.
x-node: &node
  image: kq
  healthcheck:
    test: kafka-cluster.sh cluster-id --bootstrap-server localhost:19092
x-environment: &environment
  CLUSTER_ID: a2stdGVzdC1jbHVzdGVyLQ
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT,HOST:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_LOG_DIRS: /tmp/kraft-combined-logs
services:
  kafka-1:
    <<: *node
    ports: ["9092:9092"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 1
      KAFKA_LISTENERS: INTERNAL://:19092,CONTROLLER://:9093,HOST://:9092
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka-1:19092,HOST://localhost:9092
  kafka-2:
    <<: *node
    ports: ["9094:9094"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 2
      KAFKA_LISTENERS: INTERNAL://:19092,CONTROLLER://:9093,HOST://:9094
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka-2:19092,HOST://localhost:9094
  kafka-3:
    <<: *node
    ports: ["9096:9096"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: 3
      KAFKA_LISTENERS: INTERNAL://:19092,CONTROLLER://:9093,HOST://:9096
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka-3:19092,HOST://localhost:9096
