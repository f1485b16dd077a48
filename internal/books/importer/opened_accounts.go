package importer

import (
	"maps"
	"slices"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// This file finds the other balances that a statement has confirmed, and how far the books have
// moved away from their opening balances. other_openings.go plans the corrections.

// openedAccount is another confirmed balance, and the postings that the command makes to it before
// its statements.
type openedAccount struct {
	flowKey
	from      journal.Date // the first day of its oldest confirmed statement
	confirmed int64        // the last log index of that statement's import
	stored    []*entry     // its opening entries and withdrawals
	postings  []earlierPosting
}

// findOpened returns the confirmed balances that the client can see, except the file's own.
func (c *checker) findOpened() (map[flowKey]*openedAccount, error) {
	all := map[flowKey]*openedAccount{}
	add := func(key flowKey, from journal.Date, confirmed int64) {
		if a := all[key]; c.registers[key] == nil && c.books.limit.Covers(key.account) &&
			(a == nil || from < a.from || from == a.from && confirmed > a.confirmed) {
			all[key] = &openedAccount{flowKey: key, from: from, confirmed: confirmed}
		}
	}
	for r, s := range c.books.standingStatements {
		if didAgree(s) {
			add(flowKey{s.Account, s.Currency}, s.From, r.lastIndex())
		}
	}
	if !c.books.references {
		return all, nil
	}
	// Of a statement that was imported without being recorded, only the opening entry tells.
	keys := map[string]flowKey{}
	for _, f := range c.flowList {
		keys[f.openingReference()] = f.flowKey
	}
	for _, p := range c.earlier {
		keys[p.openingReference()] = p.flowKey
	}
	maps.DeleteFunc(keys, func(_ string, key flowKey) bool { return c.registers[key] != nil })
	var found []flowKey
	err := c.books.storedUnder(slices.Sorted(maps.Keys(keys)), func(s *entry) {
		if c.books.isUnrecorded(s) {
			found = append(found, keys[s.reference])
		}
	})
	for i := 0; err == nil && i < len(found); i++ {
		var stored []*entry
		stored, _, err = c.books.loadOpenings(found[i])
		for _, s := range stored {
			if s.reversedBy == 0 && !s.isWithdrawal(found[i]) && c.books.isUnrecorded(s) {
				add(found[i], s.date, s.index)
				break
			}
		}
	}
	return all, err
}

// isUnrecorded reports whether an opening entry belongs to a statement whose cleared balance has no
// record. Release 0.4.0 recorded only the import, and below juno.RulesAtomic not even that is kept.
func (b *books) isUnrecorded(s *entry) bool {
	if r := b.runAt(s.index, s.actor); r != nil {
		hasCleared := func(s journal.BankStatement) bool { return len(s.Cleared) > 0 }
		return r.isOf(s.postings[0].Account) && !slices.ContainsFunc(r.statements, hasCleared)
	}
	return len(b.runs) == 0 || s.index < b.runs[0].index
}

// includeOpen is for books that agree with a statement apart from open items. It marks those that
// the opening balance must include, and returns their sum. They are the opening entries, and the
// earlier transfers that can no longer be in transit.
func (c *checker) includeOpen(a *openedAccount, g *register) (sum juno.Amount) {
	for _, it := range g.items {
		imported := it.Source != "" ||
			it.Index > a.confirmed && c.books.runAt(it.Index, it.actor) != nil
		if it.Status == imports.Open && it.Date <= a.from &&
			(isOpening(it.Reference) || imported && !c.mayArrive(g, it.Date)) {
			sum, it.Status = plus(sum, it.Amount), imports.Included
		}
	}
	return sum
}

// changeSinceConfirmed is for books that agree with no statement, so that the statuses of their
// items prove nothing. It returns what has been added to the opening balance since its
// confirmation. items has the items of g by their log indexes.
func (c *checker) changeSinceConfirmed(
	a *openedAccount, g *register, items map[int64]*item,
) juno.Amount {
	var then []*entry
	for _, s := range a.stored {
		if old := *s; s.index <= a.confirmed {
			then = append(then, &old)
			if s.reversedBy > a.confirmed {
				old.reversedBy = 0
			}
		}
	}
	sum := minus(sumOwn(standingOpenings(a.flowKey, a.stored)),
		sumOwn(standingOpenings(a.flowKey, then)))
	for _, it := range g.items {
		counts, reversed := false, items[it.Reversed]
		switch {
		case it.Index <= a.confirmed || isOpening(it.Reference):
		// An entry that was posted and reversed since then has changed nothing.
		case it.Reversed != 0:
			counts = it.Status == imports.Void && reversed != nil &&
				reversed.Index <= a.confirmed && reversed.Date <= a.from &&
				!isOpening(reversed.Reference) && len(reversed.Links) == 0
		case it.stated():
			counts = it.Corrects != nil && isOpening(it.Corrects.Reference)
		case it.Date > a.from:
		case c.books.runAt(it.Index, it.actor) == nil:
			counts = it.Status != imports.Open
		case c.mayArrive(g, it.Date):
			it.Status = imports.Open
		default:
			counts, it.Status = true, imports.Included
		}
		if counts {
			sum = plus(sum, it.Amount)
		}
	}
	return sum
}
