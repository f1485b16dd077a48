package catalog

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"modernc.org/sqlite"
	lite "modernc.org/sqlite/lib"

	"juno"
	"juno/internal/heap"
	"juno/postgres/system"
)

// Limits of a query.
const (
	connectionsMax = 4       // queries at once; more wait
	rowsMax        = 100_000 // of an answer
	answerBytesMax = 32 << 20
	valueBytesMax  = 1 << 20 // of one text
	stepsMax       = 50_000  // of a prepared statement
	queryTimeMax   = 20 * time.Second
)

// Catalog is the catalog of one schema. Many goroutines may use it at once.
type Catalog struct {
	db      *sql.DB
	image   []byte          // the tables, as SQLite writes them to a file
	oids    map[uint32]bool // of the objects that the schema has added
	free    chan *connection
	slow    chan struct{} // one for each query that takes its time, see quick.go
	closed  atomic.Bool
	version string
	started time.Time
	// queryTime is how long a query may run.
	queryTime time.Duration
}

// connection is a connection with what its tables say of the session.
type connection struct {
	*counted // nil until it is needed
	session  Session
	shown    map[string]string // what pg_settings says
}

// Query is a query in the SQL of the catalog, as package juno/postgres/dialect translates it.
type Query struct {
	Text string
	// Types are the oids of the types of the result's columns; text where there is none.
	Types []uint32
	// Args are the values of ?1, ?2 and so on.
	Args []juno.Value
}

// New makes the catalog of a schema. version is what version() says, "PostgreSQL 15.0 (Juno …)".
func New(schema juno.Schema, version string) (*Catalog, error) {
	if err := heap.Start(0); err != nil {
		return nil, err
	}
	c := &Catalog{free: make(chan *connection, connectionsMax), version: version}
	c.queryTime, c.slow = queryTimeMax, make(chan struct{}, slowMax)
	c.started = time.Now()
	c.db = sql.OpenDB(connector{})
	c.db.SetMaxIdleConns(connectionsMax)
	for range connectionsMax {
		c.free <- &connection{}
	}
	if err := c.build(schema); err != nil {
		c.db.Close()
		return nil, fmt.Errorf("postgres/catalog: %w", err)
	}
	return c, nil
}

// Close releases everything. Queries that run may fail.
func (c *Catalog) Close() error {
	c.closed.Store(true)
	for range len(c.free) {
		select {
		case conn := <-c.free:
			c.give(conn, true)
		default:
		}
	}
	return c.db.Close()
}

// Has reports whether each number is an oid that is built in, or one of this catalog.
func (c *Catalog) Has(oids []uint32) bool {
	return !slices.ContainsFunc(oids, func(n uint32) bool { return n >= firstOID && !c.oids[n] })
}

// build makes the tables in a connection and keeps their image.
func (c *Catalog) build(schema juno.Schema) error {
	conn, err := c.open(context.Background())
	if err != nil {
		return err
	}
	defer conn.discard()
	end := conn.limit(context.Background(), buildBytesMax)
	b := &builder{conn: conn.Conn}
	b.tables(schema)
	err = conn.memoryError(b.err)
	if end(); err != nil {
		return err
	}
	c.oids = b.oids
	return conn.Raw(func(raw any) (err error) {
		c.image, err = raw.(interface{ Serialize() ([]byte, error) }).Serialize()
		return err
	})
}

// connector opens connections that have the functions of the catalog.
type connector struct{}

// functionsDriver has the functions. One serves all catalogs: what is registered stays for good.
var functionsDriver = sync.OnceValue(func() *sqlite.Driver {
	d := &sqlite.Driver{}
	for name, f := range functions {
		d.MustRegisterFunction(name, f)
	}
	return d
})

// Connect implements driver.Connector.
func (connector) Connect(context.Context) (driver.Conn, error) {
	// Temporary tables and sorts stay in memory, which is counted; files would have no limit.
	return functionsDriver().Open(":memory:?_defensive=1&_dqs=0&_pragma=temp_store(memory)")
}

// Driver implements driver.Connector.
func (connector) Driver() driver.Driver { return functionsDriver() }

// take returns a connection that knows the session.
func (c *Catalog) take(ctx context.Context, s *Session) (*connection, error) {
	var conn *connection
	select {
	case conn = <-c.free:
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
	err := conn.prepare(ctx, c, s)
	if err != nil {
		c.give(conn, true)
		return nil, err
	}
	return conn, nil
}

// give takes a connection back. One that is broken is closed, and opened anew when it is needed.
func (c *Catalog) give(conn *connection, broken bool) {
	if conn.counted != nil && (broken || len(c.image) > keptBytesMax || c.closed.Load()) {
		conn.discard()
		conn = &connection{}
	}
	c.free <- conn
}

// prepare opens the connection if it is not, and writes the session into its tables.
func (conn *connection) prepare(ctx context.Context, c *Catalog, s *Session) error {
	if conn.counted == nil {
		opened, err := c.open(ctx)
		if err != nil {
			return err
		}
		conn.counted, conn.shown = opened, map[string]string{}
		for _, s := range settings {
			conn.shown[s.name] = s.value
		}
		end := conn.limit(ctx, int64(len(c.image))+queryBytesMax)
		err = conn.load(c.image)
		if end(); err != nil {
			return err
		}
	}
	if err := conn.allow(nil); err != nil {
		return err
	}
	if err := conn.know(ctx, c, s); err != nil {
		return err
	}
	return conn.allow(reading)
}

// load fills a new connection with the tables, and limits what it may do.
func (conn *connection) load(image []byte) error {
	err := conn.Raw(func(raw any) error {
		return raw.(interface{ Deserialize([]byte) error }).Deserialize(image)
	})
	if err != nil {
		return err
	}
	for _, l := range []struct{ limit, value int }{
		{lite.SQLITE_LIMIT_LENGTH, valueBytesMax},
		{lite.SQLITE_LIMIT_ATTACHED, 0},
		{lite.SQLITE_LIMIT_VDBE_OP, stepsMax},
		{lite.SQLITE_LIMIT_WORKER_THREADS, 0},
		{lite.SQLITE_LIMIT_COMPOUND_SELECT, 50},
		{lite.SQLITE_LIMIT_EXPR_DEPTH, 900},
	} {
		if _, err := sqlite.Limit(conn.Conn, l.limit, l.value); err != nil {
			return err
		}
	}
	return nil
}

// allow makes SQLite ask f before it compiles a statement; nil allows everything.
func (conn *connection) allow(f sqlite.AuthorizerFn) error {
	return conn.Raw(func(raw any) error {
		return raw.(sqlite.AuthorizerRegisterer).RegisterAuthorizer(f)
	})
}

// reading allows a statement to read and to call functions, and nothing else.
func reading(action sqlite.AuthorizerActionCode, table, function, _, _ string,
) sqlite.AuthorizerReturnCode {
	switch action {
	case sqlite.AuthSelect, sqlite.AuthRecursive:
		return sqlite.AuthorizerOK
	case sqlite.AuthRead:
		if readable()[table] || strings.HasPrefix(table, "juno_") {
			return sqlite.AuthorizerOK
		}
	case sqlite.AuthFunction:
		if !refused[function] {
			return sqlite.AuthorizerOK
		}
	}
	return sqlite.AuthorizerDeny
}

// readable returns the tables that a query may name, beside those of the functions.
var readable = sync.OnceValue(func() map[string]bool {
	tables := map[string]bool{"json_each": true}
	for _, r := range system.Relations() {
		tables[tableName(&r)] = true
	}
	return tables
})

// refused are functions of SQLite that no query of the catalog needs.
var refused = map[string]bool{
	"load_extension": true, "zeroblob": true, "randomblob": true, "fts3_tokenizer": true,
	"writefile": true, "readfile": true, "edit": true, "sqlite_offset": true, "eval": true,
}

// Query runs a query and returns its whole answer: no Rows holds a connection. An error is a
// *juno.QueryError, or that of the context.
func (c *Catalog) Query(ctx context.Context, s *Session, q Query) (Rows, error) {
	late := &juno.QueryError{
		Offset: -1, Message: fmt.Sprintf("the query ran longer than %s", c.queryTime),
	}
	ctx, cancel := context.WithTimeoutCause(ctx, c.queryTime, late)
	defer cancel()
	answer, err := c.answer(ctx, s, q)
	if err != nil {
		return nil, refusal(ctx, err)
	}
	return answer, nil
}

// Describe returns the columns of an answer without computing it. The values of Args do not matter.
func (c *Catalog) Describe(ctx context.Context, s *Session, q Query) ([]Column, error) {
	const before = "SELECT * FROM ("
	q.Text = before + q.Text + "\n) LIMIT 0"
	rows, err := c.Query(ctx, s, q)
	var refused *juno.QueryError
	if errors.As(err, &refused) && refused.Offset >= 0 {
		moved := *refused
		moved.Offset = max(0, moved.Offset-len(before))
		return nil, &moved
	}
	if err != nil {
		return nil, err
	}
	columns := slices.Clone(rows.Columns())
	for i := range columns { // SQLite numbers columns of one name
		columns[i].Name = numbered.ReplaceAllString(columns[i].Name, "")
	}
	return columns, rows.Close()
}

var numbered = regexp.MustCompile(`:\d+$`)

// refusal says what went wrong to who has asked.
func refusal(ctx context.Context, err error) error {
	if cause := context.Cause(ctx); cause != nil {
		return cause
	}
	var query *juno.QueryError
	if errors.As(err, &query) {
		return query
	}
	if errors.Is(err, juno.ErrBusy) {
		return err
	}
	message := err.Error()
	if said := complaint.FindStringSubmatch(message); said != nil {
		message = said[1]
	}
	return &juno.QueryError{Offset: -1, Message: message}
}

// complaint finds in SQLite's words those of a function.
var complaint = regexp.MustCompile(`(?s)^SQL logic error: (?:pg_\w+: )?(.*) \(1\)$`)
