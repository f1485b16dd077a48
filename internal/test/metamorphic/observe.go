package metamorphic

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"juno"
	"juno/internal/books/handover"
	"juno/internal/query"
	"juno/internal/serve/backend"
	executors "juno/internal/test/reference"
)

// observation has the sorted rows of queries and files.
type observation map[string][]string

// lacksHistory replaces the rows of a result that says that it lacks entries.
var lacksHistory = []string{"lacks history"}

// compare requires the same rows, except where a result says that it lacks entries.
func (p property) compare(wantName string, want observation, gotName string, got observation) {
	for _, key := range slices.Sorted(maps.Keys(want)) {
		a, b := want[key], got[key]
		if !slices.Equal(a, b) && !slices.Equal(a, lacksHistory) && !slices.Equal(b, lacksHistory) {
			p.failf("%s\nonly in %s:\n%sonly in %s:\n%s", key, wantName, surplus(a, b), gotName,
				surplus(b, a))
		}
	}
}

// surplus returns the first rows of a that b lacks.
func surplus(a, b []string) (lines string) {
	a = slices.Clone(a)
	for _, row := range b {
		if i := slices.Index(a, row); i >= 0 {
			a = slices.Delete(a, i, i+1)
		}
	}
	for _, row := range a[:min(len(a), 5)] {
		lines += "  " + row + "\n"
	}
	return lines
}

// changeColumn matches the columns that are NULL, with a note, while the history is being rebuilt.
var changeColumn = regexp.MustCompile(`updated_index|updated_at|set_index`)

// commitDay matches the dates that are later than a script's ordinary dates, and earlier than its
// distant ones.
var commitDay = regexp.MustCompile(`20(2[6-9]|[3-8]\d)-\d\d-\d\d`)

// normalize sorts rows, and hides the commit day, because midnight may pass between two runs.
func normalize(rows []string) []string {
	for i, row := range rows {
		rows[i] = commitDay.ReplaceAllLiteralString(row, "today")
	}
	slices.Sort(rows)
	return rows
}

// csvRows returns the rows under a header, without some columns.
func csvRows(text []byte, without []string) (rows []string) {
	records := must(csv.NewReader(bytes.NewReader(text)).ReadAll())
	for _, record := range records[1:] {
		var cells []string
		for i, cell := range record {
			if !slices.Contains(without, strings.TrimPrefix(records[0][i], "\ufeff")) {
				cells = append(cells, cell)
			}
		}
		rows = append(rows, strings.Join(cells, "|"))
	}
	return normalize(rows)
}

// schema returns the tables. The setup has deployed the only contract before it is first called.
func (w *world) schema() juno.Schema {
	if w.tables.Tables == nil {
		w.tables = must(w.backend(operator).Schema(w.ctx))
	}
	return w.tables
}

// query returns the rows of a query, and whether it says that it lacks entries. It waits for a node
// that is reading them from its archive.
func (w *world) query(ledger backend.Queried, q juno.Query) (all []string, lacks bool, err error) {
	await("the archived history", func() bool {
		all, lacks, err = w.queryOnce(ledger, q)
		noted := lacks && !w.shortened && changeColumn.MatchString(q.Text)
		return !noted && !query.Unavailable(err) && !errors.Is(err, juno.ErrBusy)
	})
	if _, missing := query.AsMissingHistory(err); missing {
		lacks = true
	}
	if err != nil {
		err = fmt.Errorf("%s: %w", q.Text, err)
	}
	return normalize(all), lacks, err
}

func (w *world) queryOnce(ledger backend.Queried, q juno.Query) (all []string, _ bool, _ error) {
	rows, err := ledger.Query(w.ctx, q)
	if err != nil {
		return nil, false, err
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		cells := make([]string, len(row))
		for i := range row {
			cells[i] = row[i].Plain()
		}
		all = append(all, strings.Join(cells, "|"))
	}
	return all, query.Wrap(rows).Lacks() > 0, rows.Err()
}

// observe runs queries after an entry; 0 stands for the newest.
func (w *world) observe(ledger backend.Queried, at juno.Index, queries []string) observation {
	o := observation{}
	for _, text := range queries {
		rows, lacks, err := w.query(ledger, juno.Query{Text: text, At: at})
		switch {
		case lacks && !w.shortened:
			sameResults.failf("%s lacks history, which no setting allows: %v", text, err)
		case lacks:
			o[text] = lacksHistory
		default:
			o[text] = must(rows, err)
		}
	}
	return o
}

// remember reads a random quarter of a node's tables, with positions. The result requires that a
// ledger has the same rows after the same entry.
func (w *world) remember(n *instance) func(name string, ledger backend.Queried) {
	queries := slices.DeleteFunc(scans(w.sources(perLedger), perLedger),
		func(string) bool { return w.rand.IntN(4) > 0 })
	if w.rules >= juno.RulesJournal {
		queries = append(queries, oneOf(w.rand, columnQueries...))
	}
	at := w.catchUp()
	want, original := w.observe(n, at, queries), fmt.Sprintf("%s at entry %d", n.path, at)
	return func(name string, ledger backend.Queried) {
		sameResults.compare(original, want, name, w.observe(ledger, at, queries))
	}
}

// observeAll returns everything that is the same in all configurations.
func (w *world) observeAll(seed uint64) observation {
	w.catchUp()
	sources := w.sources(everywhere)
	queries := slices.Concat(scans(sources, everywhere),
		drawQueries(rand.New(rand.NewPCG(seed, 0)), sources, everywhere, 6))
	o := w.observe(w.nodes[0], 0, queries)
	for _, text := range queries {
		if w.shortened { // the first retained entry may move meanwhile
			break
		}
		_, err := executors.Compare(w.ctx, w.nodes[0], juno.Query{Text: text}, executors.Small)
		if err != nil {
			samePlans.failf("%v", err)
		}
	}
	o["the feed"], o["the audit package"] = lacksHistory, lacksHistory
	// A cluster has its whole history if two nodes do, because two must agree on a result.
	whole := slices.DeleteFunc(w.running(), func(n *instance) bool {
		return w.shortened && (n.Dropped() > 0 || n.retention == "certified")
	})
	if len(whole) >= min(2, len(w.nodes)) {
		o["the feed"], o["the audit package"] = w.feed(), w.auditPackage()
	}
	return o
}

// feed returns the journal entries of the change feed and its events of pending entries, numbered.
func (w *world) feed() []string {
	check(w.backend(operator).AwaitExecuted(w.ctx, w.catchUp()))
	var journal, pending, changes []string
	const path = "/v1/entries?limit=100000&journal=all&pending=all"
	text := w.request(operator, http.MethodGet, path, nil)
	w.checkFeed(text)
	w.checkHistory()
	for line := range bytes.Lines(text) {
		var e struct {
			Journal, Pending []map[string]any
			Changes          []map[string]any `json:"pending_changes"`
		}
		check(json.Unmarshal(line, &e))
		for _, fields := range e.Journal {
			delete(fields, "entry")
			delete(fields, "reverses")
			journal = append(journal, fmt.Sprint(len(journal), fields))
		}
		for _, fields := range e.Pending {
			pending = append(pending, fmt.Sprint(len(pending), fields))
		}
		for _, fields := range e.Changes {
			fields["expires_at"] = fields["expires_at"] != nil
			changes = append(changes, fmt.Sprint(len(changes), fields))
		}
	}
	return normalize(slices.Concat(journal, pending, changes))
}

// auditPackage writes and verifies a package, and returns the rows of its files about money.
func (w *world) auditPackage() (rows []string) {
	path, b := w.newPath("audit"), w.backend(operator)
	period := must(handover.ParsePeriod("2024-03-01", "2098-12-31"))
	period.Zone = "UTC"
	progress := func(string, int, int) {}
	must(handover.Write(w.ctx, b, path, handover.Options{Period: period, Progress: progress}))
	must(handover.Verify(w.ctx, path, b.Genesis().ID(), progress))
	const files = "journal opening_balances closing_balances control_totals income_statement " +
		"balance_sheet closing_postings entry_tags prices"
	for name := range strings.FieldsSeq(files) {
		text := must(os.ReadFile(filepath.Join(path, name+".csv")))
		rows = append(rows, csvRows(text, []string{"committed_at", "log_index", "entry"})...)
	}
	return rows
}
