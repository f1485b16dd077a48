package state

import (
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// If an account cannot receive a payment, several bundled contracts keep the money in their vault
// ~unclaimed, and list it in their table unclaimed. The types of their functions cannot change, so
// it is the state machine that reports such a payment, in a notice. That also works for a module
// that was deployed under earlier rules, or copied under another name. The wording of the notice is
// part of juno.RulesAtomic.

const (
	unclaimedTable, unclaimedVault = "unclaimed", "/~unclaimed"
	// unclaimedListedMax is the largest number of shares that a notice lists.
	unclaimedListedMax = 8
	// noticesBytesMax is the length of a group's value and notices at which further notices shrink
	// to their first word or are dropped, and further warnings are dropped. That leaves space for
	// the values.
	noticesBytesMax = 8 << 10
)

// unclaimedShare is money that a program has paid into a vault instead of an account.
type unclaimedShare struct {
	vault, currency string
	account         string // empty if the sender may not know it, or if no row names it
	amount          juno.Amount
}

// unclaimedNotice returns one line that describes the money that a program has left unclaimed, or
// "" if there is none. Under the rules before juno.RulesAtomic it always returns "".
func (r *run) unclaimedNotice(out *hopper.Outcome) string {
	if out.Err != nil || !r.unified() {
		return ""
	}
	paid := paidUnclaimed(out.Ops)
	if len(paid) == 0 {
		return ""
	}
	var shares []unclaimedShare
	// Attribute the money to the accounts in the changed rows. What no row explains stays in paid.
	for i := range out.Diff {
		s, ok := listedShare(&out.Diff[i])
		if at := slices.IndexFunc(paid, s.sameBalance); ok && at >= 0 &&
			r.scope.Covers(s.account) && s.amount.Cmp(paid[at].amount) <= 0 {
			shares, paid[at].amount = append(shares, s), beyond(paid[at].amount, s.amount.Neg())
		}
	}
	// The rows come in the order of their hashes, so sort them by account.
	slices.SortStableFunc(shares, func(a, b unclaimedShare) int {
		return strings.Compare(a.account, b.account)
	})
	var parts []string
	for _, s := range append(shares, paid...) {
		if s.amount.Sign() > 0 && r.scope.Covers(s.vault) {
			parts = append(parts, s.String())
		}
	}
	if more := len(parts) - unclaimedListedMax; more > 0 {
		parts = append(parts[:unclaimedListedMax], fmt.Sprintf("and %d more", more))
	}
	if len(parts) == 0 {
		return journal.Unclaimed
	}
	return journal.Unclaimed + ": " + strings.Join(parts, "; ")
}

func (s unclaimedShare) String() string {
	text := s.amount.String() + " " + s.currency
	if s.account != "" {
		text += " for " + journal.Quote(s.account)
	}
	return text + " in " + journal.Quote(s.vault)
}

func (s unclaimedShare) sameBalance(other unclaimedShare) bool {
	return s.vault == other.vault && s.currency == other.currency
}

// paidUnclaimed returns the sums that some operations have paid into vaults ~unclaimed, by vault
// and currency.
func paidUnclaimed(ops []hopper.Op) (all []unclaimedShare) {
	for i := range ops {
		o := &ops[i]
		s := unclaimedShare{vault: o.Target, currency: o.Currency}
		if o.Kind == hopper.OpCredit {
			s.vault = o.Account
		}
		if !strings.HasSuffix(s.vault, unclaimedVault) ||
			!strings.HasPrefix(s.vault, scope.ModulePrefix("")) ||
			strings.Count(s.vault, "/") != 1 || !o.MovesMoney() {
			continue
		}
		s.amount, _ = o.Amount.Amount() // it was paid, so it fits an amount
		if at := slices.IndexFunc(all, s.sameBalance); at >= 0 {
			all[at].amount = beyond(all[at].amount, s.amount)
		} else if s.amount.Sign() > 0 {
			all = append(all, s)
		}
	}
	return all
}

// listedShare returns the money that a change adds to a row of a table unclaimed. It reports false
// for any other change.
func listedShare(c *hopper.Change) (s unclaimedShare, ok bool) {
	if c.Item.Kind != hopper.ItemRow || c.Item.Part != unclaimedTable {
		return s, false
	}
	s, before := shareOfRow(c.After), shareOfRow(c.Before)
	s.vault = scope.ModulePrefix(c.Item.Name) + unclaimedVault
	s.amount = beyond(s.amount, before.amount.Neg())
	return s, s.amount.Sign() > 0 && juno.CheckName(s.account) == nil
}

// shareOfRow reads a record of three fields, which it takes by position as account, currency and
// amount. For any other value it returns a share without money.
func shareOfRow(v hopper.Value) (s unclaimedShare) {
	row, _ := v.(*hopper.Record)
	if row == nil || len(row.Fields) != 3 {
		return s
	}
	account, _ := row.Fields[0].(hopper.Text)
	currency, _ := row.Fields[1].(hopper.Text)
	s.account, s.currency = string(account), string(currency)
	if sum, ok := row.Fields[2].(hopper.Rat); ok {
		s.amount, _ = sum.Amount() // zero if no balance could hold it
	}
	return s
}

// notify adds the notice of a program to the command's result, and returns the value of the
// statement. The notice becomes that value if the program has returned none. Otherwise it goes into
// the result's message, because callers parse the value that a program returns.
func (j *journalRun) notify(notice, value string) string {
	if notice != "" && len(j.value)+len(j.notice) >= noticesBytesMax {
		notice = journal.Unclaimed
	}
	switch {
	case notice == "":
	case value == "":
		return notice
	case j.notice == "":
		j.notice = notice
	case len(j.notice) < noticesBytesMax:
		j.notice += "\n" + notice
	}
	return value
}
