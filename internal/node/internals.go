package node

import (
	"context"
	"fmt"
	"io"
	"sync/atomic"

	"juno"
	"juno/cluster"
	"juno/datadir"
	"juno/db/state"
	"juno/internal/access/activity"
	"juno/internal/archive/coverage"
	"juno/internal/recovery/takeover"
)

// internals is a Ledger with the methods that only Juno's own programs use.
type internals struct{ l *Ledger }

// Internal returns the methods that only Juno's own programs use. They may change in any release.
func (l *Ledger) Internal() internals { return internals{l} }

// Node returns the ledger's node; nil if it runs none.
func (i internals) Node() Node { return i.l.node }

// Settings returns the settings that the ledger was opened with.
func (i internals) Settings() datadir.Settings { return i.l.settings }

// Guard returns the guard that decides whether the ledger may write.
func (i internals) Guard() *takeover.Guard { return i.l.guard }

// Coverage returns the tracker that knows whether the log and the archive have every entry.
func (i internals) Coverage() *coverage.Tracker { return i.l.coverage }

// Follow brings a reader up to a position that the directory's node has executed. The log may have
// no certificate of it yet.
func (i internals) Follow(executed juno.Pos) error { return i.l.followNode(executed) }

// ExportRequest has the options of an export that only Juno's own programs set.
type ExportRequest struct {
	// WithSnapshot attaches a snapshot to the Whole history, if there is a proven one.
	Whole, WithSnapshot bool
	// Snapshotting counts the elements of a new snapshot, and Writing the elements and entries of
	// the export. Both may be nil.
	Snapshotting, Writing juno.Progress
}

func (r ExportRequest) options() exportOptions {
	return exportOptions{
		whole: r.Whole, attach: r.WithSnapshot, snapshotting: r.Snapshotting, writing: r.Writing,
	}
}

// Export is like Ledger.Export, with more options.
func (i internals) Export(ctx context.Context, path string, r ExportRequest) (ExportInfo, error) {
	return i.l.exportFile(ctx, path, r.options())
}

// ExportTo is like Ledger.ExportTo, with more options.
func (i internals) ExportTo(ctx context.Context, w io.Writer, r ExportRequest) (ExportInfo, error) {
	return i.l.exportTo(ctx, w, r.options())
}

// Prefix returns the validator at the head of a reader that has just been opened. It has the keys
// and request numbers of the clients.
func (i internals) Prefix() (*state.Prefix, error) { return state.LoadPrefix(i.l.db().State()) }

// PreviewArchive passes the entries that the archive has after the log to visit, and returns the
// position of the last one. It appends nothing. It lists only the end of the archive, so a
// promotion may still find later entries.
func (i internals) PreviewArchive(
	ctx context.Context, visit func(*juno.Entry) error,
) (juno.Pos, error) {
	return i.l.repairer.Preview(ctx, i.l.log.wal(), i.l.guard.Last().Claimed, visit)
}

// CheckWritable returns an error that explains why the ledger runs no node, or nil if it runs one.
func (i internals) CheckWritable() error {
	if i.l.readOnly {
		return i.l.notWritable()
	}
	return nil
}

// OverdueRemedy returns advice on how to get the outcomes of passed deadlines into the log.
func (i internals) OverdueRemedy() string {
	if !i.l.isOnlyVoter() {
		return "start the ledger's nodes"
	}
	return "run `juno snapshot create " + i.l.dir.Path + "`"
}

// Client returns a client of a reader, which submits to the directory's node in another process.
func (i internals) Client(name string, key juno.PrivateKey, to submitter) *Client {
	return i.l.newClient(name, key, to)
}

// submitter is the part of a Node that a client needs. It is safe for concurrent use.
type submitter interface {
	Submit(p *cluster.Proposal) (*cluster.Ticket, error)
	Highest(client string) (juno.RequestID, error)
}

// node returns the node to which the client submits its commands.
func (c *Client) node() submitter {
	if c.elsewhere != nil {
		return c.elsewhere
	}
	return guardedNode{c.ledger}
}

// guardedNode is the ledger's node, behind the checks of SubmitProposal.
type guardedNode struct{ ledger *Ledger }

// Submit implements submitter.
func (n guardedNode) Submit(p *cluster.Proposal) (*cluster.Ticket, error) {
	return n.ledger.SubmitProposal(p)
}

// Highest implements submitter.
func (n guardedNode) Highest(client string) (juno.RequestID, error) {
	return n.ledger.node.Highest(client)
}

// followNode implements internals.Follow.
func (l *Ledger) followNode(executed juno.Pos) error {
	head, log := l.Head().Pos, l.log.wal()
	if executed.Index <= head.Index {
		return nil
	}
	if _, err := log.Refresh(head); err != nil {
		return err
	}
	// The log must have the node's position, and must not have dropped entries that the reader has
	// yet to execute.
	held, err := log.Pos(executed.Index)
	if err != nil || held != executed || l.log.Start().Index > head.Index {
		return fmt.Errorf("the log of %s does not lead from %s to %s, where its node is: open "+
			"the ledger again", l.dir.Path, head, executed)
	}
	to := max(executed.Index, l.lastCommitted())
	if err := l.executeUpTo(to, &Options{}); err != nil {
		return err
	}
	return l.readMembers()
}

// Registry returns the pointer in which a server stores its registry of running sessions, which
// administrators can list and cancel. The node's port for clients lists its queries there. The
// pointer holds nil until then.
func (i internals) Registry() *atomic.Pointer[activity.Registry] { return &i.l.registry }
