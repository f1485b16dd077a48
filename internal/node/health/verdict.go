package health

import (
	"cmp"
	"time"

	"juno"
	"juno/cluster/unfit"
)

// StateUnrecorded is the SQLSTATE no_data_found. A copy refuses with it a table that only a node
// records, such as evidence.
const StateUnrecorded = "P0002"

// Verdict says which requests the ports of a node or a gateway refuse. The zero Verdict refuses
// nothing.
type Verdict struct {
	// Reads is the error for every request that needs the state. It is nil if the node answers.
	Reads error
	// Writes is the error for every new write. It is nil if the node accepts writes, which may
	// then have to wait for a quorum.
	Writes error
	// Unfit is not nil if a client that waits here for new entries or for a commit should use
	// another node. It ends change feeds, and makes a PostgreSQL login report a read-only server.
	Unfit error
	// Copy says that the ledger is a copy, such as a standby, which serves reads and accepts no
	// writes. Writes is nil all the same, because a copy answers commands that only observe.
	Copy bool
	// Stale completes the sentence "the node …", or "the gateway …", if its local reads may lack
	// acknowledged writes. It is empty otherwise.
	Stale string
	// Generation changes when the comparison of state hashes (package statecheck) begins or ends a
	// quarantine, which is the time in which the other voters contradict the node. A quarantine by
	// the consensus engine does not change it. Results that were cached under another generation
	// may come from a state that the voters have rejected.
	Generation uint64
}

// Source is a ledger that knows its Verdict.
type Source interface {
	// Verdict is cheap enough for every request, and safe for concurrent use. Its texts have no
	// hashes and no paths, so every caller may see them.
	Verdict() Verdict
}

// Of returns the verdict of a ledger. A ledger that is no Source, such as the adapter of an
// application, refuses nothing in advance.
func Of(ledger any) Verdict {
	if source, ok := ledger.(Source); ok {
		return source.Verdict()
	}
	return Verdict{}
}

// Conditions are the facts that a node knows about itself, and that its report does not have.
type Conditions struct {
	// Behind says that the node lags behind the other nodes; it comes from cluster.Status.
	Behind bool
	// Stopped is true if the node has stopped because of a failure.
	Stopped bool
	// StateFailed is true if the state can neither be read nor be rebuilt, as on a full disk.
	StateFailed bool
	// Fenced is the error for writes if the archive proves that another history has replaced this
	// one, as after the promotion of a standby, or if a cluster's node differs from its archive or
	// lacks entries that the archive has. It is nil otherwise.
	Fenced error
	// Outage is the result of Outage.Duration.
	Outage time.Duration
	// Generation becomes Verdict.Generation.
	Generation uint64
}

// OfNode returns the verdict on a running node.
func OfNode(r *juno.NodeReport, c Conditions) Verdict {
	v := Verdict{Reads: readRefusal(r), Stale: staleness(r, c.Behind), Generation: c.Generation}
	if c.StateFailed {
		v.Reads = unfit.ErrStopped
	}
	switch {
	case r.Stalled == unfit.Removed:
		v.Writes = unfit.ErrRemoved
	case r.Stalled == unfit.KeyRefused:
		v.Writes = unfit.ErrKeyRefused
	case c.Fenced != nil:
		v.Writes = unfit.New(c.Fenced.Error(), c.Fenced)
	case r.Quarantine != "":
		v.Writes = unfit.ErrQuarantined
	case c.Stopped, c.StateFailed:
		v.Writes = unfit.ErrStopped
	case r.Stalled == unfit.ArchiveDown:
		v.Writes = unfit.ErrArchive
	case !votesAlone(r):
		// During a rebuild, another node completes the write sooner. The only voter has no such
		// node, so its writes wait for the end of the rebuild.
		v.Writes = v.Reads
	}
	v.Unfit = cmp.Or(v.Writes, v.Reads)
	// No other node can have an entry that the only voter lacks, so its clients stay.
	if v.Unfit == nil && c.Outage > unfit.GracePeriod && !votesAlone(r) {
		v.Unfit = unfit.ErrNotReady
	}
	return v
}

// OfGateway returns the verdict on a gateway, given the result of its Outage.Duration. It refuses
// no request in advance, because it asks the nodes for each one.
func OfGateway(outage time.Duration) Verdict {
	if outage > unfit.GracePeriod {
		return Verdict{Unfit: unfit.ErrNotReady}
	}
	return Verdict{}
}

// GatewayWarning returns the warning for a local read at the gateway of a cluster, or "".
func GatewayWarning(v Verdict) string {
	if v.Stale == "" {
		return ""
	}
	return "the answer may be stale: the gateway " + v.Stale
}

// Votes reports whether a node that the membership lists as a voter signs votes. On Juno's own
// engine, a node whose state is wrong or damaged normally goes on voting, because votes need only
// the log (docs/internals/SPECIFICATION.md, H4).
func Votes(r *juno.NodeReport) bool {
	// CometBFT stores the hash of the state with its blocks, so a wrong state stops the node.
	stopped := r.Role == roleQuarantined || r.Quarantine != "" && onOtherEngine(r)
	return r.Role != "observer" && !stopped && !r.Observing && !r.Forgotten && !r.Recalling
}

// Answers reports whether a node has a state from which it can sign the results of new commands.
func Answers(r *juno.NodeReport) bool { return r.Quarantine == "" && r.Stalled != unfit.Rebuilding }

// roleQuarantined is the role of a node that has left the consensus, because other voters
// contradict its log or its state at a checkpoint (docs/internals/SPECIFICATION.md, H2).
const roleQuarantined = "quarantined"

// readRefusal returns the error for reads at a node whose state must not be used, or nil.
func readRefusal(r *juno.NodeReport) error {
	switch {
	case r.Role == roleQuarantined:
		// Nothing is repaired at such a node. Its operator reads it, with the warning of staleness,
		// to find out which side is wrong.
		return nil
	case r.Quarantine != "":
		return unfit.ErrQuarantined
	case r.Stalled == unfit.Rebuilding:
		return unfit.ErrRebuilding
	}
	return nil
}

// staleness returns Verdict.Stale.
func staleness(r *juno.NodeReport, behind bool) string {
	switch {
	case r.Stalled == unfit.Removed:
		return "was removed from the cluster"
	case r.Stalled == unfit.ArchiveDown:
		return unfit.MayBeReplaced
	case votesAlone(r):
		// The only voter has acknowledged every write itself.
		return ""
	case r.Quarantine != "":
		return "is quarantined"
	case !r.Reachable:
		return "hears no quorum of voters"
	case behind || r.Fetching != 0:
		return "is behind the other nodes"
	case r.Stalled != "":
		return "does not complete writes"
	}
	return ""
}

// votesAlone reports whether a node is the only voter of its ledger.
func votesAlone(r *juno.NodeReport) bool { return r.Voter && r.Voters == 1 }
