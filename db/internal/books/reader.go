package books

import (
	"strings"

	"juno"
	"juno/internal/command/journal"
)

// reportRowBytes is about what a row of a report takes in memory, without its texts.
const reportRowBytes = 256

// Reader computes one report from a Source, and counts the memory that this takes.
type Reader struct {
	Source Source
	Host   Host
	// First is the first log entry that is held, and At the last one that the source shows.
	First, At juno.Index
	Limited   bool // the source shows only some accounts
	NoKind    bool // the query reads no column of balances that depends on an account's kind
	// BytesMax is the memory limit of the whole query, and WorkBytes is the memory that it may use
	// for work such as sorting.
	BytesMax, WorkBytes int64
	// Source.EachTurnover pays off only if the log has at least EntriesMin entries, and for more
	// than RowsMin postings.
	EntriesMin juno.Index
	RowsMin    int

	taken int64 // bytes taken from the host
}

// Release gives back the memory of the report, after its rows are read.
func (r *Reader) Release() { r.giveBack(r.taken) }

// keep counts the memory of one row with the given bytes of text.
func (r *Reader) keep(text int) error {
	n := int64(reportRowBytes + text)
	err := r.Host.Take(n)
	if err == nil {
		r.taken += n
	}
	return err
}

// balances returns the balances at the end of a date of the accounts with a prefix, and none for
// the date 0. The memory counted includes the lines that a report may add for their parents.
func (r *Reader) balances(date journal.Date, prefix string) (all []Balance, err error) {
	return r.readBalances(BalanceScan{
		Date: date, Keys: Keys{From: prefix, To: PrefixEnd(prefix)},
	}, anyKind)
}

func anyKind(journal.Kind) bool { return true }

// readBalances returns the balances of a scan whose kind is wanted, and counts their memory.
func (r *Reader) readBalances(
	scan BalanceScan, wanted func(journal.Kind) bool,
) (all []Balance, _ error) {
	err := r.eachBalance(scan, func(b *Balance) error {
		if !wanted(b.Kind) {
			return nil
		}
		all = append(all, *b)
		return r.keep(len(b.Account) + strings.Count(b.Account, Separator)*reportRowBytes/2)
	})
	return all, err
}

// eachBalance calls use for each balance of a scan. The date 0 is before all postings, so it has no
// balances.
func (r *Reader) eachBalance(scan BalanceScan, use func(*Balance) error) error {
	if scan.Date == 0 {
		return nil
	}
	rows, err := r.Source.Balances(scan)
	return ForEach(rows, err, use)
}

// giveBack returns memory that keep has taken.
func (r *Reader) giveBack(n int64) {
	r.Host.Drop(n)
	r.taken -= n
}

// Rates returns the rates to a currency with some decimal places.
func (r *Reader) Rates(currency string, places int) (*Rates, error) {
	rates := NewRates(currency, places)
	prices, err := r.Source.Prices()
	return rates, ForEach(prices, err, func(p *Price) error {
		if rates.Add(p.Price) {
			return r.keep(0)
		}
		return nil
	})
}

// Converted returns the value of each account of a scan at the rates of the scan's date.
func (r *Reader) Converted(s BalanceScan, rates *Rates) ([]Balance, error) {
	all, err := r.readBalances(s, anyKind)
	if err != nil {
		return nil, err
	}
	return rates.Convert(all, s.Date)
}
