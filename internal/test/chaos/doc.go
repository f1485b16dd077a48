// Package chaos injects faults into clusters of real processes, and checks the outcome. It has only
// tests:
//
//	make chaos ROUNDS=20        # rounds with seeds 1 to 20, in turn with four and seven nodes
//	go test ./internal/test/chaos -v -count=1 -run 'TestChaos$' -rounds 1 -seed 12 -nodes 7
//
// # Concepts
//
// A round is one new cluster of `juno server` processes. Every node is reached through a proxy that
// knows which process has connected, so that the link from any node to any other one can be cut or
// delayed separately. Clients pay, singly, in batches and through a contract, and read balances.
//
// Meanwhile a nemesis injects the faults that the seed selects. It kills, freezes, cuts off and
// slows down nodes. It fills a disk, makes a clock jump and a disk hang, damages a log, puts an old
// backup back, runs a node twice, and keeps a node away while hundreds of megabytes are written.
// One node may be Byzantine: it runs the program in the folder "liar" instead of juno.
// Unauthenticated peers and a client flood the nodes, and operators change keys and addresses and
// halt the ledger. Then the nemesis ends all faults.
//
// # What has to hold
//
// Permanent faults, which are damage and Byzantine behaviour, hit at most f nodes. The other faults
// may hit any node, or several at a time. The cluster may then stop, but must go on when they have
// ended. Afterwards:
//
//   - Every correct node has all acknowledged outcomes, each at its index with its result.
//   - The balances are the sums of the accepted payments, each counted once.
//   - The history of each account has an order that explains the responses to the clients.
//   - The correct nodes have the same state, and their directories verify.
//   - There is evidence against the Byzantine node.
//   - A node that went on from a copy of its directory has been noticed.
//
// Every round ends with an outage in which no write can succeed. juno status, /readyz and the
// metric juno_writable must report it, and must report health before it and after it.
//
// # Damage on all nodes
//
// TestRot flips, zeroes, misdirects and truncates blocks in the files of all correct nodes at once,
// running and stopped, and leaves one intact copy of each entry. The nodes must end up repaired.
//
// # Exactly once
//
// TestExactlyOnce (make exactly-once) tests the responses that applications get. Sixteen workers
// pay with one key over HTTP, the PostgreSQL protocol and the Go client, while two gateways and
// four nodes are killed. Each payment has its own amount, and the responses limit how often it may
// be in the ledger. docs/internals/TESTING.md lists the workloads and the checks.
//
// # Large transactions
//
// TestLargeTransactions kills a follower, the leader and the gateway during SQL transactions of
// -rows payments, while others read and write. Nobody may see a part of a transaction, and each
// must be applied once.
//
// # Slow links
//
// TestTransferOverRealLinks and BenchmarkCatchUp put one node behind a link with a limited rate, a
// delay and packet loss, in their own network namespaces. They need root, ip and tc.
//
// # What it does not do
//
// A seed determines the faults, but not the scheduling of processes, so a failure may not recur
// with its seed. Package cluster/sim has reproducible runs. These tests run on Linux only.
package chaos
