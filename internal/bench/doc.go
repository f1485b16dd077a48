// Package bench implements juno bench, which measures the speed and the size of ledgers on this
// machine. Read bench.go first, then gauge.go.
//
// A measure is one reported figure, such as transfers per second, and a sample is the outcome of
// one run of it. A gauge takes the samples of a measure; gauges that are compared with each other
// alternate. In a closed loop, each client begins its next operation when its previous one is
// acknowledged.
//
// The workload of random transfers is exactly the one of the benchmark module (bench/measure), with
// the same random draws, so that the results can be compared with other systems, the peers.
// Embedded ledgers run in this process, except the one that juno gateway serves. Clusters are
// processes of juno server, started from the same program, and get their load from this process
// over the network.
//
// The benchmark is not a test: its results depend on the machine, and nothing here passes or fails
// because of them.
package bench
