package handover

import (
	"context"
	"crypto/sha256"
	"encoding/csv"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/access/scope"
	"juno/internal/command/conversion"
	"juno/internal/node"
	"juno/internal/test/testenv"
)

var year = Period{From: 2020_01_01, To: 2020_12_31}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func openLedger(t testing.TB, path string) *node.Ledger {
	l := must(node.Open(path, node.Options{}))
	t.Cleanup(func() { _ = l.Close() })
	return l
}

func newLedger(t testing.TB) *node.Ledger {
	path := filepath.Join(t.TempDir(), "books")
	must(datadir.Create(path, datadir.Options{Clients: []string{"bank"}}))
	return openLedger(t, path)
}

func submit(t testing.TB, l *node.Ledger, texts ...string) {
	t.Helper()
	for i, o := range must(must(l.Client("bank")).SubmitEach(t.Context(), texts, juno.Batch, nil)) {
		if o.Err != nil || o.Result.Status != juno.StatusOK {
			t.Fatalf("%.200s: %+v", texts[i], o)
		}
	}
}

// sample is books with random entries before, in and after the year.
type sample struct {
	*node.Ledger
	lines   int64
	closing map[string]int64 // in cents, by account and currency
}

var sampleAccounts = []string{"assets:bank", "sales", "=cmd", "'=cmd", "zoë, Ltd"}

func newSample(t testing.TB, seed uint64) *sample {
	s := &sample{Ledger: newLedger(t), closing: map[string]int64{}}
	r := rand.New(rand.NewPCG(seed, 0))
	texts := []string{"CreateCurrency USD 2", "CreateCurrency EUR 2"}
	for _, name := range sampleAccounts {
		texts = append(texts, fmt.Sprintf(`Open %q kind asset floor none`, name))
	}
	post := func() string {
		y, p := 2019+r.IntN(3), r.Perm(len(sampleAccounts))
		code, cents := []string{"USD", "EUR"}[r.IntN(2)], 1+r.Int64N(99999)
		debit, credit := sampleAccounts[p[0]], sampleAccounts[p[1]]
		if y <= 2020 {
			s.closing[debit+"|"+code] += cents
			s.closing[credit+"|"+code] -= cents
		}
		if y == 2020 {
			s.lines += 2
		}
		amount := fmt.Sprintf("%d.%02d %s", cents/100, cents%100, code)
		return fmt.Sprintf("Post date %d-%s memo %q debit %q %s, credit %q %s", y,
			[]string{"01-01", "06-15", "12-31"}[r.IntN(3)],
			[]string{"rent", "=1+1", "a,\"b\"\nc", "'x"}[r.IntN(4)], debit, amount, credit, amount)
	}
	for range 12 {
		texts = append(texts, post(), "Group { "+post()+"; "+post()+"; "+post()+" }")
	}
	submit(t, s.Ledger, append(texts, `SetAccount "sales" tag "iban" "DE11"`)...)
	return s
}

// content is the files of a package by name.
type content map[string]string

func written(t testing.TB, l Ledger, o Options) (path string, c content) {
	t.Helper()
	path = filepath.Join(t.TempDir(), "out")
	if _, err := Write(t.Context(), l, path, o); err != nil {
		t.Fatal(err)
	}
	return path, contentOf(path)
}

func contentOf(path string) content {
	c := content{}
	for _, name := range append(must(fs.Glob(os.DirFS(path), "*.*")),
		must(fs.Glob(os.DirFS(path), "*/*"))...) {
		c[name] = string(must(os.ReadFile(filepath.Join(path, name))))
	}
	return c
}

// save writes the files into a new folder.
func (c content) save(t testing.TB) string {
	path := t.TempDir()
	for name, text := range c {
		name = filepath.Join(path, name)
		must(0, os.MkdirAll(filepath.Dir(name), 0o777))
		must(0, os.WriteFile(name, []byte(text), 0o666))
	}
	return path
}

func (c content) rows(name string) [][]string {
	return must(csv.NewReader(strings.NewReader(c[name])).ReadAll())[1:]
}

// wantClosing compares rows of account, currency and amount, as they are in the files, with the
// model.
func (s *sample) wantClosing(t *testing.T, who string, rows [][]string) {
	t.Helper()
	got := map[string]int64{}
	for _, row := range rows {
		cents, _ := must(juno.ParseAmount(row[2])).Minor(2)
		got[strings.TrimPrefix(row[0], "'")+"|"+row[1]] += cents
	}
	if !maps.Equal(got, s.closing) {
		t.Errorf("%s: closing balances\n got %v\nwant %v", who, got, s.closing)
	}
}

func (c content) closing() (rows [][]string) {
	for _, row := range c.rows(closingFile.name) {
		if row[3] == "" {
			row[3] = "-" + row[4]
		}
		rows = append(rows, []string{row[0], row[2], row[3]})
	}
	return rows
}

func TestFilesAreTheBooks(t *testing.T) {
	s := newSample(t, 1)
	path, c := written(t, s, Options{Period: year})
	r := must(Verify(t.Context(), path, juno.ClusterID{}, nil))
	if r.Lines != s.lines || r.Entries != s.lines/2 || r.LateEntries != r.Entries {
		t.Errorf("got %s, want %d lines", r.Summary(), s.lines)
	}
	s.wantClosing(t, closingFile.name, c.closing())
	for i, row := range c.rows(journalFile.name) {
		if row[0] != fmt.Sprint(i+1) || row[1] != fmt.Sprint(i/2+1) || row[2][:4] != "2020" ||
			!slices.Contains([]string{"rent", "'=1+1", "a,\"b\"\nc", "''x"}, row[8]) {
			t.Errorf("line %d is %q", i+1, row)
		}
	}
	for name, want := range map[string]string{
		accountsFile.name: "\n''=cmd,asset,open,", signersFile.name: "\nbank,operator,",
		changesFile.name: ",sales,tag/iban,,DE11,bank,", lateFile.name: c[journalFile.name],
	} {
		if !strings.Contains(c[name], want) {
			t.Errorf("%s lacks %q:\n%s", name, want, c[name])
		}
	}
	_, all := written(t, s, Options{Period: Period{From: 2020_01_01, To: 9999_12_31}})
	if late := all.rows(lateFile.name); len(late) > 0 {
		t.Errorf("late entries of a period that has not ended: %q", late)
	}
}

// narrow is a ledger whose receipts hold few rows.
type narrow struct {
	Ledger
	rows int
}

func (n narrow) QueryReceipt(ctx context.Context, q juno.Query) (*juno.QueryReceipt, error) {
	r, err := n.Ledger.QueryReceipt(ctx, q)
	if err == nil && len(r.Rows) > n.rows {
		return nil, &juno.QueryError{Message: "too large", Code: stateTooLarge}
	}
	return r, err
}

func TestPagesChangeNoFile(t *testing.T) {
	testenv.Slow(t)
	s := newSample(t, 2)
	_, want := written(t, s, Options{Period: year})
	for _, rows := range []int64{1, 2, 3, 7, pageRows} {
		path, got := written(t, narrow{s, 7}, Options{Period: year, pageRows: rows})
		must(Verify(t.Context(), path, juno.ClusterID{}, nil))
		for name := range want {
			if !strings.HasPrefix(name, receiptsName) && got[name] != want[name] {
				t.Errorf("%s in pages of %d:\n%s\nwant\n%s", name, rows, got[name], want[name])
			}
		}
	}
}

func TestFailureLeavesNothing(t *testing.T) {
	s, parent := newSample(t, 3), t.TempDir()
	path := filepath.Join(parent, "out")
	_, err := Write(t.Context(), narrow{s, 2}, path, Options{Period: year})
	if err == nil || !strings.Contains(err.Error(), "do not fit a receipt") {
		t.Errorf("rows that do not fit: %v", err)
	}
	if _, err = Write(limited(t), s, path, Options{Period: year}); !errors.Is(err, errScope) {
		t.Errorf("a limited reader: %v", err)
	}
	if left := must(os.ReadDir(parent)); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

func limited(t *testing.T) context.Context {
	return scope.With(t.Context(), must(scope.New([]string{"sales"})).For("bank"))
}

// TestFormatIsFixed fails where packages that exist would no longer verify.
func TestFormatIsFixed(t *testing.T) {
	all := fmt.Sprint([]any{
		readme, new(question).settings(), pageEntries, closedStatement, endStatement,
		balancesStatement, journalStatement, accountsStatement, signersStatement, changesStatement,
		beginStatement, debitsStatement, partialReadme,
	}...)
	for _, f := range csvFiles {
		all += fmt.Sprint(*f)
	}
	sum := sha256.Sum256([]byte(all))
	if got, want := fmt.Sprintf("%.8x", sum), "ecce0face5942706"; got != want {
		t.Errorf("%s has the hash %s, want %s", formatName(1), got, want)
	}
	all = fmt.Sprint([]any{
		recordedStatement, tagsStatement, linksStatement, reversalsStatement, cosignersStatement,
		pendingStatement, pricesStatement, restatementsStatement, closingPostingsStatement,
		convertedIncomeStatement, convertedSheetStatement, hashStatement, aloneReadme,
		chainedReadme, warningReadme, restatedWarning, furtherWarning, noEquityWarning,
		restatementsNamed, sections, conversionsStatement,
	}...)
	var summary conversion.Summary
	for status := range strings.FieldsSeq("capital open open open paired") {
		_ = summary.Add(conversion.Row{Status: status, Gain: must(juno.ParseAmount("1"))})
	}
	all += fmt.Sprint(summary.Warnings())
	for _, f := range slices.Concat(detailFiles, convertedFiles) {
		all += fmt.Sprint(*f)
	}
	sum = sha256.Sum256([]byte(all))
	if got, want := fmt.Sprintf("%.8x", sum), "bf65e577a1527159"; got != want {
		t.Errorf("%s has the hash %s, want %s", formatName(2), got, want)
	}
	sum = sha256.Sum256(fmt.Append(nil, callersStatement, callersFile, capturesStatement,
		capturesFile))
	if got, want := fmt.Sprintf("%.8x", sum), "10371255cee091f4"; got != want {
		t.Errorf("%s has the hash %s, want %s", formatName(3), got, want)
	}
	sum = sha256.Sum256(fmt.Append(nil, limitsStatement, limitsFile))
	if got, want := fmt.Sprintf("%.8x", sum), "092b74a2df88bf16"; got != want {
		t.Errorf("%s has the hash %s, want %s", formatName(4), got, want)
	}
	var b strings.Builder
	table := newTable(&b, &file{})
	for _, text := range []string{"=a", "'a", "-1", "-a", " @a", "\ta", "a\"\n", "", "＋"} {
		_ = table.add(juno.TextValue(text), juno.Value{})
	}
	const want = "\n'=a,\n''a,\n\"-1\",\n'-a,\n' @a,\n\"'\ta\",\n\"a\"\"\n\",\n\"\",\n'＋,\n"
	if err := table.flush(); err != nil || b.String() != want {
		t.Errorf("got %q (%v), want %q", b.String(), err, want)
	}
}

func TestBooksThatDoNotAddUp(t *testing.T) {
	a, b, one := balance{"a", "USD"}, balance{"b", "USD"}, juno.NewAmount(1)
	for name, fill := range map[string]func(*books) error{
		"a closing balance from nowhere": func(k *books) error { return k.close(a, one) },
		"no closing balances": func(k *books) error {
			return errors.Join(k.post(a, 1, true, one), k.post(b, 1, false, one))
		},
		"a debit alone": func(k *books) error {
			return errors.Join(k.post(a, 1, true, one), k.close(a, one))
		},
	} {
		k := newBooks()
		err := fill(&k)
		if _, errTotals := k.totals(); err == nil && errTotals == nil {
			t.Errorf("%s: no error", name)
		}
	}
}
