apiVersion: v2
name: kq
description: A replicated, partitioned log that serves the Kafka protocol and gRPC
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.27.0-0"
keywords: [kafka, log, streaming]
