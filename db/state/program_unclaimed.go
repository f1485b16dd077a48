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

// The bundled contracts keep money for an account that cannot receive it in the vault ~unclaimed,
// and list it in the table unclaimed. Their types cannot change, so the state machine reports such
// a payment, also of a module that was deployed under earlier rules or copied under another name.
// The wording of the notice is part of juno.RulesAtomic (ADR 0050).

const (
	unclaimedTable, unclaimedVault = "unclaimed", "/~unclaimed"
	// unclaimedListedMax is how many shares a notice lists.
	unclaimedListedMax = 8
	// noticesBytesMax is from which length of a group's value on a notice is only its first word,
	// so that notices leave room for values.
	noticesBytesMax = 8 << 10
)

// unclaimedShare is money that a program paid into a vault in place of an account.
type unclaimedShare struct {
	vault, currency string
	account         string // empty if the sender may not know it, or no row says it
	amount          juno.Amount
}

// unclaimedNotice returns which money of a program became unclaimed, in one line; "" if none did.
func (r *run) unclaimedNotice(out *hopper.Outcome) string {
	if out.Err != nil || !r.unified() {
		return ""
	}
	paid := paidUnclaimed(out.Ops)
	if len(paid) == 0 {
		return ""
	}
	var shares []unclaimedShare
	for i := range out.Diff {
		s, ok := listedShare(&out.Diff[i])
		if at := slices.IndexFunc(paid, s.sameBalance); ok && at >= 0 &&
			r.scope.Covers(s.account) && s.amount.Cmp(paid[at].amount) <= 0 {
			shares, paid[at].amount = append(shares, s), beyond(paid[at].amount, s.amount.Neg())
		}
	}
	// Rows come in the order of hashes.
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

// paidUnclaimed returns the sums that operations paid into such vaults, by vault and currency.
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
		s.amount, _ = o.Amount.Amount() // it moved, so a balance could hold it
		if at := slices.IndexFunc(all, s.sameBalance); at >= 0 {
			all[at].amount = beyond(all[at].amount, s.amount)
		} else if s.amount.Sign() > 0 {
			all = append(all, s)
		}
	}
	return all
}

// listedShare returns what a change adds to a row of a table unclaimed.
func listedShare(c *hopper.Change) (s unclaimedShare, ok bool) {
	if c.Item.Kind != hopper.ItemRow || c.Item.Part != unclaimedTable {
		return s, false
	}
	s, before := shareOfRow(c.After), shareOfRow(c.Before)
	s.vault = scope.ModulePrefix(c.Item.Name) + unclaimedVault
	s.amount = beyond(s.amount, before.amount.Neg())
	return s, s.amount.Sign() > 0 && juno.CheckName(s.account) == nil
}

// shareOfRow reads a record of account, currency and amount. Any other value is no money.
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

// notify adds the notice of a program to the outcome of its command, and returns the value of the
// statement. Callers parse the value that a program returns, so beside one the notice is the
// message.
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
