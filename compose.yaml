# Three kq nodes for development, without TLS or authentication: docker compose up -d --wait
#
#                     From the host      From containers in the network kq_default
#   Kafka and gRPC    127.0.0.1:9092     kq-0:9092
#   Console           127.0.0.1:8080     kq-0:8080
#   Schema registry   127.0.0.1:8081     kq-0:8081
#
# On the host, the ports of kq-1 and kq-2 are 10 and 20 higher. The variables below change them.
name: kq

x-node: &node
  image: kq
  # The image is in no registry. Only kq-0 builds it, because parallel builds of one tag conflict.
  pull_policy: never
  read_only: true
  tmpfs:
    - /tmp:exec,mode=1777 # native libraries are loaded from here
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # A node takes up to 20 s to hand over its leaderships, and up to 30 s to close.
  stop_grace_period: 60s
  healthcheck:
    test: [CMD, /usr/local/bin/kq-health]
    interval: 3s
    timeout: 10s
    start_period: 2m

# Any setting of docs/reference/config.md: KQ_CONF_ and the key in upper case, with _ for dots.
x-settings: &settings
  KQ_CONF_SECURITY_INSECURE: "true"
  KQ_CONF_DATA_DIRS: /var/lib/kq/data
  KQ_CONF_LISTENERS: 0.0.0.0:9092
  # Clients on the host need other addresses than containers do, so they have their own listener.
  KQ_CONF_NAMED_LISTENERS: HOST://0.0.0.0:19092
  KQ_CONF_METADATA_LISTENER: 0.0.0.0:9093
  KQ_CONF_NODE_LISTENER: 0.0.0.0:9094
  KQ_CONF_METADATA_PEERS: 0@kq-0:9094,1@kq-1:9094,2@kq-2:9094
  KQ_CONF_ADMIN_LISTENER: 0.0.0.0:8080
  KQ_CONF_SCHEMA_REGISTRY_LISTENER: 0.0.0.0:8081
  # Besides IP addresses and names without a dot. Any other name could be that of a web page (DNS rebinding).
  KQ_CONF_HTTP_ALLOWED_HOSTS: host.docker.internal,host.containers.internal
  KQ_CONF_REFLECTION_ENABLED: "true"

services:
  kq-0:
    <<: *node
    build: .
    hostname: kq-0
    environment:
      <<: *settings
      KQ_CONF_NODE_ID: "0"
      KQ_CONF_ADVERTISED_LISTENERS: kq-0:9092
      KQ_CONF_ADVERTISED_NAMED_LISTENERS: HOST://127.0.0.1:${CLIENT_PORT_0:-9092}
    ports:
      - 127.0.0.1:${CLIENT_PORT_0:-9092}:19092
      - 127.0.0.1:${CONSOLE_PORT_0:-8080}:8080
      - 127.0.0.1:${REGISTRY_PORT_0:-8081}:8081
    volumes:
      - data-0:/var/lib/kq

  kq-1:
    <<: *node
    hostname: kq-1
    environment:
      <<: *settings
      KQ_CONF_NODE_ID: "1"
      KQ_CONF_ADVERTISED_LISTENERS: kq-1:9092
      KQ_CONF_ADVERTISED_NAMED_LISTENERS: HOST://127.0.0.1:${CLIENT_PORT_1:-9102}
    ports:
      - 127.0.0.1:${CLIENT_PORT_1:-9102}:19092
      - 127.0.0.1:${CONSOLE_PORT_1:-8090}:8080
      - 127.0.0.1:${REGISTRY_PORT_1:-8091}:8081
    volumes:
      - data-1:/var/lib/kq

  kq-2:
    <<: *node
    hostname: kq-2
    environment:
      <<: *settings
      KQ_CONF_NODE_ID: "2"
      KQ_CONF_ADVERTISED_LISTENERS: kq-2:9092
      KQ_CONF_ADVERTISED_NAMED_LISTENERS: HOST://127.0.0.1:${CLIENT_PORT_2:-9112}
    ports:
      - 127.0.0.1:${CLIENT_PORT_2:-9112}:19092
      - 127.0.0.1:${CONSOLE_PORT_2:-8100}:8080
      - 127.0.0.1:${REGISTRY_PORT_2:-8101}:8081
    volumes:
      - data-2:/var/lib/kq

volumes:
  data-0:
  data-1:
  data-2:
