package backend

import (
	"context"
	"slices"
	"sync"
	"time"

	"juno"
	"juno/client"
	"juno/db/sql"
	"juno/gateway"
	"juno/postgres"
)

func NewPostgresLedger(of *Served) postgres.Ledger {
	return postgresLedger{Served: of, schemas: &schemas{}}
}

func NewPostgresCluster(of distant) postgres.Ledger {
	return postgresCluster{distant: of, schemas: &schemas{}}
}

// schemas keeps the schema of a ledger for a moment: a client that draws a tree of tables asks for
// it many times.
type schemas struct {
	mu    sync.Mutex
	asked time.Time
	known juno.Schema
}

// schemaLasts is how long a new table of a contract may be missing.
const schemaLasts = time.Second

// get returns the tables of the ledger, those of contracts among them.
func (s *schemas) get(
	ctx context.Context, query func(context.Context, juno.Query) (juno.Rows, error),
) (juno.Schema, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Since(s.asked) < schemaLasts {
		return s.known, nil
	}
	schema := Languages{}.Schema()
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
		column.NotNull = true
		tables = append(tables, juno.TableInfo{
			Name: row[0].Text, Columns: []juno.ColumnInfo{column}, Key: []string{column.Name},
		})
	}
	schema.Tables = tables
	s.known, s.asked = schema, time.Now()
	return schema, rows.Err()
}

// postgresLedger is a ledger in this process as clients of PostgreSQL see it.
type postgresLedger struct {
	*Served
	writes
	*schemas
}

var _ postgres.Ledger = postgresLedger{}

// Schema implements postgres.Ledger.
func (l postgresLedger) Schema(ctx context.Context) (juno.Schema, error) {
	return l.schemas.get(ctx, l.Query)
}

// Describe implements postgres.Ledger.
func (l postgresLedger) Describe(ctx context.Context, text string, given []juno.ValueKind) (
	[]juno.ValueKind, []juno.Column, error,
) {
	return l.Engine().Describe(ctx, text, given)
}

// writes reads statements that change a ledger.
type writes struct{}

// ParseWrite implements postgres.Ledger.
func (writes) ParseWrite(text string, args []juno.Arg) (*juno.Write, error) {
	return sql.ParseWrite(text, args)
}

// DescribeWrite implements postgres.Ledger.
func (writes) DescribeWrite(text string) (*juno.Write, error) { return sql.DescribeWrite(text) }

// postgresCluster is a cluster as clients of PostgreSQL see it.
type postgresCluster struct {
	distant
	writes
	*schemas
}

var _ postgres.Cluster = postgresCluster{}

// Reading implements postgres.Cluster.
func (c postgresCluster) Reading(how postgres.Reading) postgres.Ledger {
	c.distant = c.readAs(gateway.Reading(how)) // both doors have the same words for it
	return c
}

// Schema implements postgres.Ledger.
func (c postgresCluster) Schema(ctx context.Context) (juno.Schema, error) {
	if c.how == client.Ordered { // which would add an entry to the log
		c.how = client.Quorum
	}
	return c.schemas.get(ctx, c.Query)
}

// Describe implements postgres.Ledger.
func (c postgresCluster) Describe(ctx context.Context, text string, given []juno.ValueKind) (
	[]juno.ValueKind, []juno.Column, error,
) {
	args, columns, err := sql.Describe(text, given, nil)
	if err == nil {
		return args, columns, nil
	}
	schema, unknown := c.Schema(ctx)
	if unknown != nil {
		return nil, nil, err
	}
	return sql.Describe(text, given, schema.Tables)
}
