package db

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/store"
	"juno/db/internal/views"
	"juno/db/sql"
	"juno/internal/access/budget"
	sqlquery "juno/internal/query"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// answerOf returns the rows of a query, or its error, and the index that it was read at.
func answerOf(t *testing.T, e *sql.Engine, q juno.Query) (string, juno.Index) {
	t.Helper()
	return answerAfter(t, e, q, math.MaxInt64)
}

// answerAfter is answerOf that shows the entries after an index as uncommitted.
func answerAfter(t *testing.T, e *sql.Engine, q juno.Query, at juno.Index) (string, juno.Index) {
	t.Helper()
	reference.Check(t.Context(), t, e, q, reference.Small)
	rows, err := e.Query(t.Context(), q)
	if err != nil {
		return "error: " + err.Error(), 0
	}
	defer rows.Close()
	var b strings.Builder
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		for i, v := range row {
			switch c := rows.Columns()[i]; {
			case c.Kind == juno.LogIndex && !strings.HasPrefix(c.Name, "valid_"):
				if v.Integer > int64(at) {
					v = juno.Value{}
				}
			case c.Name == "transfer_id" || c.Name == "payment_id":
				var index, op juno.Index
				if n, _ := fmt.Sscanf(v.Text, "%d.%d", &index, &op); n == 2 && index > at {
					v.Text = fmt.Sprintf("uncommitted:%d:%d.%d", rows.Head().Time, index-at, op)
				}
			}
			if v.Kind == juno.Integer {
				fmt.Fprint(&b, v.Integer)
			}
			b.WriteString(v.Text + "|")
		}
		b.WriteString("\n")
	}
	if err := rows.Err(); err != nil {
		return "error: " + err.Error(), 0
	}
	return b.String(), rows.Head().Index
}

// committedTables never show uncommitted writes.
var committedTables = []string{
	"log", "commands", "proofs", "nodes", "snapshots", "evidence", "denied",
}

// rehearsal compares what queries show of uncommitted writes with what they show after the commit.
type rehearsal struct {
	*bookDraw
	t      *testing.T
	ledger *Ledger
	engine *sql.Engine
	// asked are questions with writes, to be asked again when the log has gone another way.
	asked   []juno.Query
	answers []string
}

func newRehearsal(t *testing.T, d *bookDraw) *rehearsal {
	r := &rehearsal{bookDraw: d, t: t, ledger: mustOpen(t, d.options(t.TempDir()))}
	// With a clock that is behind, now() is the time of the newest entry, committed or not.
	engine, err := sql.New(r.ledger, sql.Options{Now: func() juno.Millis { return 0 }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { engine.Close() })
	r.engine = engine
	r.catchUp()
	return r
}

func (r *rehearsal) catchUp() []juno.Result {
	return mustApply(r.t, r.ledger, r.log.entries[r.ledger.Applied():]...)
}

// ask attaches a command to queries, with the time that the next entry will have.
func (r *rehearsal) ask(command string, queries []string) (answers []string) {
	return r.askWith(sqlquery.Writes{Command: command}, queries)
}

func (r *rehearsal) askWith(w sqlquery.Writes, queries []string) (answers []string) {
	at := r.log.LastIndex()
	w.Client, w.Time = "alice", r.time+3
	for _, text := range queries {
		q := w.Attach(juno.Query{Text: text, At: at})
		answer, head := answerOf(r.t, r.engine, q)
		if head != at && head != 0 {
			r.t.Fatalf("%s: read at %d, the snapshot is %d", text, head, at)
		}
		answers = append(answers, answer)
		if r.Intn(4) == 0 {
			r.asked, r.answers = append(r.asked, q), append(r.answers, answer)
		}
	}
	return answers
}

// commit asks, commits the command and asks again. It reports whether the command was applied.
func (r *rehearsal) commit(command string, queries []string) bool {
	r.t.Helper()
	return r.commitWrites(sqlquery.Writes{Command: command}, queries)
}

// commitWrites is commit for any writes. Only their last step may be refused.
func (r *rehearsal) commitWrites(w sqlquery.Writes, queries []string) bool {
	r.t.Helper()
	before, start, snapshot := r.askWith(w, queries), r.time, r.log.LastIndex()
	for _, s := range w.All() {
		r.time = start
		r.text("%s", s.Command)
	}
	at, result := r.log.LastIndex(), r.catchUp()[len(w.All())-1]
	for i, text := range queries {
		want := "error: " + sqlquery.Refusal(result.Code, result.Message).Error()
		if result.Status == juno.StatusOK {
			want, _ = answerAfter(r.t, r.engine, juno.Query{Text: text, At: at}, snapshot)
			if strings.HasPrefix(want, "error: ") {
				r.t.Fatalf("%s: %s", text, want)
			}
		}
		if before[i] != want {
			r.t.Fatalf("entry %d, %s\n%s\nbefore the commit:\n%s\nafter it:\n%s", at, w.Command,
				text, before[i], want)
		}
	}
	return result.Status == juno.StatusOK
}

// askAgain checks that nothing that was committed after a snapshot shows in it.
func (r *rehearsal) askAgain() {
	for i, q := range r.asked {
		if got, _ := answerOf(r.t, r.engine, q); got != r.answers[i] {
			r.t.Fatalf("%s at %d\nat first:\n%s\nlater:\n%s", q.Text, q.At, r.answers[i], got)
		}
	}
}

// group returns a random group of every kind of statement.
func (r *rehearsal) group() string {
	var all []string
	for range 1 + r.Intn(4) {
		name := fmt.Sprintf("%s%d", []string{"a", "income:", "zz"}[r.Intn(3)], r.Intn(999))
		var text string
		switch r.Intn(15) {
		case 0:
			text = fmt.Sprintf(`Open %q kind expense tag "t" "1"`, name)
		case 1:
			text = fmt.Sprintf(`Open %q; Post debit "plain" 2 USD, credit %[1]q 2 USD`, name)
		case 2:
			text = fmt.Sprintf(
				`Post ref %q debit "plain" 2 USD, credit "income" 2 USD; Reverse %[1]q`, name)
		case 3:
			known := query(r.t, r.engine, "SELECT reference FROM journal "+
				"WHERE reference IS NOT NULL AND reversed_by IS NULL AND reverses IS NULL")
			text = fmt.Sprintf(`Reverse %q date %s`, known[r.Intn(len(known))], r.day())
		case 4:
			text = fmt.Sprintf(`Post run (tally.add! "k%d" %d)`, r.Intn(6), r.Intn(99))
		case 5:
			text = fmt.Sprintf(`Post run (tally.drop! "k%d")`, r.Intn(6))
		case 6:
			text = fmt.Sprintf(`SetAccount %q tag "t" %q`, r.account(), name)
		case 7:
			text = fmt.Sprintf("Do %q", "transfer(plain->"+juno.QuoteName(r.account())+", 2 USD)")
		case 8:
			text = fmt.Sprintf("Do %q", labelled("plain", "income", fmt.Sprint("r", r.Intn(600))))
		case 9:
			text = fmt.Sprintf(`Do "CreateCurrency C%d 2"; Do "CreateAccount n%[1]d"`, r.Intn(999))
		default:
			text = r.post()
		}
		all = append(all, text)
	}
	return "Group { " + strings.Join(all, "; ") + " }"
}

// queries returns a scan of every table that shows uncommitted writes, and lookups.
func (r *rehearsal) queries() []string {
	at, day, account := r.log.LastIndex(), r.day(), r.account()
	var all []string
	for _, name := range query(r.t, r.engine, "SELECT name FROM tables "+
		"WHERE ifnull(usage, '') NOT LIKE '%(%' AND name NOT IN ('trial', 'columns')") {
		if slices.Contains(committedTables, name) {
			continue
		}
		text := fmt.Sprintf("SELECT * FROM %s", name)
		if slices.Contains(query(r.t, r.engine, "SELECT table_name FROM columns WHERE name = "+
			"'log_index' AND table_name = '"+name+"'"), name) {
			all = append(all, text+" ORDER BY log_index DESC LIMIT 12")
			text += fmt.Sprintf(" WHERE log_index > %d", at-9)
		}
		all = append(all, text)
	}
	if !slices.Contains(all, "SELECT * FROM tally.rows") || len(all) < 20 {
		r.t.Fatalf("tables are missing: %q", all)
	}
	fill := strings.NewReplacer("$day", "'"+day+"'", "$account", "'"+account+"'",
		"$at", fmt.Sprint(at), "$time", "'"+(r.time+3).String()+"'",
		"$own", fmt.Sprintf("a.log_index > %d", at),
		"$newest", "ORDER BY log_index DESC")
	for text := range strings.Lines(pendingLookups) {
		all = append(all, fill.Replace(text))
	}
	return all
}

const pendingLookups = `SELECT * FROM accounts WHERE name = $account
SELECT balance, version FROM accounts WHERE name = $account AND currency = 'USD'
SELECT * FROM accounts WHERE name >= 'assets:a' AND name < 'j'
SELECT b.* FROM postings a JOIN accounts b ON b.name = a.account WHERE $own
SELECT * FROM accounts_history WHERE name = $account
SELECT * FROM accounts_history WHERE name = 'plain' AND currency = 'USD' $newest
SELECT * FROM postings WHERE account = $account $newest LIMIT 9
SELECT * FROM postings WHERE account = $account AND date >= $day
SELECT * FROM transfers WHERE target = $account
SELECT * FROM transfers WHERE committed_at >= $time
SELECT count(*) FROM transfers WHERE committed_at < $time
SELECT b.* FROM journal a CROSS JOIN journal b USING (reference) WHERE $own
SELECT b.* FROM journal a CROSS JOIN journal b USING (date) WHERE $own
SELECT log_index, reversed_by FROM journal WHERE reversed_by > $at
SELECT log_index, reversed_by FROM journal WHERE reversed_by IS NULL
SELECT log_index, reversed_by FROM journal WHERE reversed_by IS NOT NULL
SELECT * FROM postings a JOIN journal_tags USING (log_index, entry) WHERE $own ORDER BY 1, 2, key
SELECT b.* FROM postings a CROSS JOIN transfers b USING (transfer_id) WHERE $own
SELECT b.* FROM transfers a CROSS JOIN transfers b USING (payment_id) WHERE $own
SELECT balance(account, log_index, currency) FROM postings a WHERE $own
SELECT count(*) FROM transfers WHERE committed_at <= now()
SELECT * FROM journal_tags WHERE key = 'k1'
SELECT b.* FROM journal_tags a CROSS JOIN journal_tags b USING (key, value) WHERE $own
SELECT * FROM balances($day)
SELECT * FROM balances('2100-01-01')
SELECT * FROM balance_sheet($day)
SELECT * FROM income_statement($day, '2100-01-01')
SELECT * FROM account_statement('assets', $day, '2100-01-01')
SELECT * FROM statement($account, $at - 20)
SELECT * FROM statement($account, $at, $at + 2)
SELECT balance(account, $at + 1, currency) FROM postings a WHERE $own
SELECT hopper('tally.sum', '', 9), now()
SELECT * FROM accounts AS OF $at
EXPLAIN CALL Post debit "plain" 1 USD, credit "income" 1 USD AS alice`

// TestPendingWritesReadAsCommitted: given the commit time, every row is the same before and after
// the commit, but for its positions. The snapshots lie on both sides of the end of a block.
func TestPendingWritesReadAsCommitted(t *testing.T) {
	testenv.Slow(t)
	for seed := range int64(testenv.Size(t, 1, 3)) {
		const rounds = 14
		d := randomBooks(seed, 40)
		d.text("%s", tally("  "))
		for d.log.LastIndex() < store.TimeBlock-rounds/2 {
			d.log.append(d.entry(juno.EntryNoop, nil))
		}
		r, applied := newRehearsal(t, d), 0
		for range rounds {
			if r.Intn(4) == 0 {
				r.time += 86_400_000
			}
			queries := r.queries()
			r.ask(r.group(), queries[r.Intn(len(queries)):]) // rolled back
			command := r.group()
			if r.log.LastIndex() == store.TimeBlock-1 {
				command = `Group { Post date 2023-11-01 tag "k1" "v1" ` +
					`debit "plain" 1 USD, credit "income" 1 USD }`
			}
			if r.commit(command, queries) {
				applied++
			}
		}
		if r.askAgain(); applied < rounds/2 {
			t.Errorf("seed %d: only %d of %d groups were applied", seed, applied, rounds)
		}
	}
}

// steps returns about n random steps that apply, of which some are replays.
func (r *rehearsal) steps(n int) (w sqlquery.Writes) {
	w.Client, w.Time = "alice", r.time+3
	for range n {
		command := []string{r.group(), r.post(), r.posted[r.Intn(len(r.posted))]}[r.Intn(3)]
		w.Steps = append(w.Steps, sqlquery.Step{Command: command})
		got, _ := answerOf(r.t, r.engine, w.Attach(juno.Query{Text: "SELECT 1"}))
		if got != "1|\n" {
			w.Steps = w.Steps[:len(w.Steps)-1]
		}
	}
	return w
}

// TestPendingStepsReadAsCommitted: the same holds for many steps, also if they fill index blocks.
func TestPendingStepsReadAsCommitted(t *testing.T) {
	testenv.Slow(t)
	for seed := range int64(testenv.Size(t, 1, 3)) {
		d := randomBooks(seed, 40)
		d.text("%s", tally("  "))
		for d.log.LastIndex() < store.TimeBlock-20 {
			d.log.append(d.entry(juno.EntryNoop, nil))
		}
		r := newRehearsal(t, d)
		for _, n := range []int{8, 50, 8} {
			w := r.steps(n)
			for i := 0; i < store.TimeBlock && n == 50; i++ {
				text := payment(`tag "k1" "v" date `+r.day(), "plain", "income", i)
				w.Steps = append(w.Steps, sqlquery.Step{Command: text})
			}
			if !r.commitWrites(w, r.queries()) {
				t.Fatal("refused")
			}
		}
		w := sqlquery.Writes{Steps: stepsOf(tally("\t"), tally(" "), `Open "plain"`)}
		if r.commitWrites(w, []string{"SELECT 1"}) {
			t.Error("a refused step does not fail the query")
		}
		w.Steps = w.Steps[:2]
		r.commitWrites(w, []string{"SELECT * FROM modules", "SELECT * FROM tally.rows"})
		r.askAgain()
	}
}

// TestPendingWritesOfABusyAccount reads a long history, at its end and inside.
func TestPendingWritesOfABusyAccount(t *testing.T) {
	const pay = `Post debit "plain" 1 USD, credit "income" 1 USD`
	d := randomBooks(1, 0)
	for range 1022 {
		d.text(pay)
	}
	r := newRehearsal(t, d)
	queries := []string{
		"SELECT * FROM accounts",
		"SELECT * FROM accounts WHERE name = 'plain' AND currency = 'USD'",
		"SELECT * FROM accounts_history WHERE name = 'plain' AND log_index > 1020",
		"SELECT * FROM accounts_history WHERE name = 'plain' " +
			"ORDER BY log_index DESC LIMIT 9",
		"SELECT count(*), sum(delta) FROM accounts_history WHERE name = 'plain'",
	}
	for range 5 {
		if !r.commit(pay, queries) {
			t.Fatal("refused")
		}
	}
	r.askAgain()
	for _, text := range []string{queries[0], queries[1], queries[3]} {
		want, _ := answerAfter(t, r.engine, juno.Query{Text: text, At: 501}, 500)
		w := sqlquery.Writes{Client: "alice", Command: pay, Time: r.log.entries[500].Time}
		if got, _ := answerOf(t, r.engine, w.Attach(juno.Query{Text: text, At: 500})); got != want {
			t.Errorf("%s in the past\n got %s\nwant %s", text, got, want)
		}
	}
	for _, text := range queries[1:] { // the real entry 501 must not show through other writes
		q := juno.Query{Text: text, At: 500}
		want, _ := answerOf(t, r.engine, q)
		if got, _ := answerOf(t, r.engine, attach(q, "alice", `Open "x"`)); got != want {
			t.Errorf("%s beside other writes\n got %s\nwant %s", text, got, want)
		}
	}
}

// TestPendingWritesOnARestoredLedger begins at the oldest state that is held.
func TestPendingWritesOnARestoredLedger(t *testing.T) {
	d := randomBooks(2, 20)
	at := d.log.LastIndex()
	const pay = `Post ref "p" date 2100-01-01 debit "plain" 1 USD, credit "income" 1 USD`
	w := sqlquery.Writes{Client: "alice", Command: pay, Time: d.text(pay).Time}
	e := mustEngine(t, restored(t, d.writer, at))
	for _, from := range []string{"accounts", "postings", "journal", "balances('2100-01-01')"} {
		q := juno.Query{Text: "SELECT * FROM " + from}
		want, _ := answerAfter(t, e, q, at)
		q.At = at
		if got, head := answerOf(t, e, w.Attach(q)); got != want || head != at || got == "" {
			t.Errorf("%s\n got %s\nwant %s", from, got, want)
		}
	}
}

// TestPendingDefinitions: currencies, modules and their tables exist for the transaction alone.
func TestPendingDefinitions(t *testing.T) {
	r := newRehearsal(t, &bookDraw{writer: newBookWriter(), Rand: randomBooks(1, 0).Rand})
	queries := []string{"SELECT * FROM currencies", "SELECT * FROM tables", "SELECT * FROM modules"}
	if !r.commit("CreateCurrency EUR 2", queries) { // on an empty ledger
		t.Fatal("refused")
	}
	r.asked, r.answers = nil, nil // At 0 is the head
	const read = "SELECT count(*) FROM tally.rows"
	if got := r.ask(tally(" "), []string{read}); got[0] != "0|\n" {
		t.Errorf("the new table: %s", got)
	}
	if got := queryError(t, r.engine, read); !strings.Contains(got, "no such table") {
		t.Errorf("outside the transaction: %q", got)
	}
	for _, indent := range []string{" ", "\t"} {
		deploy := fmt.Sprintf(`Group { Do %q; Do "(tally.add! \"k\" 1)" }`, tally(indent))
		if !r.commit(deploy, append(queries, read, "SELECT * FROM functions")) {
			t.Fatal("refused")
		}
	}
}

func TestPendingWritesAreNoEvidence(t *testing.T) {
	w, e := exampleBooks(t)
	const pay = `Group { Post ref "new" debit "assets:bank" 1 USD, credit "tax" 1 USD }`
	ask := func(text string) string {
		answer, _ := answerOf(t, e, attach(juno.Query{Text: text}, "alice", pay))
		return answer
	}
	same := []string{
		"SELECT last_index()", "SELECT \"check\", to_index, ok FROM verify_all()",
		"SELECT * FROM accounts AS OF last_index()", "SELECT * FROM postings AS OF 7",
		"SELECT * FROM commands WHERE client = 'alice' AND request_id = 1",
		fmt.Sprintf("SELECT * FROM journal AS OF TIMESTAMP '%s'", w.time),
	}
	for _, name := range committedTables {
		same = append(same, "SELECT *, as_of FROM "+name)
	}
	for _, text := range same {
		want, _ := answerOf(t, e, juno.Query{Text: text})
		if got := ask(text); got != want || strings.HasPrefix(got, "error") {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
	const uncommitted = "SELECT reference, log_index, committed_at FROM journal " +
		"WHERE log_index IS NULL"
	for text, want := range map[string]string{
		uncommitted:             "new||" + w.time.String() + "|\n",
		"SELECT balance('tax')": "13|\n",
		"SELECT * FROM accounts AS OF last_index() + 1": "is not committed yet",
	} {
		if got := ask(text); !strings.Contains(got, want) {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
	checkQueries(t, e, []queryCase{{"SELECT balance('tax')", "12"}})
	later := juno.Query{Text: same[5], At: 7} // the time of the last entry
	if got, _ := answerOf(t, e, attach(later, "alice", pay)); !strings.Contains(got,
		"after the transaction's snapshot, entry 7") {
		t.Errorf("a time after the snapshot: %s", got)
	}
}

func TestPendingWritesFail(t *testing.T) {
	_, e := exampleBooks(t)
	const pay = `Group { Post debit "a" 1 USD, credit "b" 1 USD }`
	q := juno.Query{Text: "SELECT 1"}
	_, err := e.Query(t.Context(), attach(q, "bob", pay))
	if code, message, _ := sqlquery.Refused(err); code != juno.CodeAuth ||
		!strings.Contains(message, "bob may not debit") {
		t.Errorf("another's account: %v", err)
	}
	_, err = e.Query(t.Context(), attach(q, "nobody", pay))
	if err == nil || !strings.Contains(err.Error(), `no client "nobody"`) {
		t.Errorf("an unknown client: %v", err)
	}
}

// TestPendingWritesAreBounded: executing and keeping them is part of the statement.
func TestPendingWritesAreBounded(t *testing.T) {
	l := newRehearsal(t, randomBooks(1, 0)).ledger
	var opens []string
	for i := range 500 {
		opens = append(opens, fmt.Sprintf(`Open "n%d"`, i))
	}
	w := &sqlquery.Writes{Client: "alice", Command: "Group { " + strings.Join(opens, "; ") + " }"}
	within := func(bytesMax int64) context.Context {
		a := &budget.Account{}
		a.Begin(nil, bytesMax, nil)
		t.Cleanup(a.End)
		return budget.WithAccount(t.Context(), a)
	}
	if err := l.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := l.views.NewView(within(views.PlainCommandBytes/2),
		l.Applied()).WithPending(w); err == nil {
		t.Error("executed without memory")
	}
	ctx, cancel := context.WithCancel(t.Context())
	source, err := l.views.NewView(ctx, l.Applied()).WithPending(w)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := source.View(within(50_000), l.Applied()+1); err == nil {
		t.Error("kept without memory")
	}
	cancel()
	if _, err := l.views.NewView(ctx, l.Applied()).WithPending(w); !errors.Is(err,
		context.Canceled) {
		t.Errorf("after cancellation: %v", err)
	}
}

// attach returns a copy of q that also sees the effects of a client's uncommitted command.
func attach(q juno.Query, client, command string) juno.Query {
	return sqlquery.Writes{Client: client, Command: command}.Attach(q)
}
