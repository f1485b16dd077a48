package transaction

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/test/testenv"
)

// insertion returns a statement with rows of texts, in which "" is NULL.
func insertion(into, columns string, rows [][]string, returning ...string) *juno.Write {
	w := &juno.Write{Into: into, Columns: strings.Fields(columns)}
	for _, column := range returning {
		w.Returning = append(w.Returning, juno.Returned{Of: column})
	}
	for _, row := range rows {
		values := make([]juno.Value, len(row))
		for i, text := range row {
			if text != "" {
				values[i] = juno.TextValue(text)
			}
		}
		must(0, w.Add(values))
	}
	return w
}

// insert executes a statement, and describes its result and the commands that it has logged.
func (b *bank) insert(st Statement) string {
	before := b.Ledger.Head().Index
	r, err := b.session.Write(b.t.Context(), st)
	var out strings.Builder
	if fmt.Fprintln(&out, err); err == nil {
		fmt.Fprintln(&out, r.Applied(), r.Refusals(), r.Len(), r.Committed(), r.Err(), r.Warnings)
		for _, row := range r.Rows {
			fmt.Fprintln(&out, row.Number, row.Index, row.Result.Code, row.Replayed, row.Values)
		}
	}
	logged, _, err := b.session.ask(b.t.Context(), juno.Query{
		Text: "SELECT body FROM commands WHERE log_index > ?",
		Args: juno.Args(juno.IndexValue(before)),
	})
	for _, row := range must(logged, err) {
		fmt.Fprintln(&out, row[0].Text)
	}
	b.session.SettleMemory()
	return out.String()
}

func newIdleBank(t *testing.T) *bank {
	b := newBank(t)
	b.session.Rollback()
	return b
}

// randomInsertion returns a few rows, of which some repeat a name, overdraw or do not balance.
func randomInsertion(seed uint64) Statement {
	random := rand.New(rand.NewPCG(seed, 1))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	tags := pick("", "", `{"k": "v", "a": "b"}`)
	var rows [][]string
	into, columns := "transfers", "source target amount currency memo reference payment_id tags"
	returning := strings.Fields(pick("", "", "log_index", "status", "reference",
		"reference replayed"))
	name := func() string {
		given := fmt.Sprint("n", seed/2, "-", random.IntN(6))
		if slices.Contains(returning, "replayed") { // Such a statement refuses a NULL.
			return given
		}
		return pick("", given)
	}
	if random.IntN(2) == 0 {
		returning = append(returning, strings.Fields(pick("", "payment_id"))...)
		for range 2 + random.IntN(3) {
			rows = append(rows, []string{
				pick("c", "c", "c", "d"), "b", "1.5", "USD", pick("", "m", "two\nlines"), name(),
				pick("", name()), tags,
			})
		}
	} else {
		into, columns = "postings", "account side amount currency reference tags"
		var credits [][]string
		for range 1 + random.IntN(3) {
			reference := name()
			rows = append(rows, []string{"c", "D", "2", "USD", reference, tags})
			credits = append(credits,
				[]string{"b", "C", pick("2", "2", "2", "2", "3"), "USD", reference, ""})
		}
		rows = append(rows, credits...)
	}
	st := Statement{Write: insertion(into, columns, rows, returning...), Brief: seed%3 == 0}
	st.Mode = []Mode{Strict, Immediate}[random.IntN(2)]
	st.SkipConflicts = random.IntN(3) == 0
	return st
}

func TestPackingChangesNoStatement(t *testing.T) {
	generated := regexp.MustCompile(`\b[a-z2-7]{20}\b`)
	plain, packing := newIdleBank(t), newIdleBank(t)
	for seed := range uint64(150) {
		st := randomInsertion(seed)
		packing.session.growing = Growing{
			write: st.Write, packed: &packed{write: st.Write, entries: map[string]int32{}},
		}
		got, want := packing.insert(st), plain.insert(randomInsertion(seed))
		if generated.ReplaceAllString(got, "NAME") != generated.ReplaceAllString(want, "NAME") {
			t.Fatalf("seed %d, packed:\n%s\nnot packed:\n%s", seed, got, want)
		}
	}
}

// TestLongStatement has more text than an atomic batch.
func TestLongStatement(t *testing.T) {
	testenv.Slow(t)
	const count = 17_500
	memo := strings.Repeat("x", 900)
	payments := func() *juno.Write {
		var rows [][]string
		for i := range count {
			rows = append(rows, []string{"c", "b", "0.01", "USD", memo, fmt.Sprint("r", i)})
		}
		return insertion("transfers", "source target amount currency memo reference", rows,
			"payment_id")
	}
	b := newIdleBank(t)
	b.do(`SetQuota "bank" 1000000000`)
	before := b.Ledger.Head()
	for _, skips := range []bool{false, true} {
		w := payments()
		w.SkipConflicts = skips
		_, err := b.session.Write(t.Context(), Statement{Write: w, Mode: Strict})
		e, ok := errors.AsType[*Error](err)
		if !ok || e.State != "54000" || e.Hint != writeLess || b.Ledger.Head() != before {
			t.Fatalf("ON CONFLICT %t: got %v at %v, want 54000 at %v", skips, err, b.Ledger.Head(),
				before)
		}
	}

	w := payments()
	r := must(b.session.Write(t.Context(), Statement{Write: w, Mode: Immediate}))
	ids, _, err := b.session.ask(t.Context(), juno.Query{
		Text: "SELECT payment_id FROM transfers WHERE log_index > ? ORDER BY log_index",
		Args: juno.Args(juno.IndexValue(before.Index)),
	})
	if len(must(ids, err)) != count || r.Applied() != count || !isPacked(w) {
		t.Fatalf("%d payments for %d rows", len(ids), r.Applied())
	}
	for i, row := range r.Rows {
		if row.Values[0].Text != ids[i][0].Text {
			t.Fatalf("row %d returns %v, and the ledger has %v", row.Number, row.Values, ids[i])
		}
	}
}
