# shellcheck shell=bash disable=SC2034,SC2154 # of compare.sh, which sources this
# Kafka's nodes: KRaft, each of them broker and controller, with the options of Kafka's own kafka-run-class.sh.
kafka=$root/benchmarks/kafka
kafka_options=(-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent
  -Djava.awt.headless=true)

kafka_name() { basename "$kafka"/target/lib/kafka-clients-*.jar .jar | sed 's/.*-/Kafka /'; }

kafka_build() { build_adapter kafka KafkaProduct; }

kafka_configure() { # kafka_configure ID COUNT
  local id voters='' addresses='' in_sync=$(($2 > 1 ? 2 : 1)) directory=$work/kafka-$1 listener=PLAINTEXT
  if [[ ${COMPARE_TLS_CA:-} ]]; then listener=SSL; fi
  for ((id = 0; id < $2; id++)); do
    voters+="${voters:+,}$id@127.0.0.1:$(port "$id" 101)"
    addresses+="${addresses:+,}127.0.0.1:$(port "$id" 100)"
  done
  boot[kafka]=$addresses
  cat > "$directory/server.properties" << END
process.roles=broker,controller
node.id=$1
controller.quorum.voters=$voters
listeners=$listener://127.0.0.1:$(port "$1" 100),CONTROLLER://127.0.0.1:$(port "$1" 101)
controller.listener.names=CONTROLLER
log.dirs=$directory/data
min.insync.replicas=$in_sync
offsets.topic.replication.factor=$2
transaction.state.log.replication.factor=$2
transaction.state.log.min.isr=$in_sync
log.segment.bytes=1073741824
log.segment.delete.delay.ms=1000
END
  if [[ $listener == SSL ]]; then kafka_tls_settings "$1" >> "$directory/server.properties"; fi
  if [[ ${KAFKA_SOCKET_BYTES:-} ]]; then
    printf "%s.buffer.bytes=$KAFKA_SOCKET_BYTES\n" socket.send socket.receive replica.socket.receive >> "$directory/server.properties"
  fi
  cat > "$directory/log4j2.properties" << END
rootLogger.level=INFO
rootLogger.appenderRef.file.ref=file
appender.file.type=File
appender.file.name=file
appender.file.fileName=$directory/server.log
appender.file.layout.type=PatternLayout
appender.file.layout.pattern=[%d] %p %m (%c)%n
END
  "$JAVA" -cp "${class_path[kafka]}" kafka.tools.StorageTool format -t "kqBesideKafkaBench0001" \
    -c "$directory/server.properties" > "$directory/format" 2>&1 || refuse "cannot format Kafka's storage: $(tail -n 1 "$directory/format")" "see above"
}

kafka_node() { # kafka_node ID
  exec "$JAVA" "-Xms$HEAP" "-Xmx$HEAP" "${kafka_options[@]}" -Dlog4j2.configurationFile="$work/kafka-$1/log4j2.properties" \
    -Dkafka.logs.dir="$work/kafka-$1" -cp "${class_path[kafka]}" kafka.Kafka "$work/kafka-$1/server.properties"
}

kafka_topics() { # as bin/kafka-topics.sh does it
  "$JAVA" -Xmx256M "${kafka_options[@]}" -cp "${class_path[kafka]}" org.apache.kafka.tools.TopicCommand \
    --bootstrap-server "${boot[kafka]}" --list
}
