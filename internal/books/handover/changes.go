package handover

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"juno"
)

// A period's result can change after its package was written, for example by a backdated entry, and
// then the income statements of a chain no longer add up. This file finds such changes and warns of
// them. The warnings are in no file of a package, so they are no part of the format.

// ChangedResult says, for example, that the net income of a quarter was 6000 EUR and is now 700.
type ChangedResult struct {
	From      string `json:"from,omitempty"` // empty: all days up to To
	To        string `json:"to"`
	Currency  string `json:"currency"`
	Converted bool   `json:"converted,omitempty"` // all currencies, in the reporting one
	// Was and Now are empty if only their difference is known.
	Was    string `json:"was,omitempty"`
	Now    string `json:"now,omitempty"`
	Change string `json:"change"`
}

// String is the warning.
func (c ChangedResult) String() string {
	days := describeDays(c.From, c.To)
	switch {
	case c.Was == "":
		return fmt.Sprintf("backdated entries have changed the net income of %s by %s %s; "+
			"--against gives both figures", days, c.Change, c.Currency)
	case c.Converted:
		days += " in the reporting currency"
	}
	return fmt.Sprintf("net income of %s was %s %s and is now %s %[3]s", days, c.Was, c.Currency,
		c.Now)
}

func describeDays(from, to string) string {
	if from == "" {
		return "all days up to " + to
	}
	return from + " to " + to
}

// reported is a period whose result was reported earlier, with the log entry at which that result
// was read.
type reported struct {
	from, to string // as in ChangedResult
	at       juno.Index
	by       *Report // its package; nil for the days before a chain
}

func (r *Report) ownPeriod() reported {
	return reported{r.From.String(), r.To.String(), r.Proof.Head.Index, r}
}

// daysBefore returns all days before the package's period, as read at a log entry.
func (r *Report) daysBefore(at juno.Index) reported {
	return reported{to: r.dayBefore().String(), at: at}
}

// income is a net income by currency.
type income map[string]juno.Amount

// post adds debits less credits of an income or expense account.
func (i income) post(currency string, net juno.Amount) (err error) {
	i[currency], err = i[currency].Sub(net)
	return err
}

// changes returns a ChangedResult for each currency in which two results differ. If was is nil, now
// is the difference. converted says that both are in the reporting currency.
func (p reported) changes(was, now income, converted bool) (all []ChangedResult, _ error) {
	currencies := slices.AppendSeq(slices.Collect(maps.Keys(was)), maps.Keys(now))
	slices.Sort(currencies)
	for _, currency := range slices.Compact(currencies) {
		change, err := now[currency].Sub(was[currency])
		if err != nil {
			return nil, err
		}
		c := ChangedResult{
			From: p.from, To: p.to, Currency: currency, Converted: converted,
			Change: change.String(),
		}
		if was != nil {
			c.Was, c.Now = was[currency].String(), now[currency].String()
		}
		if change.Sign() != 0 {
			all = append(all, c)
		}
	}
	return all, nil
}

// review compares the results that packages reported with today's. It gets today's results from a
// ledger (changes_ledger.go), or else from the backdated entries of the later packages
// (changes_backdated.go). An error in getting them is a warning too, and fails no package.
type review struct {
	chain  Chain
	ledger asker      // nil if there are only the packages
	at     juno.Index // at which the ledger gives today's figures; 0: its newest entry
}

// reviewVerified adds to each package the changes of its period, and to the first package also the
// changes of earlier days.
func (c Chain) reviewVerified(ctx context.Context, against Queried) {
	v, first, last := review{chain: c}, c[0], c[len(c)-1]
	if against != nil {
		v.ledger = askRows(ctx, against)
		v.laterEntries(last, first.From.String())
	}
	// The earlier days were last reported by the package that the first one continues, or else by
	// the first one's opening balances.
	v.period(first, first.daysBefore(cmp.Or(first.After.Index, first.Proof.Head.Index)))
	for _, r := range c {
		v.period(r, r.ownPeriod())
	}
}

// reviewWritten adds to a new package the changes since the package that it continues. If the new
// package is read at an earlier entry than the newest, it also gets the changes that it leaves out.
func (r *Report) reviewWritten(ctx context.Context, ledger Ledger, o *Options) {
	v := review{chain: Chain{r}, ledger: askReceipts(ctx, ledger)}
	// Without --at, the new package's position is the newest entry, and so stands for today.
	if o.At == 0 {
		v.at = r.Proof.Head.Index
	}
	if o.After != nil {
		v.chain = Chain{o.After, r}
		v.period(r, o.After.daysBefore(r.After.Index))
		v.period(r, o.After.ownPeriod())
	}
	if o.At != 0 {
		v.period(r, r.ownPeriod())
		v.laterEntries(r, r.From.String())
	}
}

// period adds to r the changes of the result of p since it was reported.
func (v *review) period(r *Report, p reported) {
	// A period that was read at the very entry of today's figures cannot have changed.
	if p.at == v.at {
		return
	}
	note := func(what string, changes []ChangedResult, err error) {
		r.Changed = append(r.Changed, changes...)
		if err != nil {
			r.alertf("cannot tell today's %s of %s: %v", what, describeDays(p.from, p.to), err)
		}
	}
	if v.ledger == nil {
		changes, err := v.chain.fromBackdated(p)
		note("net income", changes, err)
		return
	}
	changes, err := v.fromLedger(p, "")
	if err != nil {
		// Report what the packages show. The warning about the ledger's error says that there may
		// be more.
		changes, _ = v.chain.fromBackdated(p)
	}
	note("net income", changes, err)
	if err == nil && p.by != nil && p.by.Currency != "" {
		changes, err = v.fromLedger(p, p.by.Currency)
		note("converted net income", changes, err)
	}
}

// alertf adds a warning that is printed, but is in no file of the package.
func (r *Report) alertf(format string, args ...any) {
	r.alerts = append(r.alerts, fmt.Sprintf(format, args...))
}

// Warnings returns the warnings of all packages, each once. Changed results come first.
func (c Chain) Warnings() []string {
	var changed, others []string
	for _, r := range c {
		for _, result := range r.Changed {
			changed = append(changed, result.String())
		}
		others = slices.Concat(others, r.alerts, r.Warnings)
	}
	return appendNew(changed, others...)
}

// appendNew appends the texts that a list does not have yet.
func appendNew(list []string, texts ...string) []string {
	for _, text := range texts {
		if !slices.Contains(list, text) {
			list = append(list, text)
		}
	}
	return list
}
