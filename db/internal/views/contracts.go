package views

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"juno"
	"juno/db/hopper"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/sql"
	"juno/db/state"
)

// moduleTables caches the tables of contracts as a statement last saw them.
type moduleTables struct {
	// changed is the last entry that changed a module since the ledger was opened, or 0.
	// Ledger.NoteProjecting sets it before that entry can be read.
	changed atomic.Uint64

	mu       sync.Mutex
	at       juno.Index // the log index at which all was read
	all      *sql.Contracts
	byModule map[string]moduleVersion
}

// moduleVersion is what one version of a module declares.
type moduleVersion struct {
	deployed juno.Index
	sql.Contracts
}

// Contracts implements sql.Source. It returns the tables that the deployed modules declare. The
// modules are read again only after one has changed, and only that one is parsed again.
func (l *Ledger) Contracts(ctx context.Context) (*sql.Contracts, error) {
	at := l.Applied()
	if err := l.options.Await(ctx, at); err != nil {
		return nil, err
	}
	m := &l.modules
	m.mu.Lock()
	defer m.mu.Unlock()
	// The cache is valid if it was read at this index or later, or if no module has changed since.
	if m.all != nil && (at <= m.at || juno.Index(m.changed.Load()) <= m.at) {
		return m.all, nil
	}
	if m.byModule == nil {
		m.byModule = map[string]moduleVersion{}
	}
	all := &sql.Contracts{}
	prefix := []byte{byte(state.KindModule)}
	err := l.store.Scan(prefix, at, func(key, value []byte, deployed juno.Index) bool {
		name := string(key[len(prefix):])
		version, known := m.byModule[name]
		if !known || version.deployed != deployed {
			version = moduleVersion{deployed: deployed}
			addTables(&version.Contracts, name, value)
			m.byModule[name] = version
		}
		all.Tables = append(all.Tables, version.Tables...)
		all.Failed = append(all.Failed, version.Failed...)
		return ctx.Err() == nil
	})
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	m.at, m.all = at, all
	return all, nil
}

// addTables adds the tables of a module. If they cannot be read, it records the error instead, so
// that the tables of other modules stay readable.
func addTables(all *sql.Contracts, name string, value []byte) {
	var tables []hopper.Table
	m, err := hopper.ParseModule(value)
	if err == nil {
		tables, err = m.Tables()
	}
	if err != nil {
		all.Failed = append(all.Failed, sql.FailedModule{Module: name, Err: err})
	}
	for _, t := range tables {
		all.Tables = append(all.Tables, contractTable(name, t))
	}
}

func contractTable(module string, t hopper.Table) sql.ContractTable {
	of := sql.ContractTable{Module: module, Table: t.Name}
	for _, c := range t.Columns {
		of.Columns = append(of.Columns, juno.ColumnInfo{Name: c.Name, Kind: c.Kind, Doc: c.Type})
	}
	return of
}

// elementRows returns the rows in first, and then the rows that expand makes of each element of a
// kind. It holds one element at a time, because clients decide how many there are.
func elementRows[Row any](
	v *View, kind state.Kind, first []Row, expand func(*store.Walk) ([]Row, error),
) sql.Cursor[Row] {
	w, held, rows := v.l.store.NewWalk([]byte{byte(kind)}, v.at), v.buffer(), first
	next := func() (*Row, error) {
		for len(rows) == 0 {
			ok, err := w.Next()
			if err != nil || !ok {
				return nil, err
			}
			// The rows of an element are estimated at four times its size.
			if err := cmp.Or(v.ctx.Err(), hold(&held, 4*int64(len(w.Value)))); err != nil {
				return nil, err
			}
			if rows, err = expand(w); err != nil {
				return nil, err
			}
		}
		row := &rows[0]
		rows = rows[1:]
		return row, nil
	}
	return &cursor[Row]{ctx: v.ctx, next: next, end: func() { w.Close(); held.Release() }}
}

// Modules returns every stored version of every module.
func (v *View) Modules() (sql.Cursor[sql.ModuleRow], error) {
	type deployment struct {
		key     []byte
		index   juno.Index
		current bool
	}
	deployments := func(w *store.Walk) (found []deployment, err error) {
		key := slices.Clone(w.Key)
		_, err = v.l.store.Versions(nil, key, 0, v.at+1, func(c store.Change) bool {
			// The versions come newest first, so the first one is the current one.
			found = append(found, deployment{key, c.Index, found == nil})
			return false // keep no values: the sources are read later, one by one
		})
		slices.Reverse(found)
		return found, err
	}
	all := elementRows(v, state.KindModule, nil, deployments)
	var row sql.ModuleRow
	held := v.buffer()
	next := func() (*sql.ModuleRow, error) {
		d, err := all.Next()
		if d == nil || err != nil {
			return nil, err
		}
		value, _, err := v.l.store.Element(d.key, d.index)
		if err = cmp.Or(err, hold(&held, 2*int64(len(value)))); err != nil {
			return nil, err
		}
		row, err = v.moduleRow(d.key, store.Change{Index: d.index, Value: value})
		row.Current = d.current
		return &row, err
	}
	end := func() { all.Close(); held.Release() }
	return &cursor[sql.ModuleRow]{ctx: v.ctx, next: next, end: end}, nil
}

func (v *View) moduleRow(key []byte, c store.Change) (row sql.ModuleRow, err error) {
	m, err := hopper.ParseModule(c.Value)
	if err != nil {
		return row, v.l.store.Damaged(fmt.Errorf("element %.80q: %w", key, err))
	}
	uses := make([]string, len(m.Uses))
	for i, u := range m.Uses {
		uses[i] = u.Name
	}
	row = sql.ModuleRow{
		Name: m.Name, Version: m.Version, Hash: m.Hash, Guard: m.Guard.String(),
		Uses: strings.Join(uses, ", "), Source: m.Source, DeployedIndex: v.held(c.Index),
	}
	if c.Index < v.l.FirstEntry() {
		return row, nil // the entry is not held
	}
	entries, err := v.l.newDecoder(depthActor).readChunk(v.ctx, c.Index, c.Index+1)
	if err != nil {
		return row, err
	}
	row.DeployedBy, row.DeployedAt = entries[0].actor, entries[0].Time
	return row, nil
}

// Functions returns the functions that programs can call: the built-in ones, and then those that
// the modules define.
func (v *View) Functions() (sql.Cursor[sql.FunctionRow], error) {
	var rows []sql.FunctionRow
	for _, f := range hopper.Functions() {
		rows = append(rows, sql.FunctionRow{Name: f.Name, Signature: f.Signature, Doc: f.Doc})
	}
	return elementRows(v, state.KindModule, rows, func(w *store.Walk) ([]sql.FunctionRow, error) {
		m, err := hopper.ParseModule(w.Value)
		if err != nil {
			return nil, v.l.store.Damaged(fmt.Errorf("element %.80q: %w", w.Key, err))
		}
		var rows []sql.FunctionRow
		for _, f := range m.Functions() {
			rows = append(rows, sql.FunctionRow{
				Name: f.Name, Module: m.Name, Signature: f.Signature, Doc: f.Doc,
			})
		}
		return rows, nil
	}), nil
}

// Guards returns the guards that have a name.
func (v *View) Guards() (sql.Cursor[sql.GuardRow], error) {
	return elementRows(v, state.KindGuard, nil, func(w *store.Walk) ([]sql.GuardRow, error) {
		g, err := state.ParseGuard(w.Value)
		if err != nil {
			return nil, v.l.store.Damaged(fmt.Errorf("element %.80q: %w", w.Key, err))
		}
		row := sql.GuardRow{
			Name: string(w.Key[1:]), Guard: g.String(), SetIndex: v.held(w.Changed),
		}
		return []sql.GuardRow{row}, nil
	}), nil
}

// Records returns the rows of a contract's table.
func (v *View) Records(scan sql.RecordScan) (sql.Cursor[sql.RecordRow], error) {
	keys := books.Keys{From: scan.KeyFrom, To: scan.KeyTo}
	if scan.Key != "" {
		keys = books.Only(scan.Key)
	}
	w := v.walkKeys(state.AppendRowPrefix(nil, scan.Module, scan.Table), keys, v.at)
	row, held := sql.RecordRow{}, v.buffer()
	next := func() (*sql.RecordRow, error) {
		for {
			ok, err := w.advance()
			if !ok {
				return nil, err
			}
			row = sql.RecordRow{Key: string(w.rest()), SetIndex: v.held(w.Changed)}
			err = hold(&held, decodedFactor*int64(len(w.Value)))
			if err = cmp.Or(err, v.ctx.Err()); err != nil {
				return nil, err
			}
			record, err := state.ParseRecord(w.Value)
			if err != nil {
				return nil, v.l.store.Damaged(fmt.Errorf("element %.80q: %w", w.Key, err))
			}
			// The element of a deleted row stays in the state, without a record.
			if record == nil {
				continue
			}
			for _, f := range record.Fields {
				row.Values = append(row.Values, hopper.CellOf(f))
			}
			return &row, nil
		}
	}
	end := func() { w.Close(); held.Release() }
	return &cursor[sql.RecordRow]{ctx: v.ctx, next: next, end: end}, nil
}
