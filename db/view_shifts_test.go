package db

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/store"
	"juno/db/internal/views"
	"juno/internal/command/journal"
	"juno/internal/test/testenv"
)

// correctionsOf returns the corrections that are not zero, with so much of the index.
func correctionsOf(
	t *testing.T, v *views.View, scan books.BalanceScan, indexBytes int,
) (all []string) {
	t.Helper()
	all, err := v.Corrections(&scan, indexBytes)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// awkwardBooks has sums that overflow an int64, fractions, and more currencies than dense lanes.
func awkwardBooks(seed int64) *bookDraw {
	d := randomBooks(seed, 0)
	for i := range views.DenseLanesMax {
		d.text("CreateCurrency C%c 2", 'A'+i)
	}
	for range 4 * store.TimeBlock {
		if d.Intn(3) > 0 {
			d.command()
			continue
		}
		amount := []string{
			"1%3 XXX", "0.125 XXX", "9000000000000000 USD", "90000000000000000000000 XXX",
			fmt.Sprintf("1.25 C%c", 'A'+d.Intn(views.DenseLanesMax)),
		}[d.Intn(5)]
		d.text(`Post date %s debit "plain" %s, credit %q %[2]s`, d.day(), amount, d.account())
	}
	return d
}

func TestShiftsByColumnAgreeWithTheIndex(t *testing.T) {
	testenv.Slow(t)
	d := awkwardBooks(1)
	l, _, _ := countedLedger(t, d.writer)
	check := func(l *Ledger) {
		t.Helper()
		found := 0
		for range 25 {
			v := l.views.NewView(t.Context(), l.Applied()-juno.Index(d.Intn(2)*d.Intn(400)))
			date, _ := journal.ParseDate(d.day())
			scan := books.BalanceScan{Date: date}
			if d.Intn(3) == 0 {
				scan.Keys = books.Keys{From: d.account(), To: "j"}
			}
			want := correctionsOf(t, v, scan, math.MaxInt)
			for _, indexBytes := range []int{0, 10_000} {
				if got := correctionsOf(t, v, scan, indexBytes); !slices.Equal(got, want) {
					t.Fatalf("%+v at %d after %d bytes:\n got %q\nwant %q", scan, v.Index(),
						indexBytes, got, want)
				}
			}
			found += len(want)
			v.Close()
		}
		if found < 200 {
			t.Errorf("only %d corrections", found)
		}
	}
	check(l)
	o := l.options
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	o.Log = d.log.suffix(store.TimeBlock + 40)
	check(mustOpen(t, o))
}

// The index is not read beyond its budget: a damaged record there goes unnoticed.
func TestShiftsLeaveALongIndex(t *testing.T) {
	d := randomBooks(1, 3*store.TimeBlock)
	l, _, _ := countedLedger(t, d.writer)
	v := l.views.NewView(t.Context(), l.Applied())
	defer v.Close()
	scan := books.BalanceScan{Date: journal.DateOf(d.genesis.Created)}
	want := correctionsOf(t, v, scan, math.MaxInt)
	key := juno.AppendU64(juno.AppendU64([]byte{store.SpaceShift}, 2), 0)
	forged := store.RecordAt(key, []byte{0xff}, v.Index())
	if err := l.store.Write([]store.Record{forged}); err != nil {
		t.Fatal(err)
	}
	if got := correctionsOf(t, v, scan, 100); !slices.Equal(got, want) || len(got) == 0 {
		t.Errorf("got %q, want %q", got, want)
	}
	if _, err := v.Corrections(&scan, math.MaxInt); err == nil {
		t.Error("the whole index was read without an error")
	}
}

// The kinds of balances(date) are those of accounts, however sparse the balances are among them.
func TestKindsOfBalances(t *testing.T) {
	d := randomBooks(1, 0)
	kinds := []string{"", " kind asset", " kind asset", " kind income"}
	for i := range 150 {
		d.text(`Open "n%03d"%s floor none`, i, kinds[d.Intn(len(kinds))])
		if i < 30 || d.Intn(12) == 0 {
			d.text(`Post debit "n%03d" 1 USD, debit "n%03[1]d" 2 XXX, `+
				`credit "plain" 1 USD, credit "plain" 2 XXX`, i)
		}
	}
	_, e, _ := countedLedger(t, d.writer)
	checkSame(t, e, "SELECT account, currency, kind, book_balance FROM balances('2030-01-01')",
		"SELECT name, currency, kind, book_balance FROM accounts WHERE balance <> 0")
	// Without details, the balances are read without the accounts.
	for _, names := range []string{"@ > ''", "@ BETWEEN 'n010' AND 'n100'"} {
		checkSame(t, e, "SELECT account, currency, ifnull(credit, -debit) FROM trial_balance "+
			"WHERE "+strings.ReplaceAll(names, "@", "account"),
			"SELECT name, currency, balance FROM accounts WHERE status = 'open' AND "+
				"currency NOTNULL AND "+strings.ReplaceAll(names, "@", "name"))
	}
	checkSame(t, e, "SELECT name, balance, updated_at FROM accounts WHERE currency = 'XXX'",
		"SELECT name, balance, updated_at FROM accounts WHERE currency || '' = 'XXX'")
	checkQueries(t, e, []queryCase{{"SELECT count(kind) > 40 FROM balances('2030-01-01')", "1"}})
}
