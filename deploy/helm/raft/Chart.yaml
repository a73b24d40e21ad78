apiVersion: v2
name: raft
description: A Raft cluster that serves a replicated key-value map, or runs any image that reads the same configuration file.
type: application
version: 0.15.0
appVersion: 0.15.0
kubeVersion: ">=1.30.0-0"
