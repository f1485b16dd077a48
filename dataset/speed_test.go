package dataset

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"juno"
	"juno/embedded"
	"juno/internal/bench/stats"
	"juno/objects"
	"juno/vfs"
)

var (
	speed     = flag.String("speed", "", "measure, and write the page to this `file`")
	transfers = flag.Int("transfers", 10_000_000, "how many the ledger has that is measured")
)

const speedHead = `A single-node ledger with %d transfers between a thousand accounts, on the same
machine as the readers.

| what | result |
|---|---:|
`

// speedRuns is how often a question is asked; the median counts.
const speedRuns = 5

// speedQuestions are asked of the ledger; of DuckDB with the files in the place of the table.
var speedQuestions = []struct{ name, text string }{
	{"sums for every account", "SELECT target, count(*), sum(%s) FROM %s GROUP BY target"},
	{"the sum for one account", "SELECT count(*), sum(%s) FROM %s WHERE target = 'a7'"},
	{"the largest ten", "SELECT log_index, %s FROM %s ORDER BY 2 DESC, 1 LIMIT 10"},
}

// TestSpeed measures how long a dataset takes, how large it is, and how fast DuckDB answers from
// it, beside the ledger itself.
func TestSpeed(t *testing.T) {
	if *speed == "" {
		t.Skip("-speed FILE")
	}
	b, directory := openBooks(t), t.TempDir()
	b.transfer(*transfers)
	to, err := objects.Open(filepath.Join(directory, "data"), vfs.OS{})
	if err != nil {
		t.Fatal(err)
	}
	var page strings.Builder
	fmt.Fprintf(&page, speedHead, *transfers)
	o := b.options(to)
	o.EntriesPerFile = 0
	took := timed(t, func() error { _, err := Update(t.Context(), o); return err })
	fmt.Fprintf(&page, "| juno dataset | %s, %.0f transfers/s |\n", round(took),
		float64(*transfers)/took.Seconds())
	sizes := map[string]int64{}
	m, err := Read(t.Context(), to)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range m.Files {
		sizes[f.Table] += f.Bytes
		sizes[""] += f.Bytes
	}
	for _, table := range []string{"", "transfers", "log"} {
		fmt.Fprintf(&page, "| size of %s | %d MB, %.1f bytes per transfer |\n",
			map[string]string{"": "all tables"}[table]+strings.TrimSpace(" "+table),
			sizes[table]>>20, float64(sizes[table])/float64(*transfers))
	}
	took = timed(t, func() error {
		r, err := Verify(t.Context(), to, Checks{})
		if err == nil && !r.Verified() {
			t.Error(r.Summary())
		}
		return err
	})
	fmt.Fprintf(&page, "| juno verify | %s |\n", round(took))
	page.WriteString("\n| query | DuckDB, files | Juno, SQL |\n|---|---:|---:|\n")
	for _, q := range speedQuestions {
		there := fmt.Sprintf(q.text, "amount_decimal", "'data/transfers/*.parquet'")
		here := fmt.Sprintf(q.text, "amount", "transfers")
		fmt.Fprintf(&page, "| %s | %s | %s |\n", q.name, round(inDuckDB(t, directory, there)),
			round(inJuno(t, b.Ledger, here)))
	}
	t.Log(page.String())
	if err := os.WriteFile(*speed, []byte(page.String()), 0o644); err != nil {
		t.Fatal(err)
	}
}

// transfer makes that many transfers.
func (b *books) transfer(count int) {
	b.t.Helper()
	const accounts, batch = 1000, 50_000
	var texts []string
	for i := range accounts {
		texts = append(texts, fmt.Sprintf("CreateAccount a%d", i))
	}
	b.submit(texts...)
	for done := 0; done < count; {
		texts = texts[:0]
		for ; len(texts) < batch && done < count; done++ {
			texts = append(texts, fmt.Sprintf("transfer(alice->a%d, %d%%100)", done*7%accounts,
				done%9999+1))
		}
		all, err := b.bank.Submit(b.t.Context(), texts, juno.Batch, nil)
		if err != nil {
			b.t.Fatal(err)
		}
		for i := range all {
			if all[i].Err != nil || all[i].Result.Status != juno.StatusOK {
				b.t.Fatalf("%s: %+v", texts[i], all[i])
			}
		}
	}
}

func timed(t *testing.T, do func() error) time.Duration {
	t.Helper()
	started := time.Now()
	if err := do(); err != nil {
		t.Fatal(err)
	}
	return time.Since(started)
}

func inDuckDB(t *testing.T, directory, question string) time.Duration {
	t.Helper()
	var all []time.Duration
	questions := slices.Repeat([]string{question}, speedRuns)
	for _, a := range ask(t, "duckdb.js", directory, questions...) {
		all = append(all, time.Duration(a.Milliseconds*float64(time.Millisecond)))
	}
	return stats.Median(all)
}

func inJuno(t *testing.T, ledger *embedded.Ledger, question string) time.Duration {
	t.Helper()
	var all []time.Duration
	for range speedRuns {
		all = append(all, timed(t, func() error {
			rows, err := ledger.Query(t.Context(), juno.Query{Text: question})
			if err != nil {
				return err
			}
			defer rows.Close()
			for _, ok := rows.Next(); ok; _, ok = rows.Next() {
				continue
			}
			return rows.Err()
		}))
	}
	return stats.Median(all)
}

// round leaves three digits.
func round(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for d/unit >= 1000 {
		unit *= 10
	}
	return d.Round(unit)
}
