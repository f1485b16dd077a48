// Package chaos breaks clusters of real processes, and looks at what is left. It holds tests only:
//
//	make chaos ROUNDS=20        # rounds with seeds 1 to 20, in turn with four and seven nodes
//	go test ./chaos -v -count=1 -run 'TestChaos$' -rounds 1 -seed 12 -nodes 7
//
// # Concepts
//
// A round is one new cluster of `juno server` processes. Every node is reached through a proxy that
// knows which process has connected, so that the line from any node to any other one can be cut or
// delayed by itself. Clients pay, singly, in batches and through a contract, and read balances. A
// nemesis meanwhile kills, freezes, cuts off and slows down, fills a disk, makes a clock leap and a
// disk hang, damages a log, puts an old backup back, runs a node twice, keeps one away while
// hundreds of megabytes are written, and may own a node that runs the program liar in the place of
// juno; all as the seed draws it. Strangers and a client flood the nodes, and operators change keys
// and addresses and halt the ledger. Then it heals everything.
//
// # What has to hold
//
// Of what is permanent, damage and lies, there is at most f. Everything else may hit any node, also
// several at a time: then the cluster may stop, and has to go on when it is healed. Afterwards all
// outcomes that were acknowledged are in every honest node, each at its index with its result; the
// balances are the payments that were accepted, each once; the history of each account has an order
// that explains what clients were told; honest nodes have one state; their directories verify; and
// there is evidence against the liar. A node that goes on from a copy of its directory is noticed.
//
// Every round ends with an outage that no write survives. juno status, /readyz and the metric
// juno_writable must report it, and must report health before it and after it.
//
// # Damage on all nodes
//
// TestRot flips, zeroes, misdirects and truncates blocks in the files of all correct nodes at once,
// running and stopped, and leaves one intact copy of each entry. The nodes must end whole.
//
// # Exactly once
//
// TestExactlyOnce (make exactly-once) tests what applications are told. Sixteen workers pay with
// one key over HTTP, the PostgreSQL protocol and the Go client, while two gateways and four nodes
// are killed. Each payment has an amount of its own, and the answers bound how often it may be in
// the ledger. docs/TESTING.md lists the workloads and the checks.
//
// # Large transactions
//
// TestLargeTransactions kills a follower, the leader and the gateway during SQL transactions of
// -rows payments, while others read and write. Nobody may see a part of a transaction, and each
// must be applied once.
//
// # Slow links
//
// TestTransferOverRealLinks and BenchmarkCatchUp put one node behind a link with a rate, a delay
// and losses, in network namespaces of their own. They need root, ip and tc.
//
// # What it does not do
//
// A seed draws the faults, not the scheduling of processes: a failure may not come again with its
// seed. That is what package cluster/sim is for. It runs on Linux only.
package chaos
