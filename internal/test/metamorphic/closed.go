package metamorphic

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/books/handover"
	"juno/internal/query"
)

// quarterEnds are the last days of the packages of a closing script.
var quarterEnds = []string{"2024-03-31", "2024-06-30", "2024-09-30", "2024-12-31"}

// closedReports are the reports of the year up to a closed day, which stands for DAY.
var closedReports = []string{
	"income_statement('2024-01-01', DAY)", "income_statement('2024-01-01', DAY, 'USD')",
	"balance_sheet(DAY, NULL, '2024-01-01')", "balance_sheet(DAY, 'USD')", "balances(DAY, 'USD')",
	"income_statement('2024-03-31', DAY, 'USD')", "conversions('2024-03-31', DAY, 'USD')",
	"income_statement_by('quarter', '2024-01-01', DAY, 'USD')",
	"income_statement_by('month', '2024-01-01', DAY)",
	"balance_sheet_by('quarter', '2024-01-01', DAY, 'USD')",
	"income_statement('2024-01-01', DAY, 'USD/EUR')", "balance_sheet(DAY, 'USD/EUR')",
	"trial_balance_for('2024-01-01', DAY)", "account_statement('sales', NULL, DAY)",
}

// drawClosingScript returns a script that closes a year quarter by quarter, among ordinary commands
// and many that could change a closed report.
func drawClosingScript(r *rand.Rand, rules uint8) (s script) {
	d := &draw{Rand: r, m: newModel()}
	add := func(st step) {
		m := *d.m
		st.predict(&m)
		if !m.undecided && !m.hasImminent() {
			st.seed, st.rules, *d.m = d.Uint64(), d.rules, m
			s = append(s, st)
		}
	}
	for d.rules < rules {
		d.rules++
		for _, st := range setup(d.rules) {
			add(st)
		}
	}
	add(step{client: operator, setup: true, commands: []command{
		always(`SetAccount "ann" kind expense`), always(`SetAccount "bob" kind income`),
	}})
	for _, end := range append(slices.Clip(quarterEnds), "") {
		for range 14 {
			d.client = oneOf(r, operator, operator, clients[1], limited)
			c := oneOf(r, d.post, d.post, d.reverse, d.tagClosing, d.tagClosing)()
			if d.client == operator && d.oneIn(3) {
				c = oneOf(r, d.price, d.setKind)()
			}
			if d.client == operator && d.oneIn(4) {
				c = d.exchangeSide()
			}
			if c.text == "" {
				add(d.commandStep(s))
			} else {
				add(step{client: d.client, commands: []command{c}})
			}
		}
		if end != "" {
			add(step{client: operator, commands: []command{closingOn(end)}})
		}
		if d.oneIn(3) {
			add(step{event: &events[d.IntN(len(events))]})
		}
	}
	return s
}

func (d *draw) tagClosing() command { return d.tagWith("closing") }

// conversions is the conversion account. The limited reader sees it, but not the till.
const conversions = limited + ":fx"

// exchangeSide draws one side of an exchange, whose other side has about its value.
func (d *draw) exchangeSide() command {
	currency, amount, date := "EUR", 1000, d.date()
	if d.oneIn(2) {
		currency, amount = "USD", -1080
	}
	p := []posting{
		{balanceKey{till, currency}, amount}, {balanceKey{conversions, currency}, -amount},
	}
	name, header := d.header(false)
	return journalEntry(name, "Post "+header+" date "+date+" "+postingsText(p), p, date)
}

func (d *draw) setKind() command {
	return always("SetAccount %q kind %s", oneOf(d.Rand, "sales", "ann", "bob", "fees"),
		oneOf(d.Rand, "income", "expense", "liability", "equity"))
}

// closedReport is the rows that a query gave right after a close.
type closedReport struct {
	text string
	at   juno.Index
	rows []string
}

// runClosing runs a script. It compares the closed reports after every step, and writes the next
// package of a chain after each quarter of the steps, whether or not its period is closed.
func (w *world) runClosing(s script) {
	var reports []closedReport
	var paths []string
	var last *handover.Report
	for i := range s {
		closed := w.model.closed
		w.run(s[i : i+1])
		if w.shortened {
			return
		}
		if w.model.closed != closed {
			reports = append(reports, w.readClosed()...)
		}
		for _, r := range reports {
			w.checkClosed(r)
		}
		if (i+1)*len(quarterEnds) >= (len(paths)+1)*len(s) {
			from := "2024-01-01"
			if last != nil {
				from = last.NextDay().String()
			}
			period := must(handover.ParsePeriod(from, quarterEnds[len(paths)]))
			paths = append(paths, w.newPath("audit"))
			check(w.backend(operator).AwaitExecuted(w.ctx, w.catchUp()))
			last = must(handover.Write(w.ctx, w.backend(operator), paths[len(paths)-1],
				handover.Options{Period: period, After: last, Currency: "USD"}))
		}
	}
	w.checkPair("USD", "EUR")
	w.checkPair("EUR", "USD")
	w.checkChain(paths)
	w.checkResults(paths)
}

func (w *world) readClosed() (all []closedReport) {
	set := w.ask("SELECT set_index FROM settings WHERE name = 'closed_through'")
	at := juno.Index(must(strconv.Atoi(set[0])))
	for _, function := range closedReports {
		if w.model.closed < quarterEnds[0] && strings.Contains(function, quarterEnds[0]) {
			continue // its period would end before it begins
		}
		text := "SELECT * FROM " + strings.ReplaceAll(function, "DAY", "'"+w.model.closed+"'")
		all = append(all, closedReport{text, at, w.observe(w.nodes[0], at, []string{text})[text]})
	}
	return all
}

// checkClosed requires the same rows, or a warning that names an operator's restatement and the
// index at which the query still gives them.
func (w *world) checkClosed(r closedReport) {
	w.catchUp()
	ledger := &warningReader{node: w.nodes[0]}
	now, _, err := w.query(ledger, juno.Query{Text: r.text})
	if slices.Equal(must(now, err), r.rows) {
		return
	}
	warnings := strings.Join(ledger.warnings, "\n")
	// A report by periods may also name the closes of its earlier columns.
	named := regexp.MustCompile(fmt.Sprintf(`restated: entry (\d+), signed by %s, .* AS OF (%d) `,
		operator, r.at)).FindStringSubmatch(warnings)
	if named == nil {
		staysClosed.failf("%s, closed at %d, has the warnings %q\nonly as closed:\n%sonly now:\n%s",
			r.text, r.at, warnings, surplus(r.rows, now), surplus(now, r.rows))
	}
	if len(w.ask("SELECT 1 FROM restatements WHERE log_index = "+named[1])) == 0 {
		staysClosed.failf("restatements lacks entry %s", named[1])
	}
	staysClosed.compare("as closed", observation{r.text: r.rows}, "AS OF the close",
		observation{r.text: w.ask(r.text + " AS OF " + named[2])})
}

// warningReader queries a node, and keeps the warnings of the last query.
type warningReader struct {
	node     *instance
	warnings []string
}

// Query implements backend.Queried.
func (r *warningReader) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	rows, err := r.node.Query(ctx, q)
	if err == nil {
		r.warnings = query.Wrap(rows).Warnings()
	}
	return rows, err
}

// checkChain requires that the packages verify together, and have each posting of the year once.
func (w *world) checkChain(paths []string) {
	if _, err := handover.VerifyChain(w.ctx, paths, handover.Checks{}); err != nil {
		staysClosed.failf("%v", err)
	}
	const text = "SELECT date, account, currency, iif(side = 'D', amount, NULL), " +
		"iif(side = 'C', amount, NULL), log_index, entry FROM postings WHERE date < '2025-01-01'"
	omitted := strings.Fields("line_number entry_number reference memo actor committed_at")
	var listed []string
	for _, path := range paths {
		for _, name := range []string{"journal.csv", "backdated_entries.csv"} {
			file := must(os.ReadFile(filepath.Join(path, name)))
			listed = append(listed, csvRows(file, omitted)...)
		}
	}
	staysClosed.compare("the ledger", observation{text: w.ask(text)}, "the packages",
		observation{text: normalize(listed)})
}
