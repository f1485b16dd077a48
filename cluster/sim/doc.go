// Package sim runs whole clusters in virtual time and tries to break them.
//
// # What it is
//
// A World is a cluster of real cores (package consensus) with the real wire format, the real log
// (package wal) on an unreliable disk, the real state machine (package db/state), clients,
// administrators, and an adversary, on one goroutine and without a clock. All randomness comes from
// one seed, so a run is a function of its Plan, and PlanOf makes a plan from a seed: size of the
// cluster, limits of the core, delays of the network, faults and the adversary's moves are all
// drawn.
//
// A run has two parts. First there are faults: messages are lost, late, duplicated and reordered;
// nodes freeze, or crash and lose what they did not sync; clocks leap by up to an hour; the network
// falls apart; the membership changes; administrators halt and resume the ledger; and an
// adversarial scheduler strikes at the worst moments, when a node has just formed a certificate,
// voted, signed a new-term message or committed. Then all faults end, except for the adversary, and
// the cluster must make progress.
//
// In about a fifth of the runs the logs of all correct nodes are damaged too, running or stopped:
// bits flip, sectors are zeroed or misdirected, files are truncated. One intact copy of each entry
// is left, the nodes scrub, the adversary lies in repairs, and in the end every log must verify.
//
// In every seventh run the quorum is lost before that (Disaster). The ledger is recovered from
// survivors and backups by package recovery, and the run goes on in a second World, the successor,
// with the same clients. The old nodes return, and run until the permanent halt has reached them.
//
// # The adversary
//
// Up to f nodes belong to one adversary. It sees every message that a correct node sends, at once,
// and signs with the keys of its own nodes only. Its nodes have styles (silent, obedient, twins
// that share one key, a core with a broken rule, selective, tardy, miser, trickling). The adversary
// also makes moves: it leads terms with several elections at a time, votes for every fork,
// sends stale or under-claimed certificates, makes up commits, states, evidence and leave messages,
// answers sync requests with the wrong chain, goes on after the end of an epoch, replays, and
// sends noise. Cores with a broken rule exist only in the build of internal/test/mutate; otherwise
// these nodes run correct cores. The adversary of a successor also has everything that the
// predecessor certified, and the keys of all its nodes.
//
// # Invariants
//
// An oracle checks the invariants I1 to I21 of docs/SPECIFICATION.md §4.1 on what correct nodes
// sign, commit and execute, after each of their steps, and also:
//
//	alarm no correct node finds anything that only an operator could mend
//	H4    false state hashes quarantine no correct node
//	live  after healing every correct node commits more, and every command of before is answered
//	panic no correct core panics
//
// # What it does not do
//
// It models no real network stack and no goroutines: packages zmq and cluster are tested by
// themselves. A clean campaign is evidence and not proof; the proof is in docs/SPECIFICATION.md
// §2.2.
package sim
