package handover

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/query/nearby"
	"juno/internal/test/testenv"
)

var forgeries = flag.Int("forgeries", 300, "number of random edits")

// forger edits one package. It may ask the ledger for any receipt, and has no key.
type forger struct {
	*sample
	t       *testing.T
	genuine content
	path    string
	ledger  juno.ClusterID
}

func newForger(t *testing.T) *forger {
	f := &forger{sample: newSample(t, 4), t: t}
	f.path, f.genuine = written(t, f, Options{Period: year, pageRows: 12})
	f.ledger = must(Verify(t.Context(), f.path, juno.ClusterID{}, nil)).Proof.Cluster
	return f
}

// refused wants some files not to verify.
func (f *forger) refused(what string, c content) {
	f.t.Helper()
	path := c.save(f.t)
	defer os.RemoveAll(path)
	if _, err := Verify(f.t.Context(), path, f.ledger, nil); !errors.Is(err, ErrInvalid) {
		f.t.Errorf("%s: got %v, want ErrInvalid", what, err)
	}
}

// edit changes one file at random.
func edit(r *rand.Rand, c content) string {
	names := slices.Sorted(maps.Keys(c))
	name, other := names[r.IntN(len(names))], names[r.IntN(len(names))]
	text, lines := c[name], slices.Collect(strings.Lines(c[name]))
	at, i, j := r.IntN(len(text)), r.IntN(len(lines)), r.IntN(len(lines))
	kind := r.IntN(10)
	switch kind {
	case 0:
		delete(c, name)
	case 1:
		c[name+[]string{".csv", "~", " copy"}[r.IntN(3)]] = text
	case 2:
		c[name], c[other] = c[other], text
	case 3:
		c[name] = text[:at]
	case 4:
		c[name] = text + lines[i]
	case 5:
		c[name] = strings.Join(slices.Delete(lines, i, i+1), "")
	case 6:
		c[name] = strings.Join(slices.Insert(lines, i, lines[j]), "")
	case 7:
		lines[i], lines[j] = lines[j], lines[i]
		c[name] = strings.Join(lines, "")
	default:
		c[name] = text[:at] + string([]byte{text[at] ^ 1<<r.IntN(8)}) + text[at+1:]
	}
	return fmt.Sprintf("edit %d of %s (byte %d, lines %d and %d, %s)", kind, name, at, i, j, other)
}

// sameValues reports whether two packages differ at most in the JSON layout of their receipts.
func sameValues(a, b content) bool {
	return maps.EqualFunc(a, b, func(a, b string) bool {
		if a == b {
			return true
		}
		x, errX := juno.ParseQueryReceipt([]byte(a))
		y, errY := juno.ParseQueryReceipt([]byte(b))
		return errX == nil && errY == nil && reflect.DeepEqual(x, y)
	})
}

func TestNoEditVerifies(t *testing.T) {
	testenv.Slow(t)
	f := newForger(t)
	for seed := range uint64(*forgeries) {
		c := maps.Clone(f.genuine)
		if what := edit(rand.New(rand.NewPCG(seed, 0)), c); !sameValues(c, f.genuine) {
			f.refused(fmt.Sprintf("seed %d: %s", seed, what), c)
		}
	}
	for name, text := range f.genuine {
		c := maps.Clone(f.genuine)
		c[name] = text + "0"
		f.refused("a byte after "+name, c)
		delete(c, name)
		f.refused("no "+name, c)
	}
	link, moved := filepath.Join(f.path, journalFile.name), filepath.Join(t.TempDir(), "moved")
	must(0, errors.Join(os.Rename(link, moved), os.Symlink(moved, link)))
	if _, err := Verify(t.Context(), f.path, f.ledger, nil); !errors.Is(err, ErrInvalid) {
		t.Errorf("a link: %v", err)
	}
}

// TestNoOtherReceiptVerifies replaces each receipt by genuine ones for other questions. Most have
// the same rows, so the files agree with them, and only the question can give them away.
func TestNoOtherReceiptVerifies(t *testing.T) {
	testenv.Slow(t)
	f, ctx := newForger(t), t.Context()
	twin := newSample(t, 4)
	submit(t, f.Ledger, "CreateCurrency JPY 0")
	for n := 1; f.genuine[receiptName(n)] != ""; n++ {
		r := must(juno.ParseQueryReceipt([]byte(f.genuine[receiptName(n)])))
		try := func(what string, ctx context.Context, l Ledger, change func(*juno.Query)) {
			q := juno.Query{
				Text: r.SQL, Args: slices.Clone(r.Args), At: r.At, Dialect: juno.DialectJuno,
				TimeZone: "UTC",
			}
			change(&q)
			c := maps.Clone(f.genuine)
			c[receiptName(n)] = string(must(juno.FormatQueryReceipt(must(l.QueryReceipt(ctx, q)))))
			f.refused(fmt.Sprintf("receipt %d with another %s", n, what), c)
		}
		try("ledger", ctx, twin, func(*juno.Query) {})
		try("scope", limited(t), f, func(*juno.Query) {})
		try("later position", ctx, f, func(q *juno.Query) { q.At++ })
		try("earlier position", ctx, f, func(q *juno.Query) { q.At-- })
		try("time zone", ctx, f, func(q *juno.Query) { q.TimeZone = "Europe/Berlin" })
		try("statement", ctx, f, func(q *juno.Query) {
			q.Text = strings.Replace(q.Text, " LIMIT", "  LIMIT", 1)
		})
		for i, a := range r.Args[:len(r.Args)-1] {
			try(a.Name, ctx, f, func(q *juno.Query) {
				if v := &q.Args[i].Value; v.Kind == juno.Text {
					v.Text = "2020-01-02"
				} else {
					v.Integer++
				}
			})
		}
		for _, rows := range []int64{0, 1} {
			if len(r.Rows) > 0 {
				try("number of rows", ctx, f,
					func(q *juno.Query) { q.Args[len(q.Args)-1].Value.Integer = rows })
			}
		}
	}
}

// TestNoConsistentForgeryVerifies makes the same edit in every file, receipts included.
func TestNoConsistentForgeryVerifies(t *testing.T) {
	testenv.Slow(t)
	f := newForger(t)
	replaced := func(c content, pairs ...string) content {
		edited := content{}
		for name, text := range c {
			edited[name] = strings.NewReplacer(pairs...).Replace(text)
		}
		return edited
	}
	for old, forged := range map[string]string{
		"rent": "gift", "DE11": "LT99", "sales": "salez", "2020-06-15": "2020-06-16",
		"2020-12-31": "2021-12-31", "accounting date": "invoice date", "operator": "client",
	} {
		f.refused(old+" as "+forged, replaced(f.genuine, old, forged))
	}
	_, half := written(t, f, Options{Period: Period{From: 2020_01_01, To: 2020_06_30}})
	half[manifestName], half[readmeName] = f.genuine[manifestName], f.genuine[readmeName]
	f.refused("half of the year as all of it", half)
	_, early := written(t, f, Options{Period: year, At: f.Head().Index - 5})
	early[manifestName], early[readmeName] = f.genuine[manifestName], f.genuine[readmeName]
	f.refused("an earlier position as the newest", early)
	_, twin := written(t, newSample(t, 4), Options{Period: year})
	f.refused("another ledger", twin)
}

// careless is the folder of a forger, who has removed the checks of the writer.
type careless struct{ *writer }

func (careless) wrong(error) error { return nil }

// TestNoSkippedEntryVerifies leaves out the first entries of a ledger that has them all.
func TestNoSkippedEntryVerifies(t *testing.T) {
	l := newLedger(t)
	const there, back = `debit "a" 5 USD, credit "b" 5 USD`, `debit "b" 5 USD, credit "a" 5 USD`
	submit(t, l, "CreateCurrency USD 2", `Open "a" floor none`, `Open "b" floor none`)
	submit(t, l, "CloseBooks ahead none")
	unneeded := l.Head().Index
	submit(t, l, "Post date 9000-02-01 "+there, "Post date 9000-03-01 "+back)
	cancelled := l.Head().Index
	submit(t, l, "Post date 9000-04-01 "+there)
	future := Period{From: 9000_01_01, To: 9000_12_31}
	for _, c := range []struct {
		period  Period
		skipped juno.Index
		want    error
	}{
		{future, unneeded, nil},
		{future, cancelled, errPartial},
		{Period{From: 9001_01_01, To: 9001_12_31}, l.Head().Index + 1, errPartial},
	} {
		path := t.TempDir()
		must(0, os.Mkdir(filepath.Join(path, receiptsName), 0o777))
		folder := careless{&writer{
			receipts: nearby.NewPrefetcher(t.Context(), l.QueryReceipt),
			path:     path, rows: pageRows,
		}}
		must(newBuilder(t.Context(), folder, Report{Period: c.period, First: c.skipped + 1}, nil).
			build())
		if _, err := Verify(t.Context(), path, juno.ClusterID{}, nil); !errors.Is(err, c.want) {
			t.Errorf("without %d entries: got %v, want %v", c.skipped, err, c.want)
		}
		if c.want != nil {
			continue
		}
		name := filepath.Join(path, manifestName)
		text := string(must(os.ReadFile(name)))
		must(0, os.WriteFile(name, []byte(strings.Replace(text, "skipped_", "", 1)), 0o666))
		if _, err := Verify(t.Context(), path, juno.ClusterID{}, nil); !errors.Is(err, ErrInvalid) {
			t.Errorf("a partial package as a whole one: %v", err)
		}
	}
}
