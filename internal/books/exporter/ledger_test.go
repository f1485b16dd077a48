package exporter

import (
	"bytes"
	"encoding/csv"
	"encoding/hex"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/datadir"
	"juno/internal/books/bookfile"
	"juno/internal/books/importer"
	"juno/internal/command/journal"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

var (
	clients = flag.Bool("clients", false, "have hledger and Ledger read the exports")
	seeds   = flag.Uint64("seeds", 4, "number of random ledgers")
)

// books is a real ledger with an operator.
type books struct {
	*node.Ledger
	t *testing.T
}

func newBooks(t *testing.T) books {
	path := filepath.Join(t.TempDir(), "books")
	if _, err := datadir.Create(path, datadir.Options{Clients: []string{"bank"}}); err != nil {
		t.Fatal(err)
	}
	ledger, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = ledger.Close() })
	return books{ledger, t}
}

// do submits commands, and wants the codes, or success where there are none.
func (b books) do(texts []string, codes ...juno.Code) {
	b.t.Helper()
	client, err := b.Client("bank")
	if err != nil {
		b.t.Fatal(err)
	}
	outcomes, err := client.SubmitEach(b.t.Context(), texts, juno.Batch, nil)
	if err != nil {
		b.t.Fatal(err)
	}
	codes = append(codes, make([]juno.Code, len(texts))...)
	for i, o := range outcomes {
		if o.Err != nil || o.Result.Code != codes[i] {
			b.t.Fatalf("%s: %+v, want the code %q", texts[i], o, codes[i])
		}
	}
}

func (b books) export() string {
	b.t.Helper()
	q, err := PostingsQuery(b.t.Context(), b, 0, false)
	if err != nil {
		b.t.Fatal(err)
	}
	rows, err := b.Query(b.t.Context(), q)
	if err != nil {
		b.t.Fatal(err)
	}
	defer rows.Close()
	var out bytes.Buffer
	warn := func(text string) { b.t.Log(text) }
	if err := WriteLedger(b.t.Context(), &out, b, b.Head().Index, rows, warn); err != nil {
		b.t.Fatal(err)
	}
	return out.String()
}

func TestLedgerFormat(t *testing.T) {
	b := newBooks(t)
	b.do([]string{
		"CreateCurrency USD 2", "CreateCurrency G1 any", `Open "assets:a" kind asset floor none`,
		`Open "(b)" floor none`,
		`Post ref "r,1" date 2025-01-31 memo "*5% off; x" tag "date" "soon" ` +
			`debit "assets:a" 1.5 USD, credit "(b)" 1.5 USD`,
		`Group { Post date 2025-02-01 tag "n" "1" debit "(b)" 1%3 G1, debit "(b)" 1%3 G1, ` +
			`credit "assets:a" 2%3 G1; Post date 2025-02-01 tag "n" "2" debit "(b)" 0 USD }`,
		`Reverse "r,1" date 2025-02-02`,
	})
	const want = `account %28b)
account assets:a
 ; type: A
account sys:issuance
commodity "G1"
 ; scale: any
commodity USD
 ; scale: 2
commodity XXX
 ; scale: any
tag actor
tag exact
tag log_index
tag memo
tag ref
tag reverses
tag %64ate
tag n

2025-01-31 %2A5% off%3B x
 ; actor: bank
 ; ref: r%2C1
 ; %64ate: soon
 assets:a 1.50 USD
 %28b) -1.50 USD

2025-02-01
 ; actor: bank
 ; n: 1
 %28b) 0.333333333333333333 "G1" ; exact: 1/3
 %28b) 0.333333333333333334 "G1" ; exact: 1/3
 assets:a -0.666666666666666667 "G1" ; exact: -2/3

2025-02-01
 ; actor: bank
 ; n: 2
 %28b) 0.00 USD

2025-02-02
 ; actor: bank
 ; reverses: r%2C1
 assets:a -1.50 USD
 %28b) 1.50 USD
`
	got := regexp.MustCompile(` +; log_index: \d+\n`).ReplaceAllString(b.export(), "")
	if got = regexp.MustCompile(` +`).ReplaceAllString(got, " "); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

var awkwardAccounts = []string{
	"assets:bank", "assets:bank:sub account", "income:ventes été", "two  blanks", "(virtual)",
	"[balanced]", "<deferred>", "a;b", "* star", "! bang", "#hash", "a::b", ":lead", "trail:",
	"50%25", "check 1", "assert", "x = 5", "at @ 5 USD", `quote"d`, "山田", "-5", "a|b",
}

var awkwardTexts = []string{
	"", "Rent", "a; b", "two\nlines", "* star", "(code) x", "! x", "a | b", " padded ", "tab\there",
	"%41 5%", "date: 2001-01-01", "[2001/01/01]", "a,b:c", "\x1b[31m", "José 🚀", "x\u00a0\u00a0y",
	":a:b:", "= 1 USD", "a  b",
}

var awkwardKeys = []string{"order", "date", "Payee", "UUID", "two words", "k:", "a,b", "[1]"}

// model is what a random ledger must hold.
type model struct {
	random   *rand.Rand
	posted   []journal.Statement // with references
	reversed map[string]bool
	entries  []journal.Entry // that took effect, with their postings
}

func pick[T any](m *model, from []T) T { return from[m.random.IntN(len(from))] }

func (m *model) date() journal.Date {
	return journal.DateOfTime(time.Date(2025, 1, 1+m.random.IntN(365), 0, 0, 0, 0, time.UTC))
}

func (m *model) post() journal.Statement {
	e := journal.Entry{
		Reference: fmt.Sprintf("r%d", len(m.posted)), Date: m.date(), Memo: pick(m, awkwardTexts),
		Tags: []journal.Tag{{Key: pick(m, awkwardKeys), Value: pick(m, awkwardTexts[1:])}},
	}
	if m.random.IntN(40) == 0 {
		e.Memo = strings.Repeat(";é", 2000)
	}
	for range 1 + m.random.IntN(2) {
		currency := pick(m, []string{"USD", "JPY", "KWD", "G1"})
		unit := map[string]int64{"USD": 100, "JPY": 1, "KWD": 1000, "G1": 1 << 20}[currency]
		for rest, n := int64(0), 1+m.random.IntN(3); n >= 0; n-- {
			minor := -rest
			if n > 0 {
				minor = m.random.Int64N(2e6) - 1e6
			}
			rest += minor
			amount, _ := juno.NewRatio(minor, unit)
			e.Postings = append(e.Postings, journal.Posting{
				Account: pick(m, awkwardAccounts), Debit: minor > 0, Amount: amount.Abs(),
				Currency: currency,
			})
		}
	}
	st := journal.Statement{Verb: journal.Post, Entry: e}
	m.posted, m.entries = append(m.posted, st), append(m.entries, e)
	return st
}

// step returns a random command, and the code that it must get.
func (m *model) step() (string, juno.Code) {
	choice := m.random.IntN(10)
	if choice < 4 || len(m.posted) == 0 {
		st := m.post()
		return st.String(), ""
	}
	old := pick(m, m.posted)
	switch choice {
	case 4:
		group := journal.Command{Group: true, Statements: []journal.Statement{m.post(), m.post()}}
		return group.String(), ""
	case 5, 6: // a retry
		return old.String(), ""
	case 7:
		old.Entry.Memo += "!"
		return old.String(), juno.CodeReference
	}
	e := journal.Entry{Reverses: old.Entry.Reference, Date: m.date()}
	text := (&journal.Statement{Verb: journal.Reverse, Entry: e}).String()
	if m.reversed[e.Reverses] {
		return text, juno.CodeReversed
	}
	for _, p := range old.Entry.Postings {
		p.Debit = !p.Debit
		e.Postings = append(e.Postings, p)
	}
	m.reversed[e.Reverses], m.entries = true, append(m.entries, e)
	return text, ""
}

// balances are the net debits that are not zero, by account and currency.
type balances map[[2]string]string

func (b balances) add(t *testing.T, account, currency, amount string) {
	key := [2]string{account, strings.Trim(currency, `"`)}
	old, _ := juno.ParseAmount(b[key])
	more, err := juno.ParseAmount(amount)
	if err != nil {
		t.Fatalf("%s: %v", account, err)
	}
	if sum, _ := old.Add(more); sum.Sign() == 0 {
		delete(b, key)
	} else {
		b[key] = sum.String()
	}
}

func unescape(s string) string {
	return regexp.MustCompile(`%[0-9A-Fa-f]{2}`).ReplaceAllStringFunc(s, func(code string) string {
		b, _ := hex.DecodeString(code[1:])
		return string(b)
	})
}

func output(t *testing.T, name string, words ...string) string {
	t.Helper()
	var says bytes.Buffer
	cmd := exec.Command(name, words...)
	cmd.Env, cmd.Stderr = append(os.Environ(), "LC_ALL=C.UTF-8"), &says
	out, err := cmd.Output()
	if err != nil || says.Len() > 0 {
		t.Fatalf("%s %q: %v: %s", name, words, err, says.String())
	}
	return string(out)
}

func hledger(t *testing.T, words ...string) [][]string {
	t.Helper()
	text := output(t, "hledger", append(words, "-O", "csv")...)
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	return rows[1:]
}

// TestRandomBooks posts, backdates, reverses and retries at random. The model and balances(date)
// must agree; with -clients, so must hledger and Ledger, which read the export.
func TestRandomBooks(t *testing.T) {
	testenv.Slow(t)
	for seed := range *seeds {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			b := newBooks(t)
			m := &model{random: rand.New(rand.NewPCG(seed, 0)), reversed: map[string]bool{}}
			texts := []string{
				"CreateCurrency USD 2", "CreateCurrency JPY 0", "CreateCurrency KWD 3",
				"CreateCurrency G1 any",
			}
			for _, name := range awkwardAccounts {
				texts = append(texts, "Open "+journal.Quote(name)+" floor none")
			}
			codes := make([]juno.Code, len(texts))
			for range 300 {
				text, code := m.step()
				texts, codes = append(texts, text), append(codes, code)
			}
			b.do(texts, codes...)
			path := filepath.Join(t.TempDir(), "books.journal")
			if err := os.WriteFile(path, []byte(b.export()), 0o600); err != nil {
				t.Fatal(err)
			}
			for _, day := range []journal.Date{m.date(), m.date(), 20251231} {
				m.compare(b, path, day)
			}
			m.compareCopy(b, path)
			if *clients {
				m.compareMemos(t, path)
				output(t, "hledger", "-f", path, "check", "--strict")
				output(t, "ledger", "--args-only", "--pedantic", "-f", path, "balance")
			}
		})
	}
}

// compareCopy imports an export into another ledger, which gets the same books, and then into both
// ledgers, which have it all.
func (m *model) compareCopy(b books, path string) {
	other := newBooks(b.t)
	if added := other.importFile(path); added != len(m.entries) {
		b.t.Errorf("%d entries are added, want %d", added, len(m.entries))
	}
	m.compare(other, path, 20251231)
	if added := other.importFile(path) + b.importFile(path); added != 0 {
		b.t.Errorf("%d entries are added again", added)
	}
}

func (b books) importFile(path string) (added int) {
	b.t.Helper()
	ctx, quiet := b.t.Context(), func(int, int) {}
	file, err := bookfile.Open(ctx, path, bookfile.Options{})
	if err != nil {
		b.t.Fatal(err)
	}
	defer file.Close()
	client, err := b.Client("bank")
	if err != nil {
		b.t.Fatal(err)
	}
	ledger := struct {
		Ledger
		*node.Client
	}{b, client}
	plan, err := importer.Check(ctx, ledger, file, "bank",
		importer.Options{Create: true}, quiet)
	if err != nil {
		b.t.Fatal(err)
	}
	result, err := plan.Apply(ctx, quiet)
	if err != nil {
		b.t.Fatal(err)
	}
	return result.Added
}

func (m *model) compare(b books, path string, day journal.Date) {
	t, want := b.t, balances{}
	for _, e := range m.entries {
		for _, p := range e.Postings {
			if e.Date <= day {
				want.add(t, p.Account, p.Currency, p.Change().Neg().String())
			}
		}
	}
	got := map[string]balances{"juno": {}}
	query := "SELECT account, currency, net_debit FROM balances('" + day.String() + "')"
	if err := each(t.Context(), b, 0, query, func(row []juno.Value) error {
		got["juno"].add(t, row[0].Text, row[1].Text, row[2].Plain())
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	if end := day.Time().AddDate(0, 0, 1).Format(time.DateOnly); *clients {
		got["hledger"], got["ledger"] = balances{}, balances{}
		for _, row := range hledger(t, "-f", path, "balance", "-N", "--layout=bare", "-e", end) {
			got["hledger"].add(t, unescape(row[0]), row[1], row[2])
		}
		const format = "%(account)\t%(commodity(amount))\t%(quantity(amount))\n"
		for line := range strings.Lines(output(t, "ledger", "--args-only", "-f", path, "register",
			"-e", end, "--format", format)) {
			row := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
			got["ledger"].add(t, unescape(row[0]), row[1], row[2])
		}
	}
	for name, all := range got {
		if !maps.Equal(all, want) {
			t.Errorf("%s has on %s\n%q\nwant\n%q", name, day, all, want)
		}
	}
}

// compareMemos wants every memo and tag back from what hledger read.
func (m *model) compareMemos(t *testing.T, path string) {
	var got, want []string
	for _, e := range m.entries {
		want = append(want, fmt.Sprintf("%s %q %q", e.Date, e.Memo, e.Tags))
	}
	last := ""
	for _, row := range hledger(t, "-f", path, "print") {
		if row[0] == last {
			continue
		}
		memo, tags := unescape(row[5]), []journal.Tag{}
		for line := range strings.Lines(row[6]) {
			key, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), ": ")
			if key == "memo" {
				memo += unescape(value)
			} else if !slices.Contains(reservedTags, key) {
				tags = append(tags, journal.Tag{Key: unescape(key), Value: unescape(value)})
			}
		}
		last, got = row[0], append(got, fmt.Sprintf("%s %q %q", row[1], memo, tags))
	}
	slices.Sort(got)
	if slices.Sort(want); !slices.Equal(got, want) {
		t.Errorf("hledger has the entries\n%s\nwant\n%s", got, want)
	}
}
