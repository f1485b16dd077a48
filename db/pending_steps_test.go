package db

import (
	"context"
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/access/budget"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
	"juno/internal/command/replay"
	sqlquery "juno/internal/query"
	"juno/internal/test/testenv"
)

// stepBooks is a ledger under juno.RulesAtomic, to which alice writes.
type stepBooks struct {
	*writer
	t      testing.TB
	ledger *Ledger
	engine *sql.Engine
}

func newStepBooks(t testing.TB, open bool, commands ...string) *stepBooks {
	w := newBookWriter()
	w.genesis.Open, w.genesis.Contracts = open, juno.RulesAtomic
	w.log = newMemoryLog(juno.Pos{Hash: w.genesis.ID()})
	b := &stepBooks{writer: w, t: t, ledger: mustOpen(t, w.options(t.TempDir()))}
	b.engine = mustEngine(t, b.ledger)
	commands = append([]string{"CreateCurrency USD 2", `Open "bank" floor none`}, commands...)
	for _, text := range commands {
		if r := b.send(text); r.Status != juno.StatusOK {
			t.Fatalf("%s: %+v", text, r)
		}
	}
	return b
}

func (b *stepBooks) send(text string) juno.Result {
	return mustApply(b.t, b.ledger, b.text("%s", text))[0]
}

func (b *stepBooks) rows(ctx context.Context, q juno.Query) (all [][]juno.Value) {
	b.t.Helper()
	rows, err := b.engine.Query(ctx, q)
	if err != nil {
		b.t.Fatal(err)
	}
	defer rows.Close()
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		all = append(all, slices.Clone(row))
	}
	if err := rows.Err(); err != nil {
		b.t.Fatal(err)
	}
	return all
}

func (b *stepBooks) try(
	ctx context.Context, client string, from int, steps []sqlquery.Step,
) []sqlquery.Tried {
	b.t.Helper()
	w := sqlquery.Writes{Client: client, Steps: steps}
	all, err := sqlquery.ReadTried(b.rows(ctx, w.Try(from, 0)))
	if err != nil {
		b.t.Fatal(err)
	}
	return all
}

func (b *stepBooks) states(
	ctx context.Context, client string, names ...string,
) map[string]sqlquery.State {
	b.t.Helper()
	all, err := sqlquery.ReadStates(b.rows(ctx, sqlquery.States(client, names, 0)))
	if err != nil {
		b.t.Fatal(err)
	}
	return all
}

// stepsOf reads commands, and changes such as "+ a 5 b -5", which are in USD.
func stepsOf(texts ...string) (steps []sqlquery.Step) {
	for _, text := range texts {
		var s sqlquery.Step
		if rest, ok := strings.CutPrefix(text, "+"); !ok {
			s.Command = text
		} else {
			for pair := range slices.Chunk(strings.Fields(rest), 2) {
				amount, _ := juno.ParseAmount(pair[1])
				s.Changes = append(s.Changes,
					sqlquery.Change{Account: pair[0], Currency: "USD", Amount: amount})
			}
		}
		steps = append(steps, s)
	}
	return steps
}

// briefly returns the steps that have a report, each with its code, value or changes.
func briefly(all []sqlquery.Tried) string {
	var parts []string
	for _, t := range all {
		if first, replayed := replay.First(&t.Result); replayed {
			t.Result.Value = fmt.Sprint("replay ", first.Index)
		}
		parts = append(parts, fmt.Sprint(t.Step, ":", t.Result.Code, t.Result.Value))
		for _, c := range t.Changes {
			parts = append(parts, c.Account+"="+c.Amount.String())
		}
	}
	return strings.Join(parts, " ")
}

func payment(header, from, to string, amount int) string {
	return fmt.Sprintf("Post %s debit %q %d USD, credit %q %[3]d USD", header, from, amount, to)
}

func TestTrialOfSteps(t *testing.T) {
	b := newStepBooks(t, false, `Group { Open "a"; Open "b" }`,
		payment(`id "i" ref "r"`, "bank", "a", 10))
	pay := func(header string, amount int) string { return payment(header, "a", "b", amount) }
	const sweep = `(transfer! "a" "b" "USD" (balance "a" "USD"))`
	const loops = `(fold (lambda (s x) (fold (lambda (s y) (+ s 1)) s (range 0 %d))) ` +
		`0 (range 0 %d))`
	heavy, endless := fmt.Sprintf(loops, 99, 60), fmt.Sprintf(loops, 999, 999)
	for _, c := range []struct {
		from  int
		steps []string
		want  string
	}{
		{0, nil, ""},
		{0, []string{pay("", 6), pay("", 4)}, ""},
		{0, []string{pay("", 6), pay("", 5), `Open "a"`}, "1:E-FUNDS"},
		{
			0,
			[]string{pay(`ref "r"`, 9), pay(`id "i"`, 9), `Open "a"`, pay("", 10)},
			"0:E-REFERENCE 1:E-ID 2:E-ACCT-EXISTS",
		},
		{0, []string{"Group { " + pay("", 9) + `; Open "a" }`, pay("", 10)}, "0:E-ACCT-EXISTS"},
		{0, []string{`Group key "k" { Open "a" }`, `Group key "k" {Open "c"}`}, "0:E-ACCT-EXISTS"},
		{0, []string{pay(`ref "n"`, 1), pay(`ref "n"`, 1), pay("", 9)}, "1:E-REFERENCE"},
		{0, []string{payment(`ref "r"`, "bank", "a", 10), pay("", 11)}, "0:replay 4 1:E-FUNDS"},
		{1, []string{`Open "a"`, pay("", 11)}, "0:E-ACCT-EXISTS"},
		{1, []string{"(+ 1 2)", "(+ 3 4)"}, "1:7"},
		{0, []string{pay("", 3), sweep, `Reverse "r"`}, "1: a=-7 b=7 2:E-FUNDS"},
		{0, []string{`Reverse "r"`}, "0: bank=10 a=-10"},
		{1, []string{"+ a 5 a 1 b 20", sweep, `(balance "b" "USD")`}, "1: a=-16 b=16 2:36.0"},
		{1, []string{"+ a -11", sweep}, "0:E-FUNDS"},
		{1, []string{"+ a -10", pay("", 1)}, "1:E-FUNDS"},
		{1, []string{"+ new 1", pay("", 99)}, "0:E-NOACCT"},
		{0, []string{`Open "new"`, "+ new 1", payment("", "new", "a", 1)}, ""},
		{2, []string{heavy, heavy}, ""},
		{0, []string{endless}, "0:E-GAS"},
	} {
		got := briefly(b.try(t.Context(), "alice", c.from, stepsOf(c.steps...)))
		if got != c.want {
			t.Errorf("%q from %d\n got %s\nwant %s", c.steps, c.from, got, c.want)
		}
	}
	all := b.try(t.Context(), "alice", 99, stepsOf(slices.Repeat([]string{heavy}, 99)...))
	if len(all) != 1 || all[0].Result.Code != juno.CodeBatch {
		t.Errorf("beyond the budget of a batch: %+v", all)
	}
	moves := b.try(t.Context(), "alice", 0, stepsOf(sweep))[0].Moves
	if r := b.send(fmt.Sprintf("Group expect moves %q { Do %q }", moves, sweep)); r.Code != "" {
		t.Errorf("with the moves of its trial: %+v", r)
	}
}

func TestChangesMakeAccountsOfAnOpenLedger(t *testing.T) {
	b := newStepBooks(t, true)
	read := juno.Query{Text: "SELECT name, balance, floor FROM accounts WHERE name IN ('x', 'y')"}
	ask := func(steps ...string) string {
		w := sqlquery.Writes{Client: "alice", Steps: stepsOf(steps...)}
		answer, _ := answerOf(t, b.engine, w.Attach(read))
		return answer
	}
	got, want := ask("+ x -2 y 3 y -1", "transfer(y->x, 1 USD)"), ask("transfer(x->y, 1 USD)")
	if got != want || want != "x|-1||\ny|1||\n" {
		t.Errorf("%q, want %q", got, want)
	}
	if got := ask("+ v:x 1"); !strings.Contains(got, "no account v:x") {
		t.Errorf("an account of the system: %s", got)
	}
}

// TestChangesTellNothingOfHiddenBalances: without funds, a ceiling says nothing either.
func TestChangesTellNothingOfHiddenBalances(t *testing.T) {
	b := newStepBooks(t, false, `Group { Open "own" owner "bob"; Open "hidden" ceiling 50 USD }`,
		payment("", "bank", "hidden", 45), payment("", "bank", "own", 9), `SetScope "bob" "own"`)
	own, _ := scope.New([]string{"own"})
	limited := scope.With(t.Context(), own.For("bob"))
	pay := func(amount int) string { return payment("", "own", "hidden", amount) }
	for _, c := range []struct {
		steps            []string
		ofLimited, ofAll string
	}{
		{[]string{pay(6)}, "0:E-CEILING", "0:E-CEILING"},
		{[]string{"+ hidden -1"}, "0:E-AUTH", ""},
		{[]string{"+ hidden 5", pay(1)}, "", "1:E-CEILING"},
		{[]string{"+ own 90", pay(99)}, "", "1:E-CEILING"},
		{[]string{`(balance "hidden" "USD")`}, "0:E-AUTH", "0:E-AUTH"},
	} {
		wanted := map[context.Context]string{limited: c.ofLimited, t.Context(): c.ofAll}
		for ctx, want := range wanted {
			if got := briefly(b.try(ctx, "bob", 0, stepsOf(c.steps...))); got != want {
				t.Errorf("%q, limited %v: %q, want %q", c.steps, ctx == limited, got, want)
			}
		}
	}
	for _, q := range []juno.Query{
		sqlquery.Writes{Client: "alice"}.Try(0, 0), sqlquery.States("alice", []string{"own"}, 0),
	} {
		if _, err := b.engine.Query(limited, q); err == nil {
			t.Error("a limited reader asks in the name of another client")
		}
	}
	narrow, _ := scope.New([]string{"own:x"})
	names := []string{"own", "own:x", "hidden", "absent", journal.Transit}
	for want, got := range map[int]map[string]sqlquery.State{
		4: b.states(t.Context(), "alice", names...), 2: b.states(t.Context(), "bob", names...),
		1: b.states(scope.With(t.Context(), narrow.For("bob")), "bob", names...),
	} {
		if _, ok := got["own:x"]; len(got) != want || !ok {
			t.Errorf("states %v, want %d", got, want)
		}
	}
	rows, err := b.engine.Query(limited, sqlquery.States("bob", nil, 0))
	if err != nil || rows.Head().Hash != (juno.Hash{}) || rows.Head().Index != b.log.LastIndex() {
		t.Fatalf("the head of a limited reader: %v, %v", rows, err)
	}
	rows.Close()
}

// randomMovement returns a command in any spelling. Many move nothing, or move it in a circle.
func randomMovement(r *rand.Rand, names []string) string {
	a, b, n := names[r.Intn(len(names))], names[r.Intn(len(names))], r.Intn(2)
	program := fmt.Sprintf(`(transfer! %q %q "USD" %d)`, a, b, n)
	all := []string{
		payment(fmt.Sprintf(`ref "r%d"`, r.Intn(30)), a, b, n),
		fmt.Sprintf("Post debit %q %d XXX, credit %q %[2]d XXX, credit %[1]q 0 USD", a, n, b),
		fmt.Sprintf("transfer(%s->%s, %d USD)", a, b, n),
		fmt.Sprintf("transfer(%s->%s->%[1]s, %[3]d USD)", a, b, n),
		fmt.Sprintf("AdjustAccount %s %d USD", a, r.Intn(3)-1),
		fmt.Sprintf(`##CODE(#transfer %q %q (%% %d 1) "l")`, a, b, n),
		fmt.Sprintf(`##CODE(let ((x (#transfer %q %q (%% %d 1) "l"))) x)`, a, b, n),
		fmt.Sprintf(`Reverse "r%d"`, r.Intn(30)),
		program, "Post run " + program, fmt.Sprintf("Group { Do %q }", program),
		fmt.Sprintf(`(do %s (transfer! %q %q "USD" %d))`, program, b, a, n),
		fmt.Sprintf(`(deposit! %q (withdraw! %q "USD" %d))`, b, a, n),
		fmt.Sprintf(`(deposit! %q (mint! "USD" %d))`, a, n),
		fmt.Sprintf(`(burn! (mint! "USD" %d))`, n),
		fmt.Sprintf(`SetAccount %q tag "t" "%d"`, a, n),
	}
	return all[r.Intn(len(all))]
}

// TestStateCoversWhatAnAccountShows: rows of an account change only together with its digest, and
// the precondition holds exactly while the digest stays.
func TestStateCoversWhatAnAccountShows(t *testing.T) {
	testenv.Slow(t)
	for seed := range int64(testenv.Size(t, 1, 4)) {
		b, r := newStepBooks(t, seed%2 == 1), rand.New(rand.NewSource(seed))
		names := []string{"bank", "a", "b", "sys:issuance"}
		shown := func(name string) string {
			return fmt.Sprint(b.rows(t.Context(), juno.Query{
				Args: juno.Args(juno.TextValue(name)),
				Text: "SELECT *, (SELECT count(*) FROM transfers " +
					"WHERE ?1 IN (source || '', target || '')), " +
					"(SELECT count(*) FROM postings WHERE account || '' = ?1) " +
					"FROM (SELECT 1) LEFT JOIN accounts ON name = ?1",
			}))
		}
		before, rows, changes := b.states(t.Context(), "alice", names...), map[string]string{}, 0
		for i := range 150 {
			text := randomMovement(r, names[:3])
			if i == 10 || i == 20 {
				text = fmt.Sprintf("Open %q floor none", names[i/10])
			}
			b.send(text)
			after := b.states(t.Context(), "alice", names...)
			for _, name := range names {
				now, changed := shown(name), after[name].Digest != before[name].Digest
				if last, ok := rows[name]; ok && now != last && !changed {
					t.Fatalf("seed %d: %s changes only the rows of %s", seed, text, name)
				}
				expect := fmt.Sprintf("Group expect %q state %q { }", name, before[name].Digest)
				if result := b.send(expect); (result.Code == juno.CodeConflict) != changed ||
					result.Code != "" && !changed {
					t.Fatalf("seed %d: after %s, %s: %+v", seed, text, expect, result)
				}
				if rows[name] = now; changed {
					changes++
				}
			}
			before = after
		}
		version := query(t, b.engine,
			"SELECT version FROM accounts WHERE name = 'a' AND currency = 'USD'")
		a := before["a"]
		if changes < 80 || !a.Exists || fmt.Sprint(a.Versions["USD"]) != version[0] {
			t.Errorf("seed %d: %d changes, a is %+v, version %s", seed, changes, a, version)
		}
	}
}

// payroll returns the books and the steps of n payments, each to its own account.
func payroll(t testing.TB, n int) (*stepBooks, []sqlquery.Step, []string) {
	var opens, names, payments, groups []string
	for i := range n {
		names = append(names, fmt.Sprintf("payee:%06d", i))
		opens = append(opens, fmt.Sprintf("Open %q", names[i]))
		header := fmt.Sprintf(`id "%032d" ref "payroll-2027-01-%06[1]d" memo "January"`, i)
		payments = append(payments, payment(header, "bank", names[i], 5))
	}
	for part := range slices.Chunk(opens, 1000) {
		groups = append(groups, "Group { "+strings.Join(part, "; ")+" }")
	}
	return newStepBooks(t, false, groups...), stepsOf(payments...), names
}

// TestLargestTransaction fits into the default memory of a statement, and into no small one.
func TestLargestTransaction(t *testing.T) {
	testenv.Slow(t)
	n := testenv.Size(t, 5000, juno.AtomicCommandsMax)
	b, steps, names := payroll(t, n)
	used := budget.Used()
	if got := b.try(t.Context(), "alice", 0, steps); len(got) != 0 {
		t.Errorf("refused: %+v", got[0])
	}
	if got := b.states(t.Context(), "alice", names...); len(got) != n || budget.Used() != used {
		t.Errorf("%d states; %d bytes are still counted", len(got), budget.Used()-used)
	}
	w := sqlquery.Writes{Client: "alice", Steps: steps}
	got, _ := answerOf(t, b.engine, w.Attach(juno.Query{Text: "SELECT count(*), " +
		"-balance('bank'), (SELECT count(*) FROM accounts WHERE balance = 5) FROM transfers"}))
	if want := fmt.Sprintf("%d|%d|%[1]d|\n", n, 5*n); got != want {
		t.Errorf("%q, want %q", got, want)
	}
	small, err := sql.New(b.ledger, sql.Options{MemoryBytesMax: 6 << 20})
	if err != nil {
		t.Fatal(err)
	}
	defer small.Close()
	for _, q := range []juno.Query{w.Try(0, 0), w.Attach(juno.Query{Text: "SELECT 1"})} {
		if got, _ := answerOf(t, small, q); !strings.Contains(got, "needs more memory") {
			t.Errorf("with little memory: %.80q", got)
		}
	}
}

func BenchmarkSteps(b *testing.B) {
	books, steps, names := payroll(b, 10_000)
	one := sqlquery.Writes{Client: "alice", Steps: stepsOf("+ bank -5 payee:000007 5")}
	one.Steps = append(one.Steps, steps[7])
	read := juno.Query{Text: "SELECT balance('bank')"}
	all := sqlquery.Writes{Client: "alice", Steps: steps}
	for _, c := range []struct {
		name  string
		query func() juno.Query
	}{
		{"try=1", func() juno.Query { return one.Try(1, 0) }},
		{"try=10000", func() juno.Query { return all.Try(0, 0) }},
		{"read=10000", func() juno.Query { return all.Attach(read) }},
		{"states=10000", func() juno.Query { return sqlquery.States("alice", names, 0) }},
	} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				books.rows(b.Context(), c.query())
			}
		})
	}
}
