package salvage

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
	"juno/snapshot/relay"
)

// Cluster is the part of a client.Client that a restore needs.
type Cluster interface {
	// Members returns the proven membership.
	Members() *juno.EpochConfig
	// Newest returns a head that a quorum confirms.
	Newest(ctx context.Context) (juno.Head, error)
	// ExportAfter writes one node's export of the entries (after, upto] to w, without verifying
	// it. The export may go on to the next certificate.
	ExportAfter(ctx context.Context, w io.Writer, node juno.NodeID, after, upto juno.Index) error
}

// QuorumWithin is how long a cluster has to confirm its head.
const QuorumWithin = 30 * time.Second

// OpenCluster returns a cluster as a source. It fails unless a quorum confirms a head with at
// least one entry within QuorumWithin.
func OpenCluster(
	ctx context.Context, c Cluster, ledger juno.ClusterID, warn func(string),
) (*Source, error) {
	ctx, cancel := context.WithTimeout(ctx, QuorumWithin)
	defer cancel()
	head, err := c.Newest(ctx)
	if err == nil && head.Index == 0 {
		err = errors.New("the cluster has committed no entry yet")
	}
	return &Source{Kind: Running, Ledger: ledger, warn: warn, cluster: c, Head: head.Pos}, err
}

// download calls consume with a reader of the cluster's entries. If consume rejects them, it tries
// again without the node that sent the first data, until no node is left.
func (s *Source) download(ctx context.Context, consume func(relay.Reader) error) (err error) {
	var nodes []juno.NodeID
	members := s.cluster.Members()
	for _, m := range slices.Concat(members.Voters, members.Observers) {
		nodes = append(nodes, m.ID)
	}
	var refusals []string
	var refused error
	for acceptState := false; len(nodes) > 0; {
		d := &download{
			cluster: s.cluster, nodes: nodes, upto: s.Head.Index, acceptState: acceptState,
		}
		err = consume(func(to snapshot.Receiver) error { return d.read(ctx, to) })
		switch {
		// The warnings have waited for a success. Only now is it certain that the other nodes
		// were at fault, and not the copy that receives the entries.
		case err == nil:
			for _, text := range append(refusals, d.failures()...) {
				s.warn(text)
			}
			return nil
		case errors.Is(err, errOnlyState) && len(d.senders) == 0:
			// A snapshot is accepted only after no node has sent the first entries, so that one
			// node cannot hide a history that the others have.
			acceptState = true
		// If no node has sent any data, there is no node to leave out.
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
