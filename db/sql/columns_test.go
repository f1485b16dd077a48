package sql

import (
	"context"
	"errors"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"

	"juno"
	"juno/db/internal/vector"
	"juno/internal/access/budget"
)

func TestWhenColumnsAreUsed(t *testing.T) {
	l := newBlockLedger(2, 400)
	on, off := l.engines(t, Options{})
	on.limits = vector.Limits{
		EntriesMin: 50, RowsMin: 100, EntriesPerRow: 9, EntriesPerLookup: 8,
	}
	const previousDates = "SELECT account, date, " +
		"lag(date) OVER (PARTITION BY account ORDER BY date) previous FROM postings"
	for _, c := range []struct {
		columns bool
		text    string
	}{
		{true, "SELECT count(*) FROM transfers"},
		{true, "SELECT source, currency, count(*), sum(amount) FROM transfers GROUP BY 1, 2"},
		{true, "SELECT * FROM transfers ORDER BY amount DESC, log_index LIMIT 10"},
		{true, "SELECT count(*) FROM transfers AS OF 300 WHERE memo LIKE '%12%'"},
		{true, "SELECT date_trunc('month', committed_at), max(amount) FROM transfers GROUP BY 1"},
		{true, "SELECT side, count(*) FROM postings WHERE account = 'hot' GROUP BY side"},
		{true, "SELECT * FROM postings WHERE amount > 29.5"},
		{true, "SELECT kind, actor, count(*) FROM transfers GROUP BY ROLLUP (kind, actor)"},
		{true, "SELECT who, max(n) FROM (SELECT account who, -amount n FROM postings) GROUP BY 1"},
		{true, "WITH p AS (SELECT * FROM postings WHERE side = 'D') SELECT count(memo) FROM p"},
		{true, "SELECT DISTINCT actor FROM postings"},
		{false, "SELECT op, sum(amount) OVER (PARTITION BY currency ORDER BY date) FROM postings"},
		{false, "SELECT * FROM (" + previousDates + ") WHERE date - previous > 3"},
		{false, "SELECT * FROM (" + previousDates + ") WHERE account = 'hot'"},
		{false, inPostgres + "SELECT min(CASE op WHEN 0 THEN 1.0 ELSE 1.00 END) " +
			"OVER (ORDER BY date) FROM postings"},
		{false, "SELECT row_number() OVER (ORDER BY log_index) FROM postings LIMIT 3"},
		{true, "SELECT 1 + (SELECT count(DISTINCT account) FROM postings)"},
		{false, "SELECT count(*) FROM postings WHERE account = 'customer:0003'"},
		{false, "SELECT 1 FROM postings GROUP BY account HAVING account = 'customer:0003'"},
		{false, "SELECT count(*) FROM transfers WHERE log_index BETWEEN 100 AND 120"},
		{false, "SELECT * FROM postings WHERE account = 'hot' ORDER BY log_index DESC LIMIT 20"},
		{false, "SELECT * FROM postings WHERE amount > 29.5 ORDER BY log_index LIMIT 2"},
		{false, "SELECT max(log_index) FROM transfers"},
		{false, "SELECT * FROM transfers WHERE amount > 1"},
		{false, "SELECT max((SELECT count(*) FROM transfers WHERE op = c.cost)) FROM commands c " +
			"WHERE log_index < 4"},
	} {
		q := juno.Query{Text: c.text}
		want, _, _ := observe(t, off, q)
		if got, used, err := observe(t, on, q); err != nil || got != want || used != c.columns {
			t.Errorf("%s: columns used: %v, error %v\n%.200s\nwant %.200s",
				c.text, used, err, got, want)
		}
	}
}

func TestManyGroupsOverColumns(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(3))
	l := newBlockLedger(2, 1200)
	l.blockRowsMax = 300
	on, off := l.engines(t, Options{})
	for _, text := range []string{
		"SELECT memo || op, date, currency, count(*), sum(amount) FROM postings GROUP BY 1, 2, 3",
		"SELECT date, count(DISTINCT account), count(DISTINCT amount) FROM postings GROUP BY 1",
		"SELECT DISTINCT date, account FROM postings",
	} {
		want, _, _ := observe(t, off, juno.Query{Text: text})
		if got, used, _ := observe(t, on, juno.Query{Text: text}); got != want || !used {
			t.Errorf("%s: columns used: %v\n%.200s\nwant %.200s", text, used, got, want)
		}
	}
}

func TestExplainShowsColumns(t *testing.T) {
	on, off := newBlockLedger(2, 20).engines(t, Options{})
	for text, want := range map[string]string{
		"SELECT count(*) FROM transfers": "SCAN transfers\nUSE COLUMNS OF transfers (group)\n",
		"SELECT count(*) FROM transfers WHERE source = 'hot'": "SCAN transfers (source=)\n" +
			"USE COLUMNS OF transfers (group) IF MORE THAN 1 ROWS ARE READ\n",
		"SELECT op FROM transfers": "SCAN transfers\n",
	} {
		got, err := ask(on, "EXPLAIN "+text)
		if got = strings.ReplaceAll(got, " (without amount_minor)", ""); got != want || err != nil {
			t.Errorf("%s: %q, %v", text, got, err)
		}
		if got, _ := ask(off, "EXPLAIN "+text); strings.Contains(got, "COLUMNS") {
			t.Errorf("%s: %q without columns", text, got)
		}
	}
}

const groupsByMemo = "SELECT memo, count(DISTINCT target) FROM transfers GROUP BY memo"

func TestPanicOfColumnWorker(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	l := newBlockLedger(2, 50)
	l.blockRowsMax = 3
	on, _ := l.engines(t, Options{})
	l.onRead = func() { panic("bad block") }
	_, err := ask(on, groupsByMemo)
	if q, ok := errors.AsType[*juno.QueryError](err); !ok || q.Code != stateInternal {
		t.Fatalf("got %v", err)
	}
	l.onRead = nil
	if _, used, err := observe(t, on, juno.Query{Text: groupsByMemo}); err != nil || !used {
		t.Errorf("afterwards: columns used: %v, %v", used, err)
	}
}

func TestCancelColumnScan(t *testing.T) {
	l := newBlockLedger(2, 200)
	l.blockRowsMax = 3
	on, _ := l.engines(t, Options{RunningMax: 1})
	ctx, cancel := context.WithCancel(t.Context())
	l.onRead = cancel
	_, err := on.Query(ctx, juno.Query{Text: groupsByMemo})
	if !errors.Is(err, context.Canceled) || l.reads.Load() != 1 {
		t.Errorf("%v after %d blocks", err, l.reads.Load())
	}
}

func TestColumnsYieldToMemoryLimit(t *testing.T) {
	on, off := newBlockLedger(2, 50).engines(t, Options{})
	// Each worker's buffers for this many conditions exceed what is left for columns.
	q := juno.Query{Text: "SELECT count(*) FROM transfers WHERE memo <> ''" +
		strings.Repeat(" AND memo <> 'x'", 150)}
	want, _, _ := observe(t, off, q)
	for _, bytes := range []int64{64 << 20, 2 << 20} {
		on.options.MemoryBytesMax = bytes
		on.source.(*blockLedger).reads.Store(0)
		got, _, _ := observe(t, on, q)
		used := on.source.(*blockLedger).reads.Load() > 0
		if got != want || used != (bytes > 2<<20) {
			t.Errorf("%d bytes: columns used: %v\n%s", bytes, used, got)
		}
	}
}

// The groups fit, and give their memory back before the rest of the statement needs it.
func TestColumnsLeaveMemoryToTheRest(t *testing.T) {
	on, off := newBlockLedger(2, 50).engines(t, Options{RunningMax: 1})
	q := juno.Query{Text: "SELECT length(repeat('x', 500000 + max(op))) FROM transfers " +
		"WHERE memo <> ''" + strings.Repeat(" AND memo <> 'x'", 100)}
	fitted := false
	for bytes := int64(2 << 20); bytes < 8<<20; bytes += 512 << 10 {
		on.options.MemoryBytesMax, off.options.MemoryBytesMax = bytes, bytes
		want, _, err := observe(t, off, q)
		if got, used, _ := observe(t, on, q); err == nil && got != want {
			t.Errorf("%d bytes: %s", bytes, got)
		} else if err == nil && used {
			fitted = true
		}
	}
	if !fitted {
		t.Error("no limit lets the columns be used")
	}
}

func TestColumnWorkersKeepToClientsShare(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(4))
	l := newBlockLedger(2, 200)
	l.blockRowsMax = 3
	on, _ := l.engines(t, Options{})
	client := budget.NewClient()
	var excess atomic.Bool
	l.onRead = func() {
		// One scan is open, and a reader for each worker.
		if runtime.Gosched(); l.open.Load()-1 > 2 || client.Running.Used() != 2 {
			excess.Store(true)
		}
	}
	rows, err := on.Query(budget.WithClient(t.Context(), client), juno.Query{Text: groupsByMemo})
	if err != nil {
		t.Fatal(err)
	}
	rows.Close()
	if excess.Load() || l.reads.Load() == 0 || client.Running.Used() != 0 {
		t.Errorf("wrong number of workers: %v; %d slots kept", excess.Load(), client.Running.Used())
	}
}
