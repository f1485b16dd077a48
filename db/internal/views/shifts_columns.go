package views

import (
	"cmp"
	"math"
	"slices"
	"sync/atomic"

	"juno"
	"juno/db/internal/books"
	"juno/db/internal/columns"
	"juno/internal/access/budget"
	"juno/internal/sys/workers"
)

// shiftsByColumn computes corrections from the column blocks of the entries from an index on, on
// several cores. They are for the balances right after the entry cut, in no order, and there may be
// several for a balance. ok is false if the view cannot read column blocks.
//
// A posting up to cut that is dated after the scan's date is taken out. A posting after cut that is
// dated on or before it is added. A block is read only if its bounds allow for such a posting.
func (v *View) shiftsByColumn(
	scan *books.BalanceScan, cut, from juno.Index,
) (all []correction, ok bool, err error) {
	blocks, err := v.Columns(columns.Postings, from, v.at+1)
	if blocks == nil || err != nil {
		return nil, false, err
	}
	defer blocks.Close()
	q := shiftQuery{Scan: blocks, cut: int64(cut), date: int64(scan.Date)}
	accounts := blocks.Dictionary(columns.Account)
	q.covered = make([]bool, accounts.Len())
	for code := range q.covered {
		q.covered[code] = scan.Covers(accounts.Text(uint32(code)))
	}
	for i := range blocks.Blocks() {
		s := blocks.Summary(i)
		if s.Rows > 0 && (s.Min[columns.LogIndex] <= q.cut && s.Max[columns.Date] > q.date ||
			s.Max[columns.LogIndex] > q.cut && s.Min[columns.Date] <= q.date) {
			q.wanted = append(q.wanted, i)
		}
	}
	parts := make([]unitSums, max(1, min(WorkersOf(v.ctx), len(q.wanted))))
	var group workers.Group
	for i := range parts {
		w := &parts[i]
		*w = unitSums{accounts: accounts.Len(), held: v.buffer()}
		defer w.held.Release()
		group.Go(func() { q.work(v, w) })
	}
	group.Wait()
	sums := &parts[0]
	for i := range parts[1:] {
		sums.merge(&parts[i+1])
	}
	if sums.err != nil {
		return nil, false, sums.err
	}
	return sums.corrections(scan, blocks), true, sums.err
}

// shiftQuery hands out the blocks to the workers.
type shiftQuery struct {
	columns.Scan
	cut, date int64
	covered   []bool       // by the code of an account
	wanted    []int        // the blocks to read
	taken     atomic.Int64 // how many of them the workers have taken
}

// work adds blocks to one worker's sums until none is left.
func (q *shiftQuery) work(v *View, sums *unitSums) {
	const read = 1<<columns.LogIndex | 1<<columns.Date | 1<<columns.Account | 1<<columns.Side |
		1<<columns.Currency | 1<<columns.Amount
	reader := q.NewReader()
	defer reader.Close()
	debit, hasDebits := q.Dictionary(columns.Side).Code("D")
	// Without a debit in the dictionary, use a code that no row has.
	if !hasDebits {
		debit = math.MaxUint32
	}
	for sums.err == nil {
		i := q.taken.Add(1) - 1
		if i >= int64(len(q.wanted)) {
			return
		}
		b, err := reader.Read(q.wanted[i], read)
		if sums.err = cmp.Or(err, v.ctx.Err()); sums.err == nil {
			q.add(sums, b, debit)
			sums.count()
		}
	}
	q.taken.Store(int64(len(q.wanted))) // the others need not go on
}

// add adds the corrections of one block. debit is the code of the side "D". A block stores amounts
// as units, integers at its scale: 12.50 at scale 2 is 1250.
func (q *shiftQuery) add(sums *unitSums, b *columns.Batch, debit uint32) {
	indexes, dates := b.Ints[columns.LogIndex], b.Ints[columns.Date]
	accounts, currencies := b.Codes[columns.Account], b.Codes[columns.Currency]
	sides := b.Codes[columns.Side]
	var recent [8]*lane // by currency, which can change from row to row
	for i, units := range b.Amounts.Units[:b.Rows] {
		counted := indexes[i] <= q.cut
		if !q.covered[accounts[i]] || counted != (dates[i] > q.date) {
			continue
		}
		l := recent[currencies[i]%8]
		if l == nil || l.currency != currencies[i] {
			l = sums.lane(laneKey{currencies[i], b.Amounts.Scale})
			recent[currencies[i]%8] = l
		}
		// A debit lowers a balance. The correction undoes a posting that the stored balance counts,
		// and applies one that it does not count.
		if counted != (sides[i] == debit) {
			units = -units // amounts are not negative, so this is exact
		}
		sums.add(l, accounts[i], units)
	}
	// The amounts that have no exact form in units are listed separately.
	for n, i := range b.Amounts.ExactRows {
		if counted := indexes[i] <= q.cut; counted == (dates[i] > q.date) {
			amount := b.Amounts.Exact[n]
			if counted != (sides[i] == debit) {
				amount = amount.Neg()
			}
			sums.addExact(codedBalance{accounts[i], currencies[i]}, amount)
		}
	}
}

// DenseLanesMax is how many lanes of a worker may be arrays over all accounts. A lane has the sums
// of one currency at one scale.
const DenseLanesMax = 4

type laneKey struct {
	currency uint32
	scale    int
}

// lane holds the sums in one currency and scale, by the code of the account: in the array dense, or
// else in the map sparse.
type lane struct {
	laneKey
	dense  []int64
	sparse map[uint32]int64
}

type codedBalance struct{ account, currency uint32 }

// unitSums holds the sums of one worker, in units. Amounts that have no units, or would overflow an
// int64, are summed in exact.
type unitSums struct {
	accounts int
	lanes    map[laneKey]*lane
	exact    map[codedBalance]juno.Amount
	held     budget.Buffer
	err      error
}

func (s *unitSums) lane(key laneKey) *lane {
	l := s.lanes[key]
	if l != nil {
		return l
	}
	if l = (&lane{laneKey: key}); len(s.lanes) < DenseLanesMax && s.held.Account.Spare() {
		l.dense = make([]int64, s.accounts)
	} else {
		l.sparse = make(map[uint32]int64)
	}
	if s.lanes == nil {
		s.lanes = make(map[laneKey]*lane)
	}
	s.lanes[key] = l
	return l
}

// count charges the sums to the statement.
func (s *unitSums) count() {
	const sparseBytes = 32
	bytes := correctionBytes * len(s.exact)
	for _, l := range s.lanes { // order: a sum
		bytes += correctionBytes + 8*len(l.dense) + sparseBytes*len(l.sparse)
	}
	s.err = cmp.Or(s.err, hold(&s.held, int64(bytes)))
}

func (s *unitSums) add(l *lane, account uint32, units int64) {
	var before int64
	if l.dense != nil {
		before = l.dense[account]
	} else {
		before = l.sparse[account]
	}
	// If the sum overflows an int64, the amount is added to the exact sums instead.
	switch sum := before + units; {
	case (sum < before) != (units < 0):
		s.addExact(codedBalance{account, l.currency}, l.amount(units))
	case l.dense != nil:
		l.dense[account] = sum
	default:
		l.sparse[account] = sum
	}
}

func (s *unitSums) addExact(of codedBalance, amount juno.Amount) {
	if s.exact == nil {
		s.exact = make(map[codedBalance]juno.Amount)
	}
	sum, err := s.exact[of].Add(amount)
	s.exact[of], s.err = sum, cmp.Or(s.err, err)
}

func (l *lane) amount(units int64) juno.Amount {
	unit := int64(1)
	for range l.scale {
		unit *= 10
	}
	amount, _ := juno.NewRatio(units, unit) // unit is not zero
	return amount
}

// all yields the sums that are not zero.
func (l *lane) all(yield func(account uint32, units int64) bool) {
	for account, units := range l.dense {
		if units != 0 && !yield(uint32(account), units) {
			return
		}
	}
	for account, units := range l.sparse { // order: they are added up or sorted
		if units != 0 && !yield(account, units) {
			return
		}
	}
}

func (s *unitSums) merge(other *unitSums) {
	if s.err = cmp.Or(s.err, other.err); s.err != nil {
		return
	}
	for key, from := range other.lanes { // order: sums
		to := s.lane(key)
		for account, units := range from.all {
			s.add(to, account, units)
		}
	}
	for of, amount := range other.exact { // order: sums
		s.addExact(of, amount)
	}
	s.count()
}

// corrections returns the sums of the accounts that a scan covers.
func (s *unitSums) corrections(scan *books.BalanceScan, blocks columns.Scan) (all []correction) {
	accounts, currencies := blocks.Dictionary(columns.Account), blocks.Dictionary(columns.Currency)
	for _, l := range s.lanes { // order: they are sorted later
		currency := currencies.Text(l.currency)
		if scan.From == "" && scan.To == "" && len(all) == 0 {
			all = slices.Grow(all, len(l.dense))
		}
		for code, units := range l.all {
			all = append(all, correction{balanceOf{accounts.Text(code), currency}, l.amount(units)})
		}
	}
	for of, amount := range s.exact { // order: as above
		if account := accounts.Text(of.account); scan.Covers(account) {
			all = append(all, correction{balanceOf{account, currencies.Text(of.currency)}, amount})
		}
	}
	return all
}
