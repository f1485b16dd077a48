apiVersion: v2
name: juno
description: A ledger database on a cluster that tolerates nodes that lie
type: application
# Written by: go test ./internal/cli/release -rewrite
version: "0.11.0"
appVersion: "0.11.0"
