package db

import (
	"fmt"
	"iter"
	"sync/atomic"
	"testing"
	"time"

	"juno"
	"juno/internal/test/reference"
	"juno/internal/test/testenv"
)

// meteredLog counts every entry that is read.
type meteredLog struct {
	*memoryLog
	read atomic.Int64
}

func (m *meteredLog) Entry(i juno.Index) (juno.Entry, error) {
	m.read.Add(1)
	return m.memoryLog.Entry(i)
}

func (m *meteredLog) Entries(from, to juno.Index) iter.Seq2[juno.Entry, error] {
	m.read.Add(int64(to - from))
	return m.memoryLog.Entries(from, to)
}

// shopBooks has one payment in every few to a shop, on each of 60 days. In backdated books they
// were all committed later, as by an import.
func shopBooks(backdated bool, every int) *writer {
	w := newBookWriter()
	w.text(`Group { Open "bank" floor none; Open "shop"; Open "other" }`)
	first := time.Date(2024, time.January, 1, 0, 0, 0, 0, time.UTC)
	for d := range 60 {
		day, date := first.AddDate(0, 0, d), ""
		if backdated {
			date = "date " + day.Format(time.DateOnly)
		} else {
			w.time = juno.Millis(day.UnixMilli())
		}
		for i := range 5 * every {
			payee := "other"
			if i%every == 0 {
				payee = "shop"
			}
			w.text(`Post %s debit "bank" %d XXX, credit %q %[2]d XXX`, date, i+1, payee)
		}
	}
	w.text(`Post date 2024-01-20 debit "bank" 7 XXX, credit "shop" 7 XXX`)
	return w
}

// One day of an account costs by the day, whether or not the index of dates is short.
func TestDayOfOneAccount(t *testing.T) {
	testenv.Slow(t)
	for _, backdated := range []bool{false, true} {
		w := shopBooks(backdated, 300)
		o, log := w.smallBlocks(t.TempDir(), 1024), &meteredLog{memoryLog: w.log}
		o.Log = log
		l := mustOpen(t, o)
		mustApply(t, l, w.log.entries...)
		e := mustEngine(t, l)
		const day = "SELECT * FROM postings WHERE account = 'shop' AND date = '2024-01-20'"
		queryError(t, e, "SELECT max(date) FROM postings") // which completes the column blocks
		log.read.Store(0)
		if failure := queryError(t, e, day); failure != "" || log.read.Load() > 200 {
			t.Errorf("backdated %t: %d entries were read; %s", backdated, log.read.Load(), failure)
		}
		got := fmt.Sprint(query(t, e, "SELECT amount, balance_after FROM ("+day+")"))
		if want := "[1|57096 301|57397 601|57998 901|58899 1201|60100 7|180307]"; got != want {
			t.Errorf("backdated %t: %s, want %s", backdated, got, want)
		}
	}
}

func TestDatesOfOneAccount(t *testing.T) {
	testenv.Slow(t)
	tally := reference.Tally{}
	for _, backdated := range []bool{false, true} {
		w := shopBooks(backdated, 2)
		l := mustOpen(t, w.smallBlocks(t.TempDir(), 50))
		mustApply(t, l, w.log.entries...)
		e := mustEngine(t, l)
		for _, from := range []string{"postings WHERE account", "transfers WHERE target"} {
			for _, dates := range []string{
				"= '2024-01-20'", "= '2024-02-29'", "< '2024-01-03'", "> '2024-02-20'",
				"= '2020-01-01'", "BETWEEN '2024-01-19' AND '2024-01-25' ORDER BY log_index DESC",
			} {
				for _, at := range []juno.Index{0, 580} {
					text := "SELECT * FROM " + from + " = 'shop' AND date " + dates
					q := juno.Query{Text: text, At: at}
					tally[reference.Check(t.Context(), t, e, q, reference.Large)]++
				}
			}
		}
	}
	tally.Require(t, 100)
}
