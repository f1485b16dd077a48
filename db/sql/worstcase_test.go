package sql

import (
	"context"
	"errors"
	"math/rand/v2"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/internal/access/budget"
	"juno/internal/sql/parse"
	"juno/internal/sql/resolve"
	"juno/internal/test/testenv"
	"juno/internal/test/worstcase"
)

// discard reads a result and keeps nothing of it.
func discard(ctx context.Context, e *Engine, text string) error {
	rows, err := e.Query(ctx, juno.Query{Text: text})
	if err != nil {
		return err
	}
	defer rows.Close()
	for _, ok := rows.Next(); ok; _, ok = rows.Next() {
	}
	return rows.Err()
}

// TestWorstCase: one client fills its query slots with generated statements. Go's heap stays within
// a small multiple of the client's budget, and every counted byte is given back.
func TestWorstCase(t *testing.T) {
	testenv.Slow(t)
	used := budget.Used()
	e := randomLedger(100, 10, true).engine(t, Options{Timeout: 15 * time.Millisecond})
	ctx := budget.WithClient(t.Context(), budget.NewClient())
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	var group sync.WaitGroup
	for seed := range uint64(64) {
		group.Go(func() {
			text := worstcase.Query(rand.New(rand.NewPCG(seed, 0)))
			err := discard(ctx, e, text)
			var q *juno.QueryError
			if err != nil && !errors.Is(err, juno.ErrBusy) &&
				(!errors.As(err, &q) || strings.Contains(q.Hint, "bug")) {
				t.Errorf("%.200s: %v", text, err)
			}
		})
	}
	group.Wait()
	runtime.ReadMemStats(&after)
	if grown := (int64(after.HeapSys) - int64(before.HeapSys)) >> 20; grown > 2*160 {
		t.Errorf("the heap grew by %d MiB", grown)
	}
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	if left := budget.Used() - used; left != 0 {
		t.Errorf("%d bytes are still counted", left)
	}
}

// TestGoMemoryIsCounted: a statement allocates little more in Go than its budget, whatever it asks.
func TestGoMemoryIsCounted(t *testing.T) {
	e := newLedger().engine(t, smallOptions(t, nil))
	const with = "WITH t AS MATERIALIZED (SELECT printf('%.1000000c', 'a') x) SELECT "
	for shown, refused := range map[string]bool{
		"split_part(x, 'a', -1)":                                false,
		"hopper('f', " + listOf("x", 90) + ")":                  true,
		"'a' REGEXP replace(substr(x, 1, 9000), 'a', '\\pL')":   true,
		"'a' REGEXP replace(x, 'a', '.')":                       true,
		"'a' GLOB '[' || x || ']'":                              true,
		listOf("zeroblob(1000000)", 3) + ", " + listOf("x", 60): true,
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		err := discard(t.Context(), e, with+shown+" FROM t")
		runtime.ReadMemStats(&after)
		if refused != (err != nil) || refused && !strings.Contains(err.Error(), "more memory") {
			t.Errorf("%.60s: %v", shown, err)
		}
		if n := after.TotalAlloc - before.TotalAlloc; n > smallBudget {
			t.Errorf("%.60s: allocated %d MiB", shown, n>>20)
		}
	}
}

// Merging all of these queries into one would make 4^30 operations.
func TestFlatteningIsBounded(t *testing.T) {
	text := chainOf("coalesce(x, x, x, x) x", 30) + " SELECT x FROM a30"
	e := newLedger().engine(t, Options{MemoryBytesMax: smallBudget * statementShare})
	if got, err := ask(e, text); err != nil || got != "1\n" {
		t.Errorf("%q, %v", got, err)
	}
}

// TestPlanningIsCancelled: planning stops at its first look at the context.
func TestPlanningIsCancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for _, text := range []string{
		"SELECT 1 IN (" + listOf("1", 100_000) + ")", chainOf("*", 99) + " SELECT 1 FROM a99",
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, err := makePlanWithin(ctx, text, nil, basis{rules: juno.RulesJournal},
			noContracts)
		runtime.ReadMemStats(&after)
		n := after.TotalAlloc - before.TotalAlloc
		if !errors.Is(err, context.Canceled) || n > 1<<20 {
			t.Errorf("%.40s: %v after %d bytes", text, err, n)
		}
	}
}

// TestClientWaitsForItself: with all slots of a client taken, its next statement waits, and takes
// no slot from another client.
func TestClientWaitsForItself(t *testing.T) {
	e := newLedger().engine(t, Options{})
	eve := budget.NewClient()
	for _, slots := range []*budget.Slots{eve.Running, eve.Quick} {
		for range slots.Size() {
			slots.TryAcquire()
		}
	}
	ctx := budget.WithClient(t.Context(), eve)
	short, cancel := context.WithTimeout(ctx, 20*time.Millisecond)
	defer cancel()
	if err := discard(short, e, "SELECT 1"); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("a statement beyond the client's slots: %v, want that it waits", err)
	}
	done := make(chan error)
	go func() { done <- discard(ctx, e, "SELECT 1") }()
	alice := budget.WithClient(t.Context(), budget.NewClient())
	if err := discard(alice, e, "SELECT 1"); err != nil {
		t.Errorf("another client: %v", err)
	}
	eve.Running.Release()
	if err := <-done; err != nil {
		t.Errorf("in the last slot of the client: %v", err)
	}
	if n := e.slots.Used() + e.quick.Used(); n != 0 || eve.Running.Used() != eve.Running.Size()-1 {
		t.Errorf("%d slots of the engine and %d of the client are taken", n, eve.Running.Used())
	}
}

// TestUnrelatedContractTables: a statement allocates the same beside 11,000 tables as beside 50.
func TestUnrelatedContractTables(t *testing.T) {
	allocations := func(modules int) uint64 {
		l := newLedger()
		l.transfer("bank A 1")
		l.contracts.tables = &Contracts{}
		for i := range modules * 50 {
			l.contracts.tables.Tables = append(l.contracts.tables.Tables,
				ContractTable{Module: "m" + itoa(i/50), Table: "t" + itoa(i%50)})
		}
		e := l.engine(t, Options{})
		if _, err := e.contracts(t.Context()); err != nil { // once after each deployment
			t.Fatal(err)
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		if _, err := ask(e, "SELECT * FROM m0.t0, accounts"); err != nil {
			t.Fatal(err)
		}
		runtime.ReadMemStats(&after)
		return after.Mallocs - before.Mallocs
	}
	if few, many := allocations(1), allocations(220); many > 2*few {
		t.Errorf("%d allocations beside 220 modules, %d beside one", many, few)
	}
}

// TestLimitBoundaries runs a statement at each limit, and one just beyond it.
func TestLimitBoundaries(t *testing.T) {
	testenv.Slow(t)
	e := newLedger().engine(t, Options{})
	text := func(n int) string { return "printf('%." + itoa(n) + "c', 'a')" }
	for _, c := range []struct {
		limit int
		want  string
		text  func(n int) string
	}{
		{parse.StatementBytesMax, "at most", func(n int) string {
			return "SELECT 1" + strings.Repeat(" ", n-len("SELECT 1"))
		}},
		{parse.StatementBytesMax + parse.DataBytesMax, "at most", func(n int) string {
			data := strings.Repeat(strings.Repeat("a", 1023)+",", parse.DataBytesMax>>10)
			call := "SELECT count(*) FROM string_to_table('" + data[len("''"):] + "', ',')"
			return call + strings.Repeat(" ", n-len(call))
		}},
		{8 << 20, "longer than", func(n int) string {
			return "SELECT length(zeroblob(" + itoa(n) + "))"
		}},
		{resolve.ColumnsMax, "too many columns", func(n int) string {
			return "SELECT " + listOf("1", n)
		}},
		{parse.ExprDepthMax, "deep", func(n int) string {
			return "SELECT 1" + strings.Repeat(" OR 1", n-1)
		}},
		{parse.ChainMax, "too many", func(n int) string {
			return "SELECT 1" + strings.Repeat(" UNION SELECT 1", n-1)
		}},
		{parse.WithTermsMax, "WITH", func(n int) string { return chainOf("x", n-1) + " SELECT 1" }},
		{wildcardsMax, "pattern of more", func(n int) string {
			return "SELECT 'a' LIKE " + text(n)
		}},
		{instructionsMax, "repeats too much", func(n int) string {
			return "SELECT 'a' REGEXP " + text(n-1)
		}},
		{foldedRangesMax, "ignores case", func(n int) string {
			return "SELECT 'a' REGEXP '(?i)" + strings.Repeat("[à-ÿ]", n) + "'"
		}},
	} {
		if err := discard(t.Context(), e, c.text(c.limit)); err != nil {
			t.Errorf("%q at %d: %v", c.want, c.limit, err)
		}
		err := discard(t.Context(), e, c.text(c.limit+1))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("at %d: got %v, want %q", c.limit+1, err, c.want)
		}
	}
}

// TestDiskBoundaries fills the default quotas of temporary files to their last byte.
func TestDiskBoundaries(t *testing.T) {
	d := &diskUse{Disk: newTestDisk(t), bytesMax: Options{}.withDefaults().DiskBytesMax}
	for range 2 {
		if beyond, at := d.take(8<<30+1, 0), d.take(8<<30, 0); at != nil || beyond == nil {
			t.Errorf("8 GiB for one statement: %v; one byte more: %v", at, beyond)
		}
	}
	if err := d.take(1, 0); err == nil {
		t.Error("one byte more than 16 GiB is granted")
	}
}
