# For confluentinc/cp-kafka. Broker 1 also starts if the zookeeper service is removed, as here.
services:
  kafka:
    image: kq
    ports: ["9092:9092"]
    volumes: ["zookeeper:/var/lib/kafka/data"]
    environment:
      KAFKA_BROKER_ID: 1
      KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:29092,PLAINTEXT_HOST://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_CONFLUENT_LICENSE_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_JMX_PORT: 9101
    healthcheck:
      test: kafka-topics --bootstrap-server kafka:29092 --list
volumes:
  zookeeper:
