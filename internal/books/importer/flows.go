package importer

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/command/journal"
)

// standInCurrency takes the place, in a trial, of a currency that is not created yet. It suits
// because every ledger has it, and operators can issue it, as they can issue a currency that
// CreateCurrency makes.
const standInCurrency = "XXX"

// The directions in which a stored balance moves. A variable named way holds one of them, so
// 2*way-1 is the sign of the move.
const (
	down = iota
	up
)

// flowKey identifies a balance.
type flowKey struct{ account, currency string }

// flow is what the missing entries do to one balance, relative to its value in the ledger.
//
// The ledger accepts all of them if it accepts one entry that takes each balance to its lowest
// point, and one that takes it to its highest. So a few trials check a file of any length, by the
// ledger's own rules of authority, status and limits.
type flow struct {
	flowKey
	// sum is the total change of the stored balance so far, and before is sum without the current
	// entry.
	sum, before juno.Amount // after and before the current entry
	// inEntry says that the current entry has a posting to the balance.
	inEntry bool
	// moved and far are indexed by way. moved says that some entry, as a whole, has moved the
	// balance that way. far is the lowest or highest sum after such an entry.
	moved [2]bool
	far   [2]extreme
	// own is the lowest point within a payment from the account to itself, if that is below zero.
	own extreme
	// first and firstDebit are the account's cells in its first posting and its first debit, for
	// errors.
	first      bookfile.Cell
	firstDebit *bookfile.Cell
}

// extreme is the lowest or highest sum of a flow, and the cell of the amount that led to it.
type extreme struct {
	sum  juno.Amount
	cell bookfile.Cell
}

// plus adds two amounts. It panics on overflow, which sums of movable amounts cannot reach.
func plus(a, b juno.Amount) juno.Amount {
	c, err := a.Add(b)
	if err != nil {
		panic(fmt.Sprintf("importer: %s + %s: %v", a, b, err))
	}
	return c
}

// follow adds an entry to the flows. st is the entry's command. reached, if not nil, is called with
// the flow and the way for each new extreme.
func (c *checker) follow(e *bookfile.Entry, st *journal.Statement, reached func(*flow, int)) {
	c.touched = c.touched[:0]
	// repeats says that the entry has several postings to one balance.
	repeats := false
	for i := range st.Entry.Postings {
		p := &st.Entry.Postings[i]
		f := c.flows[flowKey{p.Account, p.Currency}]
		if f == nil {
			key := flowKey{strings.Clone(p.Account), strings.Clone(p.Currency)}
			f = &flow{flowKey: key, first: e.Postings[i].AccountCell}
			c.flows[key], c.flowList = f, append(c.flowList, f)
		}
		if p.Debit && f.firstDebit == nil {
			f.firstDebit = new(e.Postings[i].AccountCell)
		}
		repeats = repeats || f.inEntry
		if !f.inEntry {
			f.inEntry, f.before = true, f.sum
		}
		f.sum, c.touched = plus(f.sum, p.Change()), append(c.touched, f)
	}
	if repeats {
		c.noteSelfPayments(e, st.Entry.Postings)
	}
	for i, f := range c.touched {
		// change is -1, 0 or 1, which gives the way down for -1 and up for 1. A new extreme is the
		// first move in that way, or a sum beyond the last extreme.
		change := f.sum.Cmp(f.before)
		if way := (change + 1) / 2; f.inEntry && change != 0 &&
			(!f.moved[way] || f.sum.Cmp(f.far[way].sum) == change) {
			f.moved[way], f.far[way] = true, extreme{f.sum, e.Postings[i].AmountCell}
			if reached != nil {
				reached(f, way)
			}
		}
		f.inEntry = false
	}
}

// checkBeyondLimit makes a check that the trials cannot. A balance that is already below its floor
// or above its ceiling may move towards that limit, but may not move away again before it is
// within.
func (c *checker) checkBeyondLimit(f *flow, balance juno.Amount, floor, ceiling juno.Value) error {
	for way, cell := range [...]juno.Value{down: floor, up: ceiling} {
		limit, limited := amountOf(cell)
		after, outward := plus(balance, f.far[way].sum), 2*way-1
		if limited && f.moved[way] && balance.Cmp(limit) == outward && after.Cmp(limit) == outward {
			return c.file.Errorf(f.far[way].cell, "%s %s would hold %s %s, %s of %s",
				[...]juno.Code{juno.CodeFunds, juno.CodeCeiling}[way], f.account, after,
				f.currency, [...]string{"below its floor", "above its ceiling"}[way], limit)
		}
	}
	return nil
}

// probe is one posting of a trial. It takes a flow to the sum to.
type probe struct {
	*flow
	to juno.Amount
}

// tryFlows asks the ledger whether it would accept the lowest and the highest point of each flow.
func (c *checker) tryFlows() error {
	// For a distant ledger, start all trials at once. A near one does not prefetch, so the commands
	// would be built in vain.
	if c.books.prefetcher().Distant.Load() { // otherwise the commands would be built in vain
		for probes, way := range c.eachProbes {
			group, _ := c.trialCommand(probes, way)
			c.books.prefetchTrial(group.String())
		}
		c.prefetchTrees()
	}
	for probes, way := range c.eachProbes {
		if err := c.tryProbes(probes, way); err != nil {
			return err
		}
	}
	return inTurn(c.trySelfPayments, c.checkTrees)
}

// eachProbes yields the probes of each trial, and their direction.
func (c *checker) eachProbes(yield func([]probe, int) bool) {
	for _, way := range [...]int{up, down} {
		var probes []probe
		size := 0
		for i, f := range c.flowList {
			// Every balance is tried upwards, which also checks its account's status. Only a
			// balance with a debit is tried downwards, because a debit needs authority. size
			// estimates the bytes of the trial's command.
			if way == up || f.firstDebit != nil {
				probes = append(probes, probe{f, f.far[way].sum})
				size += 4*len(f.account) + 2*len(f.currency) + 250
			}
			if size < listBytesMax && i < len(c.flowList)-1 {
				continue
			}
			if len(probes) > 0 && !yield(probes, way) {
				return
			}
			probes, size = probes[:0], 0
		}
	}
}

// tryProbes returns the error for the first probe that the ledger refuses. It finds that probe, and
// then the entry of the file, by bisection.
func (c *checker) tryProbes(probes []probe, way int) error {
	whole, err := c.trial(probes, way)
	if err != nil || whole == "" {
		return err
	}
	// refused runs a trial, and keeps its refusal in whole, for the error.
	refused := func(probes ...probe) bool {
		cause, failed := c.trial(probes, way)
		if err = cmp.Or(err, failed); cause != "" {
			whole = cause
		}
		return cause != ""
	}
	first := sort.Search(len(probes)-1, func(n int) bool { return refused(probes[:n+1]...) })
	f := probes[first].flow
	at := f.first
	if refused(probe{flow: f}) { // it is refused even with the amount 0
		if way == down {
			at = *f.firstDebit
		}
	} else {
		// The first entry beyond the limit is the one to name, not the farthest.
		steps, failed := c.extremes(f.flowKey, way)
		if err = cmp.Or(err, failed); len(steps) > 0 {
			n := sort.Search(len(steps)-1, func(n int) bool {
				return refused(probe{f, steps[n].sum})
			})
			// Try that step once more, so that whole has its message.
			at, _ = steps[n].cell, refused(probe{f, steps[n].sum})
		}
	}
	return cmp.Or(err, c.file.Errorf(at, "%s", whole))
}

// extremes returns the successive lowest, or highest, points of a flow.
func (c *checker) extremes(key flowKey, way int) (steps []extreme, err error) {
	again := &checker{flows: map[flowKey]*flow{}}
	err = c.eachMissingEntry(func(_ int, e *bookfile.Entry, st *journal.Statement) error {
		again.follow(e, st, func(f *flow, w int) {
			if f.flowKey == key && w == way {
				steps = append(steps, f.far[way])
			}
		})
		return nil
	})
	return steps, err
}

// trial tries one entry that moves balances against an account which exists only in the trial. It
// returns why the ledger would refuse it, or "".
func (c *checker) trial(probes []probe, way int) (cause string, err error) {
	if len(probes) == 0 {
		return "", nil
	}
	group, standsFor := c.trialCommand(probes, way)
	code, message, err := c.books.try(group.String())
	if way == down && (code == juno.CodeFunds || code == juno.CodeCeiling) {
		if passes, err := c.passesWithoutTrees(group); passes || err != nil {
			return "", err
		}
	}
	// The stand-in account has the floor 0, and pays for a trial upwards, so it may lack the funds.
	// Limits are checked in the order of the postings, and its postings come last. That refusal
	// therefore means that all probes have passed.
	if err != nil || code == "" || code == juno.CodeFunds && way == up {
		return "", err
	}
	_, message, _ = journal.Refused(message)
	return refusal(code, strings.ReplaceAll(message, " "+standInCurrency, " "+standsFor)), nil
}

// trialCommand returns the command of trial, and the currency that standInCurrency replaces in it.
// The command opens the stand-in account and the missing accounts, and posts each probe against the
// stand-in account.
func (c *checker) trialCommand(probes []probe, way int) (group journal.Command, standsFor string) {
	other := journal.Settings{Name: c.books.standIn, FloorZero: true}
	group.Group = true
	group.Statements = []journal.Statement{{Verb: journal.Open, Account: other}}
	opened := map[string]bool{}
	var postings, counter []journal.Posting
	standsFor = standInCurrency
	for _, p := range probes {
		a := c.accounts[p.account]
		if !a.exists && !opened[p.account] {
			opened[p.account] = true
			group.Statements = append(group.Statements, c.openStatement(p.account))
		}
		posting := journal.Posting{Account: p.account, Debit: way == down, Currency: p.currency}
		// If the flow never goes beyond its start in this way, the posting has the amount 0.
		if p.to.Sign() == 2*way-1 {
			posting.Amount = p.to.Abs()
		}
		if slices.Contains(c.currencies, p.currency) {
			// A new currency has no balance and no limits: only a fall below zero can be refused.
			// Whatever the account holds of standInCurrency is debited too, so that the fall starts
			// from zero.
			if posting.Currency, standsFor = standInCurrency, p.currency; way == up {
				posting.Amount = juno.Amount{}
			} else if posting.Amount.Sign() > 0 && a.standIn.Sign() > 0 {
				posting.Amount = plus(posting.Amount, a.standIn)
			}
		}
		postings = append(postings, posting)
		posting.Account, posting.Debit = other.Name, !posting.Debit
		counter = append(counter, posting)
	}
	group.Statements = append(group.Statements, journal.Statement{
		Verb: journal.Post, Entry: journal.Entry{Postings: append(postings, counter...)},
	})
	return group, standsFor
}

// passesWithoutTrees reports whether a refused trial has broken only the min or the max of a tree.
// That says nothing, because the trial lacks the file's payments within the tree (see checkTrees).
// The ledger checks trees last, so a closed stand-in account refuses such a trial first.
func (c *checker) passesWithoutTrees(group journal.Command) (bool, error) {
	if c.books.rules < juno.RulesControls {
		return false, nil
	}
	group.Statements = slices.Insert(slices.Clone(group.Statements), 1, journal.Statement{
		Verb:    journal.SetAccount,
		Account: journal.Settings{Name: c.books.standIn, Status: journal.StatusClosed},
	})
	code, _, err := c.books.try(group.String())
	return code == juno.CodeStatus, err
}

// refusesFloorNone reports whether the client may not open an account with "floor none", because it
// may issue no currency.
func (b *books) refusesFloorNone() (bool, error) {
	if b.rules < juno.RulesControls {
		return false, nil
	}
	code, _, err := b.try(b.floorProbe())
	return code == juno.CodeAuth, err
}

func (b *books) floorProbe() string { return "Open " + journal.Quote(b.standIn) + " floor none" }
