x-broker: &broker
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 1
  KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: &risky "true"
services:
  kafka1:
    image: apache/kafka:3.9.0
    environment: {<<: *broker, KAFKA_NODE_ID: 1}
  kafka2:
    image: apache/kafka:3.9.0
    environment: {<<: *broker, KAFKA_NODE_ID: 2}
  kafka3:
    image: apache/kafka:3.9.0
    environment: {<<: *broker, KAFKA_NODE_ID: 3}
