package testcluster

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"juno"
	"juno/cluster"
)

// Progress is how far a node is. For example, it has committed entry 9, executed entry 8, and
// written the certificate of entry 5.
type Progress struct {
	Node                 juno.NodeID
	Committed, Certified juno.Index
	Executed             juno.Pos
	State                juno.Hash // after Executed
}

// String returns a line for the message of a failed Settle.
func (p Progress) String() string {
	return fmt.Sprintf("\n%s: committed %d, certified %d, executed %s, state %.8s", p.Node,
		p.Committed, p.Certified, p.Executed, p.State)
}

// Ledger is *node.Ledger, whose own tests import this package.
type Ledger interface {
	// Status has the committed and the executed entry.
	Status() cluster.Status
	// StateHash returns the hash of the state, and its position.
	StateHash(context.Context) (juno.Pos, juno.Hash, error)
	// Certified writes a deferred certificate, and returns the newest entry that has one.
	Certified(context.Context) (juno.Index, error)
}

// ProgressOf makes a ledger write its deferred certificate, and returns its progress.
func ProgressOf[L Ledger](ctx context.Context, l L) (p Progress, err error) {
	s := l.Status()
	p.Node, p.Committed = s.ID, s.Committed.Index
	if s.Fetching > 0 || s.Applied.Index < p.Committed {
		return p, nil // its state may be replaced at any moment
	}
	if p.Executed, p.State, err = l.StateHash(ctx); err != nil {
		return p, err
	}
	p.Certified, err = l.Certified(ctx)
	return p, err
}

// Settle waits until all nodes have executed the newest entry that any has committed, and have
// written its certificate. It returns that entry, and fails if their logs or states differ there.
// In virtual time, background work is finished too, such as column blocks and snapshots.
func Settle[N any](
	ctx context.Context, nodes []N, progress func(context.Context, N) (Progress, error),
) (head juno.Index, failed error) {
	ctx, cancel := context.WithTimeout(ctx, 2*Timeout) // Poll has the better message
	defer cancel()
	all := make([]Progress, len(nodes))
	late := Poll(ctx, func() error {
		for i, n := range nodes {
			if all[i], failed = progress(ctx, n); failed != nil {
				return nil // an error is not waited out
			}
			head = max(head, all[i].Committed, all[i].Executed.Index)
		}
		for _, p := range all {
			if p.Executed.Index < head || p.Certified < head {
				return fmt.Errorf("not all nodes have reached entry %d: %+v", head, all)
			}
		}
		return nil
	})
	if err := cmp.Or(failed, late); err != nil {
		return 0, fmt.Errorf("settle: %w", err)
	}
	for _, p := range all {
		if p.Executed != all[0].Executed || p.State != all[0].State {
			return 0, fmt.Errorf("the nodes differ at entry %d: %+v", head, all)
		}
	}
	<-time.After(time.Nanosecond) // virtual time passes only when no goroutine has work
	return head, nil
}
