// Package conformance checks that all front ends give the same answers. It has only tests.
//
// Every case of one table runs through the shell, the HTTP API, the PostgreSQL port and the Go
// packages, on an embedded ledger and on a cluster of four nodes. The first three are processes of
// the juno program. Each front end reduces its answer to a line of text, and the table states one
// line for all of them. A front end may differ only where the table says so, with a reason.
// make test leaves out the cluster, and runs the shell in the process of the test.
//
// To run one case for one front end:
//
//	go test ./internal/test/conformance -run 'FrontEndsOfCluster/postgres/retry_by_reference'
package conformance
