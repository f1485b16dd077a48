package audit

import (
	"bufio"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/datadir"
	"juno/internal/node"
	"juno/internal/sql/schema"
	"juno/internal/test/oldrules"
	"juno/internal/test/pgserver"
)

var (
	entries = flag.Int("entries", 200_000, "journal entries of the books")
	keep    = flag.String("dir", "", "directory that keeps all databases for the next run")
)

// baselineRules is the newest rules version that the baseline can execute.
const baselineRules = 6

func books() Books { return Books{Seed: 1, Entries: *entries, Holds: true, Changes: true} }

func (b Books) tenth() Books {
	b.Entries /= 10
	return b
}

// copied is a table of another database.
type copied struct {
	name, indexes string
	columns       []schema.Column
}

// wholeSchema has every column of every table, for the queries.
func wholeSchema() (all []copied) {
	for _, t := range copiedTables {
		all = append(all, copied{t.name, t.indexes, t.columns()})
	}
	return all
}

// applicationSchema has what an application would keep in PostgreSQL, for pages and restores. The
// other tables derive from these, and would only slow down PostgreSQL's dump.
func applicationSchema() []copied {
	of := func(name, columns, indexes string) copied {
		kept := strings.Fields(columns)
		other := func(c schema.Column) bool { return !slices.Contains(kept, c.Name) }
		return copied{name, indexes, slices.DeleteFunc(table{name: name}.columns(), other)}
	}
	return []copied{
		of("accounts", "name currency kind balance tags", "name"),
		of("commands", "log_index client status", "log_index"),
		of("journal", "log_index entry actor reference date memo tags reversed_by committed_at",
			"log_index,entry reference date"),
		of("journal_tags", "log_index entry key value", "log_index,entry key,value"),
		of("postings", "log_index op entry account currency side amount actor date reference "+
			"memo balance_after", "log_index,op account,log_index reference date"),
		of("transfers", "log_index op source target currency amount", "log_index,op source target"),
		of("pending_entries", "log_index reference state source currency amount",
			"reference source"),
		of("pending_postings", "state account currency amount", "account"),
	}
}

// definition returns the statement that creates the table.
func (t copied) definition() string {
	columns := make([]string, len(t.columns))
	for i, c := range t.columns {
		columns[i] = quoted(c) + " " + c.Type.Name()
	}
	return fmt.Sprintf("CREATE TABLE %s (%s)", t.name, strings.Join(columns, ", "))
}

// BenchmarkLoad only fills -dir, so that no other benchmark shares its process with that garbage.
func BenchmarkLoad(b *testing.B) {
	s := openSite(b)
	s.load(mainLedger, applicationDatabase, books(), applicationSchema())
	s.load(mainLedger, mainLedger, books(), wholeSchema())
	s.load(tenthLedger, tenthLedger, books().tenth(), wholeSchema())
}

// These are the names of ledgers and of PostgreSQL's databases. A ledger's whole schema is in the
// database of the same name.
const mainLedger, tenthLedger, applicationDatabase = "juno", "tenth", "postgres"

// openBoth opens the books and an application's copy of them, and fills those that are new.
func openBoth(b *testing.B) (ledger, postgres) {
	return openSite(b).open(mainLedger, applicationDatabase, books(), applicationSchema())
}

// loadBoth is openBoth that closes the ledger, and returns its directory.
func loadBoth(b *testing.B) (string, postgres) {
	return openSite(b).load(mainLedger, applicationDatabase, books(), applicationSchema())
}

// site is a directory with ledgers and a running server of PostgreSQL.
type site struct {
	b      testing.TB
	dir    string
	server *pgserver.Server
}

func openSite(b testing.TB) site {
	dir := *keep
	if dir == "" {
		var err error
		dir, err = os.MkdirTemp("", "audit") // which the user of PostgreSQL can reach
		must(b, err)
		b.Cleanup(func() { os.RemoveAll(dir) })
	}
	must(b, os.MkdirAll(filepath.Join(dir, "postgres"), 0o700))
	must(b, os.Chmod(dir, 0o755))
	server, err := pgserver.Start(filepath.Join(dir, "postgres"), "shared_buffers=1GB",
		"work_mem=64MB", "jit=off", "max_parallel_workers_per_gather=0", "random_page_cost=1.1",
		"autovacuum=off", "maintenance_work_mem=512MB", "wal_level=minimal", "max_wal_senders=0")
	must(b, err)
	b.Cleanup(func() { must(b, server.Stop()) })
	return site{b, dir, server}
}

// open opens a ledger and a database, and fills those that are new.
func (s site) open(name, database string, books Books, tables []copied) (ledger, postgres) {
	l, peer := openLedger(s.b, filepath.Join(s.dir, name), books), s.connect(applicationDatabase)
	found, err := peer.rows("SELECT FROM pg_database WHERE datname = '" + database + "'")
	if must(s.b, err); found == nil {
		peer.run("CREATE DATABASE %s TEMPLATE template0", database)
	}
	peer = s.connect(database)
	for _, t := range tables {
		if _, missing := peer.rows("SELECT FROM " + t.name + " LIMIT 0"); missing != nil {
			peer.fill(t, l)
		}
	}
	peer.run("CHECKPOINT")
	peer.run("SET statement_timeout = %d", limit.Milliseconds())
	l.awaitIdle()
	return l, peer
}

// load is open that closes the ledger, and returns its directory.
func (s site) load(name, database string, books Books, tables []copied) (string, postgres) {
	l, peer := s.open(name, database, books, tables)
	must(s.b, l.Close())
	return l.Directory().Path, peer
}

type postgres struct {
	session
	server *pgserver.Server
}

func (s site) connect(database string) postgres {
	conn, err := pgconn.Connect(s.b.Context(), s.server.URL(database))
	must(s.b, err)
	return postgres{session{conn, process{s.b, int(conn.PID())}}, s.server}
}

func (p postgres) run(format string, args ...any) {
	_, err := p.rows(fmt.Sprintf(format, args...))
	must(p.b, err)
}

// fill copies a table of a ledger, in one transaction so that an interrupted run leaves no part.
func (p postgres) fill(t copied, from ledger) {
	// Under any other collation, PostgreSQL cannot find a prefix in an index.
	p.run("BEGIN; %s", strings.ReplaceAll(t.definition(), " text", ` text COLLATE "C"`))
	r, w := io.Pipe()
	defer r.Close()
	go func() { w.CloseWithError(from.copyTo(w, "SELECT "+quoted(t.columns...)+" FROM "+t.name)) }()
	_, err := p.CopyFrom(p.b.Context(), r, "COPY "+t.name+" FROM STDIN FREEZE")
	must(p.b, err)
	for columns := range strings.FieldsSeq(t.indexes) {
		p.run("CREATE INDEX ON %s (%s)", t.name, columns)
	}
	p.run("COMMIT")
	p.run("VACUUM ANALYZE %s", t.name)
}

type ledger struct {
	*node.Ledger
	b testing.TB
}

// openLedger opens a ledger, and first writes the books if it is new.
func openLedger(b testing.TB, dir string, books Books) ledger {
	b.Setenv("JUNO_QUERY_TIME", "1h") // for the copies of whole tables
	open := func() ledger {
		l, err := node.Open(dir, node.Options{})
		must(b, err)
		b.Cleanup(func() { must(b, l.Close()) })
		return ledger{l, b}
	}
	if _, missing := os.Stat(dir); missing != nil {
		options := datadir.Options{Clients: []string{"operator"}}
		_, err := oldrules.Create(dir, options, baselineRules)
		must(b, err)
		l := open()
		commands, statement := books.CommandsAndStatement()
		l.apply(commands)
		must(b, l.Close())
		importer := exec.Command(ownProgram(b), "import", dir, "-", "--account", Savings,
			"--currency", "USD")
		importer.Stdin = strings.NewReader(statement)
		usageOf(b, importer)
	}
	return open()
}

// apply submits commands of the operator in batches.
func (l ledger) apply(commands []string) {
	client, err := l.Client("operator")
	must(l.b, err)
	for texts := range slices.Chunk(commands, 2000) {
		outcomes, err := client.SubmitEach(l.b.Context(), texts, juno.Batch, nil)
		must(l.b, err)
		for i, o := range outcomes {
			refused := o.Result.Status != juno.StatusOK
			if o.Err != nil || refused != strings.Contains(texts[i], Unknown) {
				l.b.Fatalf("%s: %v, %s", texts[i], o.Err, o.Result.Message)
			}
		}
	}
}

func (l ledger) awaitIdle() { process{l.b, os.Getpid()}.awaitIdle() }

var copyEscapes = strings.NewReplacer(`\`, `\\`, "\t", `\t`, "\n", `\n`)

// copyTo writes the rows of a query in the text format of COPY.
func (l ledger) copyTo(w io.Writer, text string) error {
	rows, err := l.Query(l.b.Context(), juno.Query{Text: text})
	if err != nil {
		return err
	}
	defer rows.Close()
	buffer := bufio.NewWriter(w)
	var cells []string
	for row, more := rows.Next(); more; row, more = rows.Next() {
		cells = cells[:0]
		for _, v := range row {
			cell := `\N`
			if v.Kind != juno.Null {
				cell = copyEscapes.Replace(v.Plain())
			}
			cells = append(cells, cell)
		}
		fmt.Fprintln(buffer, strings.Join(cells, "\t"))
	}
	return errors.Join(rows.Err(), buffer.Flush())
}
