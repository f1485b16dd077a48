package consensus

import (
	"fmt"

	"juno"
)

// Config is the host's configuration of a core. Durations are in ticks, which the host makes every
// 10 ms, except for Limits.ClockAheadMax and Limits.SearchTimeouts. Tests may use smaller numbers
// for all limits.
type Config struct {
	ID      juno.NodeID
	Cluster juno.ClusterID
	Limits  Limits
	// Observe makes the node follow and never vote, whatever the membership says. A voter whose
	// disk was lost does not know what it has promised: it must run as an observer until a new
	// membership gives it another key (docs/internals/SPECIFICATION.md §3.4).
	Observe bool
	// Recall makes a voter ask its peers what it has signed before it votes or leads (H3). A host
	// must set it unless it knows that the log is the newest copy. A newly started process cannot
	// know that.
	Recall bool
	// Known, if not nil, is a membership that is proven to have come into force, although the log
	// may not reach it yet. While the node's log ends in an earlier epoch which is inherited, or of
	// which the node is no member, it also fetches from the members of this one.
	Known *juno.EpochConfig
	// HaltOrder, if not nil, is the newest signed halt that the host has kept and verified. The
	// core takes it if that halt is still in force (H1).
	HaltOrder *juno.ModeChange
	// RepairOnly is for a node that cannot start because its log is damaged (X3). The core writes
	// and promises nothing: it repairs the log, and answers sync requests. It needs no Validator
	// and no Pool.
	RepairOnly bool
}

// Limits are the constants of the protocol. The zero value is invalid; start from DefaultLimits.
type Limits struct {
	// InFlightMax is how many batches may be proposed and not yet committed (N1). More batches hide
	// the round trips, and fewer make the batches bigger under load.
	InFlightMax int
	// WindowEntriesMax and WindowBytesMax are the window W of rule N1: how far a leader's log may
	// run ahead of the commit index before it stops proposing. They bound the memory of every node.
	WindowEntriesMax int
	WindowBytesMax   int
	// BatchEntriesMax and BatchBytesMax bound one append. A client batch that exceeds them is still
	// sent as one append; see cost.BatchBytesMax.
	BatchEntriesMax int
	BatchBytesMax   int
	// BatchTarget is how many waiting entries make a leader propose while a batch is in flight.
	BatchTarget int
	// DelayTicks is how long a leader waits after a commit for the next commands of the clients
	// that it has just answered. 0 disables the delay. On a busy machine, less than two ticks is
	// too short.
	DelayTicks uint64
	// CacheEntriesMax is how many committed entries stay in memory for followers that are slightly
	// behind. Older entries are read through Log.
	CacheEntriesMax int

	HeartbeatTicks uint64 // interval of heartbeats, which may send empty appends and votes
	ElectionTicks  uint64 // Te: timeout of a silent leader, doubled by every failed term
	BackoffMax     int    // how often Te doubles
	ForwardTicks   uint64 // age at which a waiting request is forwarded again (P3)
	ComplainTicks  uint64 // age at which a waiting request causes a term change (P3)
	SyncTicks      uint64 // F15: minimum time between two sync requests to the same peer

	RingVotes int // F11: votes kept per voter and term
	RingTerms int // F11: terms for which a voter's votes are kept
	BufferMax int // appends that may wait for their predecessors or their time
	// SyncBytesMax is the approximate limit of the bytes of entries in one SyncReply. The serving
	// node reads them inside Step, so a large reply delays its votes.
	SyncBytesMax int
	// ClockAheadMax is how far the time of an entry may be ahead of the node's clock. An entry with
	// a later time normally waits (N12); tooEarly and overrule have the exceptions.
	ClockAheadMax juno.Millis

	// RotateEvery makes a leader resign after that many committed entries (E7); 0 means never.
	RotateEvery uint64
	// Revolution allows administrators to depose a leader (E6).
	Revolution bool
	// SearchTimeouts is how long, in units of Te, a node that was offered a snapshot keeps asking
	// other peers for the entries instead, while none arrives (Y6). With 0 it accepts the first
	// offer.
	SearchTimeouts uint64
}

// DefaultLimits returns the numbers of docs/internals/SPECIFICATION.md §3, for ticks of 10 ms.
func DefaultLimits() Limits {
	return Limits{
		InFlightMax:      4,
		WindowEntriesMax: 65_536,
		WindowBytesMax:   64 << 20,
		BatchEntriesMax:  4096,
		BatchBytesMax:    1 << 20,
		BatchTarget:      1024,
		DelayTicks:       2,
		CacheEntriesMax:  16_384,
		HeartbeatTicks:   5,
		ElectionTicks:    100,
		BackoffMax:       6,
		ForwardTicks:     50,
		ComplainTicks:    500,
		SyncTicks:        3,
		RingVotes:        64,
		RingTerms:        4,
		BufferMax:        32,
		SyncBytesMax:     1 << 20,
		ClockAheadMax:    10_000,
		SearchTimeouts:   8,
	}
}

// Check returns an error for the first limit that is out of range.
func (l *Limits) Check() error {
	counts := []struct {
		name string
		n    int
	}{
		{"InFlightMax", l.InFlightMax},
		{"WindowEntriesMax", l.WindowEntriesMax},
		{"WindowBytesMax", l.WindowBytesMax},
		{"BatchEntriesMax", l.BatchEntriesMax},
		{"BatchBytesMax", l.BatchBytesMax},
		{"BatchTarget", l.BatchTarget},
		{"RingVotes", l.RingVotes},
		{"RingTerms", l.RingTerms},
		{"BufferMax", l.BufferMax},
		{"SyncBytesMax", l.SyncBytesMax},
		{"HeartbeatTicks", int(l.HeartbeatTicks)},
		{"ElectionTicks", int(l.ElectionTicks)},
		{"ForwardTicks", int(l.ForwardTicks)},
		{"ComplainTicks", int(l.ComplainTicks)},
		{"SyncTicks", int(l.SyncTicks)},
	}
	for _, c := range counts {
		if c.n < 1 {
			return fmt.Errorf("limits: %s is %d, want at least 1", c.name, c.n)
		}
	}
	if l.CacheEntriesMax < 0 || l.BackoffMax < 0 || l.BackoffMax > 30 || l.ClockAheadMax < 0 {
		return fmt.Errorf("limits: CacheEntriesMax %d, BackoffMax %d or ClockAheadMax %d is "+
			"negative or too large", l.CacheEntriesMax, l.BackoffMax, l.ClockAheadMax)
	}
	return nil
}

// Validator decides whether an entry may follow the log before it (C1). Its state depends only on
// the entries that it has been given, and not on execution. All correct nodes therefore reach the
// same decision about an entry, however far each of them has executed.
//
// The core calls it in log order, from one goroutine. It must be deterministic.
type Validator interface {
	// Append validates e, which directly follows the entries appended before, and adds it to the
	// Validator's state. After an error the state is unchanged. Append validates the payload:
	// signatures, request ids, expiry, authorisation, mode, and that a batch head is followed by
	// exactly its commands. The core validates the chain, the term, the time and the order of entry
	// types.
	Append(e *juno.Entry) error
	// TruncateTo undoes every entry above index, which is never below the commit index.
	TruncateTo(index juno.Index)
	// Halted reports whether the ledger is halted after the last entry, and the nonce of the newest
	// juno.ModeChange that halted, resumed or upgraded it.
	Halted() (halted bool, nonce uint64)
}

// Pool holds the entries that wait for a place in the log. The core removes entries while it leads.
// Calls come from the core's goroutine only.
type Pool interface {
	// Next removes and returns the oldest waiting entries, up to entriesMax entries and bytesMax
	// bytes of payload. Only their Type and Payload are set. A batch head is returned with all its
	// commands or not at all. If the first batch exceeds the limits, it is returned alone, because
	// it could otherwise never be proposed.
	Next(entriesMax, bytesMax int) []juno.Entry
	// Len returns how many entries wait.
	Len() int
	// Requeue puts entries back at the front of the pool, in their order. Either they were
	// truncated from the log before they were committed, or the core took them and cannot propose
	// them yet.
	Requeue(entries []juno.Entry)
	// Reject reports entries from Next that the core cannot propose: one entry, or a batch head
	// with its commands. The core does not keep them.
	Reject(entries []juno.Entry, reason error)
	// OldestTicks returns the age of the oldest admitted request that is neither committed nor
	// refused, whether or not it was taken or forwarded; false if there is none.
	OldestTicks() (ticks uint64, ok bool)
}

// Log reads entries that earlier Readies made durable and that the core no longer keeps in memory.
// The core asks only for entries that Persisted has covered. The answers must be exactly the
// entries that were appended, because the core's determinism depends on them. Damaged entries are
// left out (X1).
type Log interface {
	// First returns the lowest index that can be read; 1 unless the log begins at a snapshot.
	First() juno.Index
	// HashAt returns the chain hash at index, for any index from First()-1 on.
	HashAt(index juno.Index) (juno.Hash, bool)
	// Entries returns the entries [lo, hi). It stops early when their payloads exceed bytesMax, but
	// returns at least one. It also stops before a damaged entry, and may then return none.
	Entries(lo, hi juno.Index, bytesMax int) []juno.Entry
	// Certificate returns the stored commit certificate with the lowest position at or above index,
	// or false. The certificates come from the records of kind juno.RecordProof. A host may leave
	// out a certificate if a newer one follows it.
	Certificate(index juno.Index) (*juno.QuorumCertificate, bool)
}

// Rand is the source of randomness of a node: for jitter, and for the choice of a peer to ask. It
// need not be secret.
type Rand interface {
	// Uint64 returns the next number.
	Uint64() uint64
}
