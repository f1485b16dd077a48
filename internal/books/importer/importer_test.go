package importer

import (
	"archive/zip"
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/books/bookfile"
	"juno/internal/node"
	"juno/internal/test/oldrules"
)

// bench is a real ledger whose operator is bank.
type bench struct {
	*node.Ledger
	t    testing.TB
	last string // the id of the last import
	name string // of the next file
	// resumes says that an import of known entries may write what an interrupted one has not.
	resumes bool
	// verbatim says that no currency is implied, and that run also returns the file's notes.
	verbatim bool
	// paymentsOnly says that no row is a carried balance, for tests whose few rows look like one.
	paymentsOnly bool
	// folder, if not empty, gets the files of an import, which are otherwise packed.
	folder string
	// decisions, if not empty, is the edited plan that imports apply.
	decisions string
	// send, if not nil, stands between the importer and the ledger.
	send func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome
}

func newBench(t testing.TB) *bench { return newBenchWithRules(t, juno.RulesVersion()) }

func newBenchWithRules(t testing.TB, rules uint8) *bench { return newBenchOf(t, rules, false) }

// newBenchOf returns a bench. If it is open, any client may debit any account.
func newBenchOf(t testing.TB, rules uint8, open bool) *bench {
	path := filepath.Join(t.TempDir(), "books")
	options := datadir.Options{Clients: []string{"bank", "ann"}, Open: open}
	_, err := oldrules.Create(path, options, rules)
	if err != nil {
		t.Fatal(err)
	}
	ledger, err := node.Open(path, node.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = ledger.Close() })
	return &bench{Ledger: ledger, t: t}
}

type signed struct {
	*bench
	name string
}

func (s signed) SubmitEach(
	_ context.Context, texts []string, mode juno.Mode, _ juno.Progress,
) ([]juno.Outcome, error) {
	submit := func(texts []string) []juno.Outcome { return s.submit(s.name, texts, mode) }
	if s.send != nil {
		return s.send(texts, submit), nil
	}
	return submit(texts), nil
}

func (b *bench) submit(name string, texts []string, mode juno.Mode) []juno.Outcome {
	client, err := b.Client(name)
	if err != nil {
		b.t.Fatal(err)
	}
	outcomes, err := client.SubmitEach(b.t.Context(), texts, mode, nil)
	if err != nil {
		b.t.Fatal(err)
	}
	return outcomes
}

func (b *bench) do(texts ...string) {
	b.t.Helper()
	for i, o := range b.submit("bank", texts, juno.Batch) {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			b.t.Fatalf("%s: %+v", texts[i], o)
		}
	}
}

// run imports a text with options that are written "name value; name value", and says how it went.
// It fails the test if a refused check, or an import of known entries, wrote to the log.
func (b *bench) run(text, options string) string {
	b.t.Helper()
	file, o, err := b.open(text, options)
	if err != nil {
		return err.Error()
	}
	defer file.Close()
	const commands = "SELECT count(*) FROM commands"
	before := b.cells(commands)
	var r Result
	plan, err := Check(b.t.Context(), signed{b, o.As}, file, o.As, o, nil)
	if err == nil {
		b.wantSpoolAsFile(plan)
		r, err = plan.Apply(b.t.Context(), nil)
		if err != nil {
			err = fmt.Errorf("%s: %w", plan.Written(r), err)
		}
		if err != nil || plan.Known < plan.Entries || plan.Matched+plan.Moved > 0 ||
			plan.restates || b.resumes {
			before = b.cells(commands)
		}
	}
	if after := b.cells(commands); after != before {
		b.t.Errorf("the log had %s commands, and has %s", before, after)
	}
	if err != nil {
		return err.Error()
	}
	plan.Notes = append(plan.Notes, r.Notes...)
	if b.verbatim {
		plan.Notes = append(plan.Notes, file.Notes...)
	}
	b.last = strings.Join(r.IDs, " ")
	return fmt.Sprintf("%d added, %d known, %d changed; %s; %d matched, %d moved; %v", r.Added,
		plan.Known+r.Replayed, plan.Changed, strings.Join(plan.Notes, "; "), plan.Matched,
		plan.Moved, plan.Balances)
}

func (b *bench) want(text, options, want string) {
	b.t.Helper()
	got := b.run(text, options)
	for part := range strings.SplitSeq(want, "…") {
		if !strings.Contains(got, part) {
			b.t.Errorf("%.200q, %s:\n got %s\nwant %s", text, options, got, want)
			return
		}
	}
}

// asRelease9 calls run with the verdicts of release 0.9.0, which posted or linked a doubtful row
// with a note. Ledgers that it has written can have such duplicates.
func asRelease9(run func()) {
	saved := verdicts
	defer func() { verdicts = saved }()
	verdicts[disputed].standard = verdictLink
	verdicts[likely].standard, verdicts[similar].standard = verdictReport, verdictReport
	run()
}

// wantOfRelease9 is like want, under asRelease9.
func (b *bench) wantOfRelease9(text, options, want string) {
	b.t.Helper()
	asRelease9(func() { b.want(text, options, want) })
}

func (b *bench) cells(query string) string {
	b.t.Helper()
	var all []string
	err := (&books{ctx: b.t.Context(), ledger: signed{bench: b}}).each(query,
		func(row []juno.Value) error {
			for _, v := range row {
				all = append(all, v.Plain())
			}
			return nil
		})
	if err != nil {
		b.t.Fatal(err)
	}
	return strings.Join(all, " ")
}

// rows returns a statement with one row for each amount, on the days from 2 March 2025.
func rows(amounts ...string) string {
	text := "date,amount\n"
	for i, amount := range amounts {
		text += fmt.Sprintf("2025-03-%02d,%s\n", i+2, amount)
	}
	return text
}

func TestCheckRefusesAndWritesNothing(t *testing.T) {
	b := newBench(t)
	b.paymentsOnly = true
	b.want(rows("1"), "account a", "line 2, column 2…E-CURRENCY…--create")
	b.want(rows("1"), "account a; create; as ann", "line 2…USD cannot be created: E-AUTH")
	b.want(rows("1", "0.001"), "account a; create", `line 3, column 2…"0.001": E-SCALE`)
	b.do("CreateCurrency USD 2", `Open "suspense" floor none`, `Open "plain"`,
		`Open "wallet" owner "ann" floor -10 USD ceiling 20 USD`, `Open "ann" owner "ann"`,
		`Open "frozen" floor none`, `SetAccount "frozen" status frozen`, `Open "low" floor 5 USD`,
		"AdjustAccount low 1 USD", `CloseBooks 2025-01-31`)
	for _, c := range [][3]string{
		{rows("1"), "account new", `line 2: E-NOACCT…"new"; --create`},
		{rows("1") + "2195-01-31,1\n", "account suspense", `line 3, column 1…E-PERIOD…10 years`},
		{rows("1") + "2025-01-31,1\n", "account suspense", `line 3, column 1…E-PERIOD`},
		{rows("-1"), "account frozen", "line 2: E-STATUS account frozen is frozen"},
		{rows("-1", "1"), "account wallet", "line 3: E-AUTH"},
		{rows("-5", "3", "3", "4", "-9"), "account plain", "line 4, column 2…E-FUNDS…plain"},
		{rows("-15", "-6", "-1"), "account wallet", "line 3, column 2…E-CEILING…21.00 USD"},
		{rows("6", "5"), "account wallet; counter-account ann; as ann", "line 3…E-FUNDS…-11.00"},
		{rows("-3", "1", "-9"), "account low", "line 3, column 2…E-FUNDS"},
		{rows("1"), "account mine; counter-account ann; create; as ann", `E-FUNDS…"mine" has 0`},
		{rows("1"), "account plain; create; currency EUR", `line 2…E-FUNDS…"plain" has 0 EUR`},
		{rows("-1"), "account plain:x; counter-account ann; create; as ann", "E-AUTH…reserved"},
		{rows("1"), "account sys:x; create", "E-RESERVED"},
		{rows("1"), "account pl\u0430in; create", "E-NAME"},
		{rows("1"), "account a\u200bb; create", "U+200B"},
		{
			"date,amount,memo\n2025-03-02,1," + strings.Repeat("\x1b", 20_000), "account suspense",
			"line 2…bytes as a command",
		},
	} {
		b.want(c[0], c[1], c[2])
	}
	// A limit binds after each entry: what comes in first can go out later.
	b.want(rows("-5", "3", "2"), "account plain", "3 added")
	b.want(rows("-3", "-9", "7"), "account low", "3 added")
	// Known entries are not checked again.
	b.do(`CloseBooks 2025-03-31`, `SetAccount "plain" status frozen`)
	b.want(rows("-5", "3", "2"), "account plain", "0 added, 3 known")
}

func TestCheckSpansTrials(t *testing.T) {
	b := newBench(t)
	b.do("CreateCurrency USD 2", `Open "last"`)
	text := "date,debit account,credit account,amount\n"
	for i := range 400 {
		text += fmt.Sprintf("2025-03-02,d%d,c%[1]d,1\n", i)
	}
	b.want(text+"2025-03-02,last,c1,1\n", "create", "line 402, column 4…E-FUNDS…last")
	b.want(text, "create", "400 added")
}

func TestKnownEntries(t *testing.T) {
	b := newBench(t)
	const first = "id,date,memo,amount\nt1,2025-03-02,Rent,-5\n"
	b.want(first, "account a; create", "1 added")
	b.want(first, "account b; create", "posted the same file to a")
	b.want(first, "account b; create; match none", "1 added")
	b.want(first, "account a; as ann", "0 added, 1 known, 0 changed")
	b.want(first+"t2,2025-03-02,Rent,-5\n", "account a; create; match rent -> rent",
		"1 added, 1 known, 1 changed")
	b.want(strings.Replace(first, "-5", "-6", 1), "account a", `column 1 (id)…E-REFERENCE`)
	b.want(strings.Replace(first, "-02", "-03", 1), "account a", "E-REFERENCE")
	// The id column is not unique in the next download, and is again in the last.
	const reused = "t1,2025-04-02,Fee,-1\n"
	b.want(first+reused, "account a", "1 added, 1 known")
	b.want("id,date,memo,amount\n"+reused, "account a", "0 added, 1 known")
	if got := b.cells("SELECT balance FROM accounts WHERE name = 'a'"); got != "11" {
		t.Errorf("balance %s", got)
	}
}

func TestPaymentsBetweenWalletsAreTransfers(t *testing.T) {
	b := newBench(t)
	b.do("CreateCurrency USD 2", `Open "ann" owner "ann"`, "CreateAccount bob",
		"AdjustAccount ann 10 USD")
	const list = "date,source,target,amount\n2025-03-02,ann,bob,4\n"
	b.want(list, "", "E-AUTH")
	b.want(list, "as ann", "1 added")
	got := b.cells("SELECT balance FROM accounts WHERE name IN ('ann', 'bob') ORDER BY name")
	if got != "6 4" {
		t.Errorf("balances %s", got)
	}
}

func TestLongCommentContinues(t *testing.T) {
	b := newBench(t)
	comment := strings.Repeat("é", 700)
	b.want("entry,date,account,amount,comment\n1,2025-03-02,a,1,x"+comment+"\n1,,b,-1\n", "create",
		"1 added")
	got := b.cells(`SELECT (tags ->> 'comment') || (tags ->> '$."comment 2"') FROM journal`)
	if got != "x"+comment {
		t.Errorf("comment %q", got)
	}
}

func TestSelfPaymentsAreChecked(t *testing.T) {
	b := newBench(t)
	b.do("CreateCurrency USD 2", `Open "bank" floor none`, `Open "a" floor 1 USD`)
	const funded = "date,source,target,amount\n2025-03-02,bank,a,5\n"
	b.want(funded+"2025-03-03,a,a,6\n", "", "line 3…E-FUNDS a would hold -1.00 USD")
	b.want(funded+"2025-03-03,a,a,5\n", "", "2 added")
	const journal = "entry,date,account,amount\n1,2025-03-04,a,%d\n1,,a,-%d\n1,,bank,2\n"
	b.want(fmt.Sprintf(journal, 8, 10), "", "line 2…E-FUNDS")
	b.want(fmt.Sprintf(journal, 7, 9), "", "1 added")
}

func TestApplyRetries(t *testing.T) {
	b := newBench(t)
	b.do("CreateCurrency USD 2", `Open "suspense" floor none`, `Open "a"`)
	// The outcome of the first round is lost.
	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		b.send = nil
		return slices.Repeat([]juno.Outcome{{Err: juno.ErrUnknown}}, len(submit(texts)))
	}
	b.want(rows("-5", "2", "3"), "account a", "3 added, 0 known")
	if got := b.cells("SELECT count(*) FROM journal"); got != "3" {
		t.Errorf("%s entries", got)
	}

	b.send = func(texts []string, submit func([]string) []juno.Outcome) []juno.Outcome {
		b.do(`SetAccount "a" status frozen`)
		return submit(texts)
	}
	b.want(rows("-7"), "account a", "line 2…changed after the check…E-STATUS")

	b.do(`SetAccount "a" status open`)
	b.send = func(texts []string, _ func([]string) []juno.Outcome) []juno.Outcome {
		return slices.Repeat([]juno.Outcome{{Err: juno.ErrUnknown}}, len(texts))
	}
	b.want(rows("-7"), "account a", juno.ErrUnknown.Error())
}

// read reads a text with options that are written as for run.
func (b *bench) read(text, options string) (*bookfile.File, Options) {
	b.t.Helper()
	file, o, err := b.open(text, options)
	if err != nil {
		b.t.Fatal(err)
	}
	return file, o
}

func (b *bench) open(text, options string) (*bookfile.File, Options, error) {
	b.t.Helper()
	o := Options{As: "bank", Name: b.name}
	if b.paymentsOnly {
		options = "payment-label .*; " + options
	}
	if !b.verbatim {
		options = "currency USD; " + options
	}
	for item := range strings.SplitSeq(options, "; ") {
		if name, value, _ := strings.Cut(item, " "); name != "" {
			if err := o.Set(name, value); err != nil {
				return nil, o, err
			}
		}
	}
	o.File.Scales = func() (map[string]int, error) {
		return Scales(b.t.Context(), signed{bench: b})
	}
	o.File.Readings = func(account string) ([]bookfile.Reading, error) {
		return Readings(b.t.Context(), signed{bench: b}, o.As, account, "")
	}
	file, err := b.readFiles(text, o.File)
	if err == nil && b.decisions != "" {
		o.Decisions, err = ReadDecisions("plan.csv", strings.NewReader(b.decisions))
	}
	return file, o, err
}

// readFiles reads a text. If it has lines "-- NAME", it is several files, which are read as a zip
// archive. With b.folder, the first of them is read by its path instead.
func (b *bench) readFiles(text string, o bookfile.Options) (*bookfile.File, error) {
	if !strings.HasPrefix(text, "-- ") {
		return bookfile.Read(b.t.Context(), strings.NewReader(text), o)
	}
	var packed bytes.Buffer
	var paths []string
	archive := zip.NewWriter(&packed)
	for _, part := range strings.Split("\n"+text, "\n-- ")[1:] {
		name, content, _ := strings.Cut(part+"\n", "\n")
		w, err := archive.Create(name)
		if err == nil {
			_, err = io.WriteString(w, content)
		}
		if paths = append(paths, filepath.Join(b.folder, name)); err == nil && b.folder != "" {
			err = os.WriteFile(paths[len(paths)-1], []byte(content), 0o600)
		}
		if err != nil {
			return nil, err
		}
	}
	if err := archive.Close(); err != nil {
		return nil, err
	}
	if b.folder != "" {
		return bookfile.Open(b.t.Context(), paths[0], o)
	}
	return bookfile.Read(b.t.Context(), &packed, o)
}
