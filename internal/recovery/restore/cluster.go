package restore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"juno"
	"juno/snapshot"
)

// Cluster is the part of a client.Client that a restore needs.
type Cluster interface {
	// Members returns the proven membership.
	Members() *juno.EpochConfig
	// Newest returns a head that a quorum confirms.
	Newest(ctx context.Context) (juno.Head, error)
	// ExportAfter writes the unverified entries of one node.
	ExportAfter(ctx context.Context, w io.Writer, node juno.NodeID, after, upto juno.Index) error
}

// quorumWithin is how long a cluster has to confirm its head.
const quorumWithin = 30 * time.Second

// fromCluster restores from one node after another, until what one sends is verified. The head is
// that of a quorum, so no node can withhold the newest entries either.
func (r *run) fromCluster(ctx context.Context) error {
	within, cancel := context.WithTimeout(ctx, quorumWithin)
	defer cancel()
	head, err := r.Cluster.Newest(within)
	if err != nil {
		return err
	}
	if head.Index == 0 {
		return errors.New("the cluster has committed no entry yet")
	}
	r.Import.AlsoKnown = append(slices.Clip(r.Import.AlsoKnown), head.Pos)
	var nodes []juno.NodeID
	members := r.Cluster.Members()
	for _, m := range slices.Concat(members.Voters, members.Observers) {
		nodes = append(nodes, m.ID)
	}
	var refusals []string
	var refused error
	for acceptState := false; len(nodes) > 0; {
		d := &download{cluster: r.Cluster, nodes: nodes, upto: head.Index, acceptState: acceptState}
		err = r.importFrom(ctx, func(to snapshot.Receiver) error { return d.read(ctx, to) })
		switch {
		case err == nil: // only now is it certain that the others were at fault, and not the copy
			for _, text := range append(refusals, d.failures()...) {
				r.Warn(text)
			}
			return nil
		case errors.Is(err, errOnlyState) && len(d.senders) == 0:
			acceptState = true // only now, so that no node can hide a history that others have
		case ctx.Err() != nil || len(d.senders) == 0:
			return cmp.Or(ctx.Err(), refused, err)
		default:
			refused = err
			refusals = append(refusals, fmt.Sprintf("the entries of %s were not used: %v",
				juno.NodeNames(d.senders), err))
			// Each attempt begins with another node, and one honest beginning is enough.
			nodes = slices.DeleteFunc(nodes, func(n juno.NodeID) bool { return n == d.senders[0] })
		}
	}
	return err
}
