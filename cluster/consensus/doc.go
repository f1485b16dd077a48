// Package consensus is Juno's consensus protocol: Raft, hardened against Byzantine nodes
// ("Juno-2P"). It is a deterministic state machine without a clock, goroutines, randomness or I/O
// of its own. The program around it, called the host, supplies those. The hosts are package cluster
// and the simulator, package sim.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// Read docs/PROTOCOL.md first, and then core.go. The names of rules in the comments, such as N5, E3
// and Y3, are defined in docs/SPECIFICATION.md.
//
// # How a host uses the core
//
// The host gives a Core messages whose signatures it has verified (Step) and clock ticks (Tick). It
// also reports that entries wait to be proposed (Propose), and that a write is on disk (Persisted).
// The core answers with Readies. A Ready lists the entries and records to write, the messages to
// send before and after the sync, and the newly committed entries.
//
// # Terms
//
//   - An epoch is the period during which one membership is in force. Of its n voters, f = (n-1)/3,
//     rounded down, may be Byzantine. A quorum is q = (n+f+1)/2 voters, rounded up.
//   - A term is an epoch and a round. Each term has one leader, and the leadership rotates.
//   - A position (juno.Pos) is a log index with the chain hash at that index, and so identifies a
//     whole history. A chain is such a history, and it holds every position on it. The tip is the
//     position of the last entry of a log.
//   - Nodes vote twice on every position. A node accepts a position when it has stored the leader's
//     entries up to there. It prepares the position when it has seen a quorum accept it. The
//     position is committed when a quorum has prepared it. Some names and messages say final for
//     committed.
//   - A certificate is the signed votes of a quorum, which anyone can verify. A prepare certificate
//     shows that a quorum accepted a position. A commit certificate, also called a proof, shows
//     that a quorum prepared it. Certificates are ranked by term, then by index.
//   - HighQC is the highest-ranked prepare certificate that a node knows.
//   - The base of a term is the position after which its leader appends. The term's election
//     certificate proves it.
//   - A promise is state that must be on disk before a message is sent, so that the node cannot
//     contradict the message after a crash.
//   - A node is muted for the rest of a term once it has given up the chain that it accepted in
//     that term. It then accepts and prepares nothing (F10).
//   - A client batch is a batch head and the commands that its signature covers. A group is one
//     client batch or one other entry, and is never split. A leader's batch is the groups that it
//     proposes in one append.
//   - A fragment is a run of fetched entries that no certificate has proven yet.
//   - The gate is closed while every message must wait for a write to reach the disk, as after
//     the node has begun to lead or has entered an epoch.
//   - A recall is the question of a starting voter to its peers what it has signed before (H3).
//   - A quarantined node takes no part any more, because others contradict its log or state (H2).
//   - An epoch is inherited if it belongs to the predecessor, the ledger that this one continues
//     after a disaster recovery (D1).
//   - A voter is a member that votes. An observer receives the log, and does not vote.
//   - A term-start is the first entry of a term. A config entry changes the membership, and is the
//     last entry of its epoch.
//   - The pool holds the entries that wait to be proposed. The window limits how far a leader's log
//     may run ahead of the commit index.
//   - A record is state that is stored in the log beside the entries, such as a certificate or the
//     HardState.
//   - A statement is one signature in a message, with the signer that it must come from.
//   - A ring holds the newest votes that a node has received of one voter in one term.
//   - A certificate is detached if it carries the entry headers that are needed to check it without
//     a log.
//   - A checkpoint is a log index at which the voters sign the hash of their state. A node whose
//     peers no longer have the entries that it lacks fetches that state, a snapshot, instead.
//   - A sync request asks a peer for missing entries, and has nothing to do with syncing a disk.
//     The source is the one peer that a node asks while it is far behind.
//   - The mode of a ledger says whether it is halted. A halted ledger accepts no commands. The
//     administrators number their mode changes, and the code calls that number a nonce.
//   - A damaged tail is the end of a log from an unreadable, uncommitted entry on (X4).
//   - A tick is 10 ms. Te is the election timeout, Limits.ElectionTicks.
//   - Four timers make a node ask for the next term. P1 fires if the leader is silent, P2 if
//     accepted entries are not committed, P3 if a request waits too long, and P4 if no leader is
//     elected. A grace period pauses P1 to P3 while the leader sends a slow batch (N13).
//
// In the descriptions of encodings, a number in parentheses is the size of a field in bytes.
//
// # The same terms in other protocols
//
//	Juno                 PBFT                    HotStuff              Raft
//	term                 view                    view                  term
//	leader of a term     primary                 leader                leader
//	Append               PRE-PREPARE             proposal              AppendEntries
//	vote: accepted       PREPARE                 vote (prepare)        AppendEntries response
//	vote: prepared       COMMIT                  vote (commit)         -
//	prepare certificate  prepared certificate    prepareQC             -
//	commit certificate   committed certificate   commitQC              leader's commit index
//	HighQC               prepared certificate    prepareQC, highQC     last index and term
//	TermChange           timeout                 timeout (pacemaker)   election timeout
//	NewTerm              VIEW-CHANGE             NEW-VIEW              RequestVote response
//	ElectionCertificate  NEW-VIEW                new-view quorum       majority of votes
//	base of a term       NEW-VIEW's last entry   highQC of the leader  leader's last entry
//	checkpoint           stable checkpoint       -                     snapshot
//	sync request         state transfer          catch-up              AppendEntries retry
//	epoch                configuration           -                     configuration
//
// PBFT and HotStuff decide each position separately. A vote in Juno, like an acknowledgement in
// Raft, covers the whole chain up to its position. A TermChange is a separate message, as in
// DiemBFT: f+1 of them make a node ask for the term too, and a quorum of them ends the current
// term.
//
// # Guarantees
//
// With at most f Byzantine voters, no two correct nodes ever commit different entries at the same
// index. For that, the host must keep the order that Ready documents, and send no message before
// its promises are synced.
//
// # Files
//
//   - core.go declares the state and dispatches messages. config.go and ready.go are the interface
//     to the host. record.go defines the durable state, and restore.go reads it at a start.
//   - propose.go is the leader's part of normal operation, and append.go and accept.go are the
//     follower's. clock.go checks the times of entries. vote.go sends and stores votes, and
//     commit.go counts them.
//   - termchange.go ends a term, and election.go begins the next one.
//   - fetch.go, source.go and adopt.go fetch missing entries, and sync.go serves them.
//     state_transfer.go asks for a snapshot if the peers have dropped the entries.
//   - checkpoint.go certifies states, epoch.go changes the membership, halt.go halts the ledger or
//     quarantines the node, and evidence.go proves misbehaviour. recall.go detects a log that was
//     restored from an old copy.
//   - inherit.go fetches the history of a recovered ledger, and supersede.go stops its predecessor.
//   - repair.go and repair_serve.go repair a damaged log, and tail.go handles damage above the
//     commit index.
//
// # What it does not do
//
// The core verifies no signatures, opens no files and knows nothing of accounts. A Validator
// validates payloads, a Log reads back what was written, and the host does the rest.
package consensus
