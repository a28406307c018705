apiVersion: v2
name: ftl
description: Shows every transaction's way through a Hyperledger Fabric network
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: '>=1.25.0-0'
keywords: [hyperledger-fabric, tracing, observability]
