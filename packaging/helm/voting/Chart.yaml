apiVersion: v2
name: voting
description: A distributed voting system with Redis Cluster, authorities and gateways
type: application
version: 0.1.3
appVersion: 0.1.3
kubeVersion: ">=1.25.0-0"
