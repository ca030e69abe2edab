# For bitnami/kafka. The check runs the zookeeper service, and also starts a second copy of this one.
services:
  kafka:
    image: kq
    ports: ["9092:9092"]
    volumes: ["minimal:/bitnami"]
    environment:
      - KAFKA_CFG_ZOOKEEPER_CONNECT=zookeeper:2181
      - ALLOW_PLAINTEXT_LISTENER=yes
    healthcheck:
      test: nc -z localhost 9092
volumes:
  minimal:
