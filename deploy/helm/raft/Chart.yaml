apiVersion: v2
name: raft
description: A Raft cluster of the example key-value service, or of any image that reads the same configuration file.
type: application
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.30.0-0"
