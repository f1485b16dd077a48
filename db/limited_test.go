package db

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/sql"
	"juno/internal/access/scope"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// world is a ledger whose inside, the accounts of the limited client bob, depends on one seed, and
// whose outside depends on another one, too.
type world struct {
	*writer
	ledger        *Ledger
	engine        *sql.Engine
	shape, secret *rand.Rand
	outside       []string
	results       []juno.Result
}

var insideAccounts = []string{"bob", "bob:savings", "shared:bob"}

const notesModule = `(module %s operators (defrecord Note (text Text)) (deftable notes Note) ` +
	`(defpub note! ((k Text) (text Text)) Unit (insert! notes k (new Note (text text)))) ` +
	`(defpub held ((a Text)) Rat (balance a "USD")))`

func newWorld(t *testing.T, seed, variant uint64) *world {
	w := &world{
		writer: newBookWriter(), shape: rand.New(rand.NewPCG(seed, 0)),
		secret: rand.New(rand.NewPCG(seed, 1+variant)),
	}
	// Names that sort before, between and after those of the scope.
	w.outside = [][]string{
		{"ann", "bob2", "shared", "zed", "shared:bobby"},
		{"bob;", "shared:ann", "a", "bob x", "bo"},
	}[variant]
	w.text(`CreateCurrency USD 2`)
	w.text(`SetScope "bob" "bob" "shared:bob" "v:mine"`)
	w.text(`SetScope %q %q`, w.memo(), w.memo())
	w.text(`SetQuota "bob" 1 GiB`)
	w.text(notesModule, "mine")
	w.text(notesModule, "theirs")
	for i, name := range insideAccounts {
		w.text(`Open %q owner "bob" kind %s`, name, []string{"asset", "income", "expense"}[i])
		w.text(`AdjustAccount %s 1000 USD`, name)
	}
	for _, name := range w.outside {
		w.text(`Open %q kind asset floor none ceiling %d USD tag "t" %q`, name, 1e9+w.amount(),
			w.memo())
		w.text(`AdjustAccount %s %d USD`, name, 1000*w.amount())
	}
	for i := range 60 {
		w.step(i)
	}
	w.commit()
	w.ledger = mustOpen(t, w.smallBlocks(t.TempDir(), 16))
	w.results = mustApply(t, w.ledger, w.log.entries...)
	w.engine = mustEngine(t, tunedLedger{w.ledger, eagerLimits})
	return w
}

func (w *world) amount() int { return 1 + w.secret.IntN(1<<w.secret.IntN(16)) }

func (w *world) memo() string { return fmt.Sprint("hidden", w.amount()) }

func (w *world) other() string { return w.outside[w.secret.IntN(len(w.outside))] }

// asBob appends a command of bob.
func (w *writer) asBob(format string, args ...any) {
	operator := w.client
	w.client = testKey(3)
	w.text(format, args...)
	w.client = operator
}

func (w *world) step(i int) {
	in, n := insideAccounts[w.shape.IntN(len(insideAccounts))], 2+w.shape.IntN(20)
	x, part := w.amount(), 1+w.secret.IntN(n-1)
	switch kind := (i + w.shape.IntN(2)) % 12; kind {
	case 0:
		w.text(`Post ref %q date 2023-0%d-01 memo %q tag "k" %q `+
			`debit %q %d USD, credit %q %[6]d USD`, fmt.Sprint(w.memo(), "-", i),
			1+w.secret.IntN(9), w.memo(), w.memo(), w.other(), x, w.other())
	case 1: // one payer, and another payee
		w.text(`Post ref "in%d" date 2023-05-01 memo "pay" tag "k" "v" debit %q %d USD, `+
			`credit %q %d USD, credit %q %d USD`, i, w.other(), x+n, in, n, w.other(), x)
	case 2: // one payee, whose money is split among the payers
		w.text(`Post debit %q %d USD, debit %q %d USD, credit %q %d USD`,
			w.other(), part, w.other(), n-part, in, n)
	case 3: // whether it is one payee or several depends on an amount
		x *= w.secret.IntN(2)
		w.text(`Post debit %q %d USD, credit %q %d USD, credit %q %d USD`,
			w.other(), x+n, w.other(), x, in, n)
	case 4:
		w.text(`Group { Post memo %q debit %q %d USD, credit %q %[3]d USD; `+
			`Post ref "g%[5]d" debit %q %d USD, credit %q %[7]d USD }`,
			w.memo(), w.other(), x, w.other(), i, w.other(), n, in)
	case 5:
		w.text(`(do (transfer! %q %q "USD" %d) (transfer! %q "sink" "USD" 0))`,
			w.outside[0], in, n, w.outside[1]) // refused
		w.text(`(do (transfer! %q %q "USD" %d) (transfer! %q %q "USD" 1) (theirs.note! "%d" %q))`,
			w.outside[0], in, n, w.outside[1], w.other(), i, w.memo())
	case 6:
		w.text(`(#transfer %q %q (%% %d 1) "label")`, w.other(), w.other(), x)
		w.text(`transfer(%s->%s, %d USD)`, w.outside[2], in, n)
	case 7:
		w.text(`SetAccount %q tag "t" %q`, w.other(), w.memo())
		w.text(`(define-guard! %q operators)`, fmt.Sprint(w.memo(), "-", i))
	case 8:
		w.asBob(`Post ref "own%d" debit "bob" %d USD, credit "bob:savings" 1 USD, `+
			`credit "shared:bob" %d USD`, i, n, n-1)
	case 9: // the text of its own commands is the same, so the payee has one name
		w.text(`Group { Open "payee%d" floor none; `+
			`Post debit %q %d USD, credit "payee%[1]d" %[3]d USD }`, i, w.other(), x)
		w.asBob(`(do (transfer! %q "payee%d" "USD" %d) (mine.note! "%[2]d" "paid"))`, in, i, n)
		w.asBob(`Post debit %q %d USD, credit "payee%d" %[2]d USD`, in, n, i)
	case 10:
		w.asBob("ObserveAccounts")
	case 11:
		w.asBob(`(theirs.held "bob")`)
	}
}

// reader returns the context of bob, or of a token with his accounts.
func (w *world) reader(t *testing.T, token bool) context.Context {
	ctx, _ := w.ledger.AsReader(t.Context(), testKey(3).Public().ID())
	if token {
		ctx = scope.With(t.Context(), scope.From(ctx).For(""))
	}
	return ctx
}

func (w *world) ask(ctx context.Context, q juno.Query) (string, error) {
	if _, err := reference.Compare(ctx, w.engine, q, reference.Small); err != nil {
		panic(err) // callers take an error for a refusal
	}
	return w.askOnce(ctx, q)
}

// askOnce is ask without the reference executor, for tests that count reads.
func (w *world) askOnce(ctx context.Context, q juno.Query) (string, error) {
	rows, err := w.engine.Query(ctx, q)
	if err != nil {
		return "", err
	}
	defer rows.Close()
	var b strings.Builder
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		for _, v := range row {
			b.WriteString(v.Plain() + "|")
		}
		b.WriteString("\n")
	}
	return fmt.Sprint(b.String(), rows.Head().Index, scope.From(ctx).Limited() &&
		rows.Head().Hash != juno.Hash{}), rows.Err()
}

// probes returns statements over all that the schema has, and over all names of two worlds.
func probes(t *testing.T, a, b *world) (all []string) {
	names := slices.Concat(insideAccounts[:1], a.outside[:2], b.outside[:2], []string{"alice"})
	arguments := map[string][]string{
		"date": {"'2023-06-30'", "'2030-01-01'"}, "from, to": {"'2023-01-01', '2030-01-01'"},
		"index": {"1"}, "start": {"1, 2"}, "json": {"'[1]'"}, "": {""},
		"from, to, currency": {"'2023-01-01', '2030-01-01', 'USD'"},
		"unit, from, to": {
			"'year', '2023-01-01', '2024-12-31'", "'prior year', '2024-01-01', '2024-12-31', 'USD'",
		},
	}
	for _, name := range names {
		arguments["account"] = append(arguments["account"], "'"+name+"'")
		arguments["account, date"] = append(arguments["account, date"], "'"+name+"', '2030-01-01'")
	}
	for _, line := range query(t, a.engine, "SELECT name, usage FROM tables") {
		table, usage, _ := strings.Cut(line, "|")
		if _, list, isFunction := strings.Cut(usage, "("); isFunction {
			list, _, _ = strings.Cut(strings.TrimSuffix(list, ")"), "[")
			if arguments[strings.TrimSpace(list)] == nil {
				t.Fatalf("no arguments for %s", usage)
			}
			for _, args := range arguments[strings.TrimSpace(list)] {
				all = append(all, fmt.Sprintf("SELECT * FROM %s(%s)", table, args))
			}
			continue
		}
		from := "SELECT * FROM " + table
		all = append(all, from, from+" AS OF 45", "SELECT count(*) FROM "+table, "EXPLAIN "+from)
		for _, column := range query(t, a.engine,
			"SELECT name FROM columns WHERE type = 'text' AND table_name = '"+table+"'") {
			all = append(all, fmt.Sprintf("%s WHERE %q IN ('%s', 'in1', 'k') ORDER BY 1 DESC", from,
				column, strings.Join(names, "', '")),
				fmt.Sprintf("%s WHERE %q LIKE 'b%%'", from, column))
		}
	}
	for _, name := range names {
		all = append(all, fmt.Sprintf("SELECT balance('%s'), balance('%[1]s', 45, 'USD')", name),
			fmt.Sprintf("SELECT hopper('mine.held', '%s')", name),
			fmt.Sprintf("SELECT hopper('theirs.held', '%s')", name),
			fmt.Sprintf("EXPLAIN CALL ObserveAccount %s AS bob", name),
			fmt.Sprintf(`EXPLAIN CALL (balance %q "USD") AS alice`, name))
	}
	return append(all, "SELECT payload, description FROM log",
		"SELECT hopper('(supply \"USD\")')",
		"SELECT currency, sum(amount), count(DISTINCT source) FROM transfers GROUP BY currency",
		"SELECT p.op, c.client FROM postings p JOIN commands c USING (log_index)",
		`EXPLAIN CALL transfer(bob->payee9, 1 USD) AS bob`, `EXPLAIN CALL ObserveAccounts AS bob`,
		`EXPLAIN CALL (transfer! "bob" "payee9" "USD" 1) AS bob`)
}

func TestLimitedReadersCannotTellWhatIsOutside(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(testenv.Size(t, 1, 6)) {
		a, b := newWorld(t, seed, 0), newWorld(t, seed, 1)
		differ := 0
		for _, text := range probes(t, a, b) {
			plain := juno.Query{Text: text}
			for i, q := range []juno.Query{plain, plain, attach(plain, "bob", bobPays)} {
				x, errA := a.ask(a.reader(t, i == 1), q)
				y, errB := b.ask(b.reader(t, i == 1), q)
				if x, y = fmt.Sprint(x, errA), fmt.Sprint(y, errB); x != y ||
					strings.Contains(x, "hidden") {
					t.Fatalf("seed %d, reader %d: %s\n%s\n%s", seed, i, text, x, y)
				}
			}
			if strings.HasSuffix(text, " AS OF 45") {
				x, _ := a.ask(t.Context(), plain)
				if y, _ := b.ask(t.Context(), plain); x != y {
					differ++
				}
			}
		}
		if differ < 15 {
			t.Errorf("seed %d: only %d tables differ without a scope", seed, differ)
		}
		for i, e := range a.log.entries {
			if ask, _ := juno.AskOf(&e); ask.Key == testKey(3).Public().ID() &&
				a.results[i] != b.results[i] {
				t.Errorf("seed %d, entry %d: %+v\n%+v", seed, e.Index, a.results[i], b.results[i])
			}
		}
	}
}

const bobPays = `Post debit "bob" 3 USD, credit "payee9" 1 USD, credit "shared:bob" 2 USD`

func sorted(lines string) string {
	return strings.Join(slices.Sorted(strings.Lines(lines)), "")
}

func TestLimitedReadersSeeAllThatIsInside(t *testing.T) {
	w := newWorld(t, 0, 0)
	const own = " IN ('bob', 'bob:savings', 'shared:bob')"
	const posted = " (log_index, entry) IN (SELECT log_index, entry FROM postings WHERE account" +
		own + ")"
	for text, where := range map[string]string{
		"SELECT * FROM accounts":                                                "name" + own,
		"SELECT * FROM accounts AS OF 45":                                       "name" + own,
		"SELECT * FROM trial_balance":                                           "account" + own,
		"SELECT * FROM balances('2023-06-30')":                                  "account" + own,
		"SELECT name, balance, delta, log_index FROM accounts_history":          "name" + own,
		"SELECT log_index, op, side, balance_after, memo FROM postings":         "account" + own,
		"SELECT log_index, entry, reference, date, memo, tags FROM journal":     posted,
		"SELECT log_index, entry, key, value, tagged_index FROM journal_tags":   posted,
		"SELECT account, field, old_value, new_value FROM account_changes":      "account" + own,
		"SELECT * FROM commands":                                                "client = 'bob'",
		"SELECT * FROM entry_references":                                        "actor = 'bob'",
		"SELECT * FROM mine.notes":                                              "true",
		"SELECT * FROM account_statement('bob')":                                "true",
		"SELECT DISTINCT log_index, source FROM transfers WHERE source = 'bob'": "",
		"SELECT sum(amount) FROM transfers WHERE target = 'shared:bob'":         "",
		"SELECT balance FROM statement('bob') WHERE kind = 'closing'":           "",
		"SELECT log_index, before, after FROM diffs WHERE item = 'bal/bob/USD'": "",
		"SELECT log_index, op, amount FROM operations WHERE account = 'bob'":    "",
		"SELECT balance('bob'), hopper('mine.held', 'bob')":                     "",
	} {
		got, err := w.ask(w.reader(t, false), juno.Query{Text: text})
		if where != "" {
			text += " WHERE " + where
		}
		want, _ := w.ask(t.Context(), juno.Query{Text: text})
		if err != nil || sorted(got) != sorted(want) || !strings.Contains(want, "|") {
			t.Errorf("%s: %v\n got %s\nwant %s", text, err, got, want)
		}
	}
	// The effects of bob's programs lack the payees' balances; the table does not.
	checkQueries(t, w.engine, []queryCase{{
		"SELECT count(*) > 0, count(*) = count(after) FROM diffs " +
			"WHERE actor = 'bob' AND item LIKE 'bal/payee%'", "1|1",
	}})
}

func TestLimitedReadersAreRefused(t *testing.T) {
	w := newWorld(t, 0, 0)
	for _, text := range []string{
		"SELECT * FROM verify_all()", "SELECT * FROM proofs",
		"SELECT * FROM guards", "EXPLAIN CALL ObserveAccount bob AS alice",
	} {
		_, err := w.ask(w.reader(t, false), juno.Query{Text: text})
		if !errors.Is(err, scope.ErrForbidden) {
			t.Errorf("%s: %v", text, err)
		}
	}
	_, err := w.ask(w.reader(t, false), juno.Query{Text: "SELECT * FROM theirs.notes"})
	if err == nil || !strings.Contains(err.Error(), "no such table") {
		t.Errorf("a table of a module outside the scope: %v", err)
	}
	// A statement narrows its own scope, and cannot widen it.
	const wider = `SET STATEMENT scope = '"ann" "bob:savings" as "alice"' FOR ` +
		"SELECT name FROM accounts UNION ALL SELECT client FROM commands"
	got, err := w.ask(w.reader(t, false), juno.Query{Text: wider})
	if !strings.HasPrefix(got, "bob:savings|\n") || strings.Count(got, "|") != 1 {
		t.Errorf("%s: %s, %v", wider, got, err)
	}
	if _, err := w.ask(t.Context(), juno.Query{
		Text: "SET STATEMENT scope = 'bob' FOR SELECT 1",
	}); err == nil {
		t.Error("a malformed scope is accepted")
	}
}

// A scope is the same after a restart, and a few accounts are read by their histories.
func TestLimitedReadersLookUp(t *testing.T) {
	w := newBookWriter()
	w.text(`Group { SetScope "bob" "bob"; Open "bob"; Open "ann" floor none; Open "zed" }`)
	for i := range 3000 {
		w.transfer("ann", []string{"bob", "zed"}[min(i%1000, 1)], 1)
	}
	o, log := w.options(t.TempDir()), &readLog{memoryLog: w.log}
	o.Log = log
	first, err := Open(o)
	if err != nil {
		t.Fatal(err)
	}
	mustApply(t, first, w.log.entries...)
	if err := first.Close(); err != nil {
		t.Fatal(err)
	}
	l := mustOpen(t, o)
	bob := &world{ledger: l, engine: mustEngine(t, l)}
	for _, table := range []string{
		"postings", "transfers", "journal", "accounts_history WHERE name = 'bob' AND delta > 0",
	} {
		before := log.read.Load()
		got, err := bob.askOnce(bob.reader(t, false),
			juno.Query{Text: "SELECT count(*) FROM " + table})
		if read := log.read.Load() - before; !strings.HasPrefix(got, "3|") || read > 10 {
			t.Errorf("%s: %s, %v, after %d entries", table, got, err, read)
		}
	}
}

func TestLimitedReadersGetTheKindOfATransfer(t *testing.T) {
	w := newWorld(t, 0, 0)
	w.text(`AdjustAccount bob -5 USD`)
	w.text(`(deposit! "bob" (mint! "USD" 7))`)
	w.text(`(let (((a b) (split (mint! "USD" 9) 8))) (do (deposit! "bob" a) (deposit! "ann" b)))`)
	w.commit()
	mustApply(t, w.ledger, w.log.entries[len(w.results):]...)
	for _, from := range []string{
		"transfers WHERE 'bob' IN (source, target) AND",
		"statement('bob') WHERE",
	} {
		text := "SELECT log_index, kind FROM " + from + " kind IN ('issue', 'redeem')"
		q := juno.Query{Text: text}
		got, err := w.ask(w.reader(t, true), q)
		if want, _ := w.ask(t.Context(), q); got != want || strings.Count(got, "\n") != 4 {
			t.Errorf("%s: %v\n got %s\nwant %s", from, err, got, want)
		}
	}
}

// Whether issued money is matched with a posting depends on the hidden ones.
func TestLimitedReadersGetNoKindFromAMatch(t *testing.T) {
	w := newWorld(t, 0, 0)
	const post = `Post ref "%d" debit %q 5 USD, debit %q 5 USD, credit "bob" 5 USD, credit %q 5 USD`
	w.text(`Post ref "0" run (let ((a (mint! "USD" 5)) (b (withdraw! %q "USD" 5))) `+
		`(do (deposit! "bob" a) (deposit! %q b)))`, w.outside[0], w.outside[1])
	w.text(post, 1, w.outside[0], w.outside[1], w.outside[2])
	w.commit()
	mustApply(t, w.ledger, w.log.entries[len(w.results):]...)
	ask := func(ctx context.Context, reference string) string {
		got, err := w.ask(ctx, juno.Query{Text: "SELECT source, amount, kind FROM transfers " +
			"WHERE target = 'bob' AND reference = '" + reference + "'"})
		if err != nil {
			t.Fatal(err)
		}
		return got
	}
	if got := ask(t.Context(), "0"); !strings.Contains(got, "issue") {
		t.Fatalf("an unlimited reader gets %s", got)
	}
	if got, want := ask(w.reader(t, true), "0"), ask(w.reader(t, true), "1"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestReaderWithoutClientCannotTestNames(t *testing.T) {
	w := newWorld(t, 0, 0)
	for _, function := range []string{"account-exists?", "payable?"} {
		ask := func(token bool, name string) error {
			text := fmt.Sprintf(`SELECT hopper('(%s "%s")')`, function, name)
			_, err := w.ask(w.reader(t, token), juno.Query{Text: text})
			return err
		}
		for _, name := range []string{"ann", "nobody"} {
			if err := ask(true, name); !errors.Is(err, scope.ErrForbidden) {
				t.Errorf("%s of %s: got %v, want a refusal", function, name, err)
			}
		}
		if err := errors.Join(ask(true, "bob"), ask(false, "ann")); err != nil {
			t.Errorf("%s within the scope, or of a client: %v", function, err)
		}
	}
}

func TestLimitedReadersGetNoAdviceThatTheyCannotFollow(t *testing.T) {
	w := newWorld(t, 0, 0)
	for _, text := range []string{
		`SELECT hopper('(balance "ann" "USD")')`,
		`EXPLAIN CALL transfer(bob->nobody, 1 USD) AS bob`,
		`EXPLAIN CALL Post debit "bob" 1 USD, credit "nobody" 1 USD AS bob`,
		`EXPLAIN CALL (transfer! "bob" "nobody" "USD" 1) AS bob`,
	} {
		got, err := w.ask(w.reader(t, false), juno.Query{Text: text})
		got = fmt.Sprint(got, err)
		if !strings.Contains(got, "outside the sender's scope") ||
			regexp.MustCompile(`cosign|CreateAccount|Open|create-account`).MatchString(got) ||
			strings.ContainsAny(fmt.Sprint(err), "\n\\") {
			t.Errorf("%s: %s", text, got)
		}
	}
}
