package db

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
	"juno/db/sql"
	"juno/db/state"
)

// moduleTables are the tables of contracts as a statement last saw them.
type moduleTables struct {
	// changed is the last entry that changed a module. The projector sets it before that entry
	// can be read.
	changed atomic.Uint64

	mu       sync.Mutex
	at       juno.Index // that they were read at
	all      *sql.Contracts
	byModule map[string]moduleVersion
}

// moduleVersion is what one version of a module declares.
type moduleVersion struct {
	deployed juno.Index
	sql.Contracts
}

// Contracts implements sql.Source. Modules are read again only after one has changed, and only
// that one is checked again.
func (l *readable) Contracts(ctx context.Context) (*sql.Contracts, error) {
	at := l.Applied()
	if err := l.options.Await(ctx, at); err != nil {
		return nil, err
	}
	m := &l.modules
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.all != nil && (at <= m.at || juno.Index(m.changed.Load()) <= m.at) {
		return m.all, nil
	}
	if m.byModule == nil {
		m.byModule = map[string]moduleVersion{}
	}
	all := &sql.Contracts{}
	prefix := []byte{byte(state.KindModule)}
	err := l.store.scan(prefix, at, func(key, value []byte, deployed juno.Index) bool {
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

// addTables adds the tables of a module, or why they cannot be read: those of others still can.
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

// elementRows returns first, and then the rows that expand makes of each element of a kind. It
// holds one element at a time: clients decide how many there are.
func elementRows[Row any](
	v *view, kind state.Kind, first []Row, expand func(*walk) ([]Row, error),
) sql.Cursor[Row] {
	w, held, rows := v.l.store.newWalk([]byte{byte(kind)}, v.at), v.buffer(), first
	next := func() (*Row, error) {
		for len(rows) == 0 {
			ok, err := w.next()
			if err != nil || !ok {
				return nil, err
			}
			if err := cmp.Or(v.ctx.Err(), hold(&held, 4*int64(len(w.value)))); err != nil {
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
	return &cursor[Row]{ctx: v.ctx, next: next, end: func() { w.close(); held.Release() }}
}

// Modules returns every version of every module.
func (v *view) Modules() (sql.Cursor[sql.ModuleRow], error) {
	type deployment struct {
		key     []byte
		index   juno.Index
		current bool
	}
	all := elementRows(v, state.KindModule, nil, func(w *walk) (found []deployment, err error) {
		key := slices.Clone(w.key)
		_, err = v.l.store.versions(nil, key, 0, v.at+1, func(c change) bool {
			found = append(found, deployment{key, c.index, found == nil})
			return false // the sources are read one by one
		})
		slices.Reverse(found)
		return found, err
	})
	var row sql.ModuleRow
	held := v.buffer()
	next := func() (*sql.ModuleRow, error) {
		d, err := all.Next()
		if d == nil || err != nil {
			return nil, err
		}
		value, _, err := v.l.store.element(d.key, d.index)
		if err = cmp.Or(err, hold(&held, 2*int64(len(value)))); err != nil {
			return nil, err
		}
		row, err = v.moduleRow(d.key, change{d.index, value})
		row.Current = d.current
		return &row, err
	}
	end := func() { all.Close(); held.Release() }
	return &cursor[sql.ModuleRow]{ctx: v.ctx, next: next, end: end}, nil
}

func (v *view) moduleRow(key []byte, c change) (row sql.ModuleRow, err error) {
	m, err := hopper.ParseModule(c.value)
	if err != nil {
		return row, v.l.store.damaged(fmt.Errorf("element %.80q: %w", key, err))
	}
	uses := make([]string, len(m.Uses))
	for i, u := range m.Uses {
		uses[i] = u.Name
	}
	row = sql.ModuleRow{
		Name: m.Name, Version: m.Version, Hash: m.Hash, Guard: m.Guard.String(),
		Uses: strings.Join(uses, ", "), Source: m.Source, DeployedIndex: c.index,
	}
	if c.index < v.l.FirstEntry() {
		return row, nil // the entry is not held
	}
	entries, err := v.l.newDecoder(depthActor).stretch(v.ctx, c.index, c.index+1)
	if err != nil {
		return row, err
	}
	row.DeployedBy, row.DeployedAt = entries[0].actor, entries[0].Time
	return row, nil
}

// Functions returns what programs can call.
func (v *view) Functions() (sql.Cursor[sql.FunctionRow], error) {
	var rows []sql.FunctionRow
	for _, f := range hopper.Functions() {
		rows = append(rows, sql.FunctionRow{Name: f.Name, Signature: f.Signature, Doc: f.Doc})
	}
	return elementRows(v, state.KindModule, rows, func(w *walk) ([]sql.FunctionRow, error) {
		m, err := hopper.ParseModule(w.value)
		if err != nil {
			return nil, v.l.store.damaged(fmt.Errorf("element %.80q: %w", w.key, err))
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
func (v *view) Guards() (sql.Cursor[sql.GuardRow], error) {
	return elementRows(v, state.KindGuard, nil, func(w *walk) ([]sql.GuardRow, error) {
		g, err := state.ParseGuard(w.value)
		if err != nil {
			return nil, v.l.store.damaged(fmt.Errorf("element %.80q: %w", w.key, err))
		}
		row := sql.GuardRow{Name: string(w.key[1:]), Guard: g.String(), SetIndex: w.changed}
		return []sql.GuardRow{row}, nil
	}), nil
}

// Records returns the rows of a contract's table.
func (v *view) Records(scan sql.RecordScan) (sql.Cursor[sql.RecordRow], error) {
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
			row = sql.RecordRow{Key: string(w.rest()), SetIndex: w.changed}
			err = hold(&held, decodedFactor*int64(len(w.value)))
			if err = cmp.Or(err, v.ctx.Err()); err != nil {
				return nil, err
			}
			record, err := state.ParseRecord(w.value)
			if err != nil {
				return nil, v.l.store.damaged(fmt.Errorf("element %.80q: %w", w.key, err))
			}
			if record == nil {
				continue
			}
			for _, f := range record.Fields {
				row.Values = append(row.Values, hopper.CellOf(f))
			}
			return &row, nil
		}
	}
	end := func() { w.close(); held.Release() }
	return &cursor[sql.RecordRow]{ctx: v.ctx, next: next, end: end}, nil
}
