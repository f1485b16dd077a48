package backend

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"juno"
	"juno/internal/access/scope"
)

// schemas caches the schema of a ledger for schemaLasts, because a client that draws a tree of
// tables asks for it many times.
type schemas struct {
	schemaCache
	// ofOneNode is for local reads, which must not queue behind a read that awaits a quorum.
	ofOneNode schemaCache
}

// schemaCache has the schema that each scope has last read.
type schemaCache struct {
	// turn is a lock, of capacity 1, that is held while a caller uses byScope or queries the
	// ledger. That can take as long as an outage, and a mutex would keep the other callers beyond
	// their deadlines.
	turn    chan struct{}
	init    sync.Once
	byScope map[scope.Scope]askedSchema // a limited caller sees only its own contracts' tables
}

// askedSchema is a cached schema, with the time at which it was read.
type askedSchema struct {
	asked time.Time
	known juno.Schema
}

// schemaLasts is how long a cached schema is used, and so how long a new table of a contract
// may be missing from it.
const schemaLasts = time.Second

// get returns the schema of the ledger, including the tables of contracts. With an error it
// returns only the built-in tables.
func (s *schemaCache) get(
	ctx context.Context, query func(context.Context, juno.Query) (juno.Rows, error),
) (juno.Schema, error) {
	s.init.Do(func() {
		s.turn, s.byScope = make(chan struct{}, 1), make(map[scope.Scope]askedSchema)
	})
	select {
	case s.turn <- struct{}{}:
		defer func() { <-s.turn }()
	case <-ctx.Done():
		return Languages{}.Schema(), context.Cause(ctx)
	}
	if kept := s.byScope[scope.From(ctx)]; time.Since(kept.asked) < schemaLasts {
		return kept.known, nil
	}
	schema := Languages{}.Schema()
	// The tables of contracts are those with a dot in their names.
	rows, err := query(ctx, juno.Query{
		Text: "SELECT table_name, name, type, doc FROM columns WHERE table_name LIKE '%.%'",
	})
	if err != nil {
		return schema, err
	}
	defer rows.Close()
	tables := slices.Clone(schema.Tables)
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		kind, err := juno.ParseValueKind(row[2].Text)
		if err != nil {
			return schema, err
		}
		column := juno.ColumnInfo{Name: row[1].Text, Kind: kind, Doc: row[3].Text}
		if last := &tables[len(tables)-1]; last.Name == row[0].Text {
			last.Columns = append(last.Columns, column)
			continue
		}
		// This is the first column of a new table, and so its key.
		column.NotNull = true
		tables = append(tables, juno.TableInfo{
			Name: row[0].Text, Columns: []juno.ColumnInfo{column}, Key: []string{column.Name},
		})
	}
	if err := rows.Err(); err != nil {
		return schema, err
	}
	schema.Tables = tables
	maps.DeleteFunc(s.byScope, func(_ scope.Scope, kept askedSchema) bool {
		return time.Since(kept.asked) >= schemaLasts
	})
	s.byScope[scope.From(ctx)] = askedSchema{time.Now(), schema}
	return schema, nil
}
