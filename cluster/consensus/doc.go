// Package consensus is Juno's consensus protocol: Raft, hardened against Byzantine nodes
// ("Juno-2P"). It is a deterministic state machine without a clock, goroutines, randomness or I/O
// of its own. The program around it, called the host, supplies those. The hosts are package cluster
// and the simulator, package sim.
//
// This package is not for applications (docs/CLIENTS.md#go-packages).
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
// # Terms of the protocol
//
//   - An epoch is the period during which one membership is in force. Of its n voters, f = (n-1)/3,
//     rounded down, may be Byzantine. A quorum is q = (n+f+1)/2 voters, rounded up. Any f+1 voters
//     include a correct one.
//   - A voter is a member that votes. An observer receives the log, and does not vote. A node's
//     peers are the other members. The administrators are keys that the membership names, and that
//     sign changes of the membership and of the mode.
//   - The genesis is the description from which a ledger starts. It has the membership of epoch 0.
//   - A term is an epoch and a round. Each term has one leader, and the leadership rotates. The
//     leader of round 0 needs no election. In a later round it is a candidate until it has an
//     election certificate, which is a quorum of new-term messages that each name their sender's
//     HighQC.
//   - A position (juno.Pos) is a log index with the chain hash at that index, and so identifies a
//     whole history. A chain is such a history, and it holds every position on it. The tip is the
//     position of the last entry of a log.
//   - An append is the leader's message with new entries. If it has none, it is a heartbeat or a
//     seal (see below). Its header (AppendHeader) is the part that the leader signs. An entry
//     header is something else: an entry with the hash of its payload in place of the payload.
//   - Nodes vote twice on every position. A node accepts a position when it has stored the leader's
//     entries up to there. It prepares the position when it has seen a quorum accept it in the
//     current term. The position is committed when a quorum has prepared it in one term. Some names
//     and messages say final for committed. One Vote carries its sender's accepted, prepared and
//     committed positions.
//   - A certificate is the signed votes of a quorum, which anyone can verify. A prepare certificate
//     shows that a quorum accepted a position. A commit certificate, also called a proof, shows
//     that a quorum prepared it. Certificates are ranked by term, then by index.
//   - A certificate is detached if it carries the entry headers that are needed to check it without
//     a log. Its Head is then the header of the entry at its position.
//   - HighQC is the highest-ranked prepare certificate that a node knows. A commit certificate can
//     stand in for it. If a truncation removes its position, the certificate of the new chain
//     replaces it (F4).
//   - The base of a term is the position after which its leader appends. The term's election
//     certificate proves it. The base of an epoch, and of its round 0, is the last position of the
//     previous epoch, or index 0 in epoch 0.
//   - A promise is state that must be on disk before a message is sent, so that the node cannot
//     contradict the message after a crash.
//   - A node is muted for the rest of a term once it has given up the chain that it accepted in
//     that term. It then accepts and prepares nothing (F10).
//   - Evidence is signed messages which prove that their signer has broken the protocol.
//   - A tick is 10 ms. Te is the election timeout, Limits.ElectionTicks.
//   - Four timers make a node ask for the next term. P1 fires if the leader is silent, P2 if
//     accepted entries are not committed, P3 if a client's request waits too long, and P4 if no
//     leader is elected. A grace period pauses P1 to P3 while the leader sends a slow batch, which
//     it announces in a notice (N13).
//
// # Entries and batches
//
//   - A term-start is the first entry of a term. A config entry changes the membership, and is the
//     last entry of its epoch. A term whose base is such an entry can append nothing. Its leader
//     sends a seal instead: an empty append that asks for votes for the base (N6).
//   - The mode of a ledger says whether it is halted. A halted ledger accepts no commands. A mode
//     entry halts or resumes it. A halt can also arrive outside the log, as a signed order. The
//     administrators number their mode changes, and the code calls that number a nonce.
//   - A noop is an entry that only advances the ledger's time, so that deadlines take effect.
//   - A client batch is a batch head and the commands that its signature covers. It is atomic if
//     its commands must all succeed or all fail, and may then be much longer. A group is one client
//     batch or one other entry, and is never split between appends.
//   - A leader's batch is the groups that it proposes in one append. The batch is in flight until
//     it is committed. Its transit time is how long the slowest supported link needs for it.
//   - The pool holds the entries that wait to be proposed. The window limits how far a leader's log
//     may run ahead of the commit index.
//   - A record is state that is stored in the log beside the entries, such as a certificate or the
//     HardState. An epoch record holds the config entry and the certificate that ended an epoch.
//
// # Catching up
//
//   - A sync request asks a peer for missing entries, and has nothing to do with syncing a disk. It
//     has a nonce, usually a random number, which the sync reply repeats. A hint is a sync reply
//     that nobody requested, and has the nonce 0.
//   - The source is the one peer that a node asks while it is far behind.
//   - A fragment is a run of entries that were fetched from one peer, and that no certificate has
//     proven yet. It is kept in memory, outside the log.
//   - A checkpoint is a log index at which the voters sign the hash of their state, the state root.
//     It is certified once a quorum has signed the same hash. A peer that no longer has the
//     requested entries offers that state, a snapshot, instead. If no other peer supplies the
//     entries (Y6), the host fetches and installs the snapshot, and the log then begins anew after
//     it.
//
// # Failures
//
//   - A recall is the question of a starting voter to its peers what it has signed before (H3).
//   - A quarantined node takes no part any more, because others contradict its log or state (H2).
//   - An alarm is a message for the operator.
//   - A gap is a range of entries, or of records of one kind, that damage has made unreadable in
//     the log on disk. A repair fetches them from the peers (X2), except for checkpoints and
//     evidence.
//   - A damaged tail is the end of a log from an unreadable, uncommitted entry on (X4). A lost tail
//     is worse: the end of the log is gone, and the node does not know what it has promised (X5).
//   - A disaster recovery continues a ledger that has lost its quorum, the predecessor, as a new
//     ledger, the successor (D1). The predecessor is superseded once it is halted permanently. Its
//     epochs are inherited by the successor, and Core.epoch.end is not nil in such an epoch. A
//     seeded log is a copy of that inherited history, which an operator has given to a new node.
//
// # Conventions of the code
//
//   - The message types share a few methods. body returns the bytes that the sender signs, and
//     appendTo appends the whole encoding. signBy signs the message, if its type has a signature of
//     its own. statements lists the signatures in it. A statement is one signature, with the signer
//     that it must come from.
//   - In the descriptions of encodings, a number in parentheses is the size of a field in bytes.
//   - A method such as stepVote handles one kind of received message. Its error only says why the
//     message was dropped or postponed.
//   - Core.hard is the durable HardState, and Core.hard.Term is the current term. Core.out collects
//     the next Ready. A flag such as Core.out.dirtyHard asks that Ready to write the changed state,
//     and Core.out.dirtyVote asks it to send a new vote.
//   - Core.send sends a message without waiting for the disk, unless the gate is closed.
//     Core.sendAfter waits until the state so far is on disk. Its last argument says whether the
//     node itself receives the message too, which is how it counts its own votes.
//   - The gate is closed while every message must wait for a write to reach the disk, as after the
//     node has begun to lead or has entered an epoch.
//   - Core.votes has a ring for each voter and recent term: a ring buffer with the newest votes
//     that the node has received. The top of a vote is the highest index that it names.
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
// With at most f Byzantine voters in each epoch, no two correct nodes ever commit different entries
// at the same index. For that, the host must keep the order that Ready documents, and send no
// message before its promises are synced.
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
