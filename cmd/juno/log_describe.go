package main

import (
	"context"
	"strings"
	"sync"

	"juno"
	"juno/datadir"
	"juno/internal/cli"
	"juno/internal/command/describe"
	"juno/internal/node"
	"juno/shell"
)

// describer describes the entries that juno log reads from a directory's files. Most entries need
// only the genesis. The ledger's state is opened for the first one that needs more, because that
// takes long for a backup, and may fail for a damaged log.
type describer struct {
	ctx context.Context
	dir *datadir.Directory
	// open returns a reader of the directory, or nil if it cannot be opened. ledger is that reader
	// once open has been called.
	open   func() *node.Ledger
	ledger *node.Ledger
	// clients has the names of the keys that were looked up, and "" for those that are not known.
	clients map[juno.KeyID]string
}

func newDescriber(ctx context.Context, c cli.Console, dir *datadir.Directory) *describer {
	d := &describer{ctx: ctx, dir: dir, clients: map[juno.KeyID]string{}}
	d.open = sync.OnceValue(func() *node.Ledger {
		bar := shell.NewProgressBar(c.Err, "replaying the log")
		defer bar.Stop()
		// The entries are printed without the state, and reading them reports any damage.
		d.ledger, _ = node.OpenReader(dir.Path, node.Options{Context: ctx, Progress: bar.Report})
		return d.ledger
	})
	return d
}

func (d *describer) close() error {
	if d.ledger == nil {
		return nil
	}
	return d.ledger.Close()
}

// describe returns the text that the column log.description has for an entry. If the state lacks
// the entry, it describes what the entry itself shows.
func (d *describer) describe(e *juno.Entry) string {
	c := describe.Context{Genesis: d.dir.Genesis, Client: d.client}
	if e.Term.Epoch() == 0 {
		c.Members = &d.dir.Genesis.Config
	}
	// Up to juno.RulesAtomic, the first entry of a term can end pending entries too.
	isPlainStart := e.Type == juno.EntryTermStart && c.Genesis.Contracts > juno.RulesAtomic
	if isPlainStart || e.Type == juno.EntryCommand || e.Type == juno.EntryBatchHead {
		return describe.Entry(e, c)
	}
	// The hash tells the entry from one at the same index that has replaced it meanwhile.
	text := d.lookUp("SELECT description FROM log WHERE log_index = ? AND payload_hash = ?",
		juno.IndexValue(e.Index), juno.TextValue(e.Header().PayloadHash.String()))
	switch {
	case text != "":
		return text
	case e.Type == juno.EntryNoop:
		return describe.Unexecuted
	}
	return describe.Entry(e, c)
}

func (d *describer) client(key juno.KeyID) string {
	name, known := d.clients[key]
	if !known {
		if name = describe.GenesisClients(d.dir.Genesis)(key); name == "" {
			name = d.lookUp("SELECT subject FROM keys WHERE key_id = ?",
				juno.TextValue(key.String()))
		}
		d.clients[key] = name
	}
	return name
}

// lookUp returns the first text that a query gives, or "" if the state cannot answer it.
func (d *describer) lookUp(text string, args ...juno.Value) string {
	ledger := d.open()
	if ledger == nil {
		return ""
	}
	rows, err := ledger.Query(d.ctx, juno.Query{Text: text, Args: juno.Args(args...)})
	if err != nil {
		return ""
	}
	defer rows.Close()
	if row, ok := rows.Next(); ok {
		return strings.Clone(row[0].Text)
	}
	return ""
}
