package state

import (
	"cmp"
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// The cleared balance of an account is the balance that its bank has confirmed. It differs from the
// book balance by the payments that only the books have so far, such as an uncashed cheque. The
// state has no list of postings, so it cannot compute that difference. Instead an import of a bank
// statement records the cleared balance beside the book balance. The cleared balance stays valid
// only as long as the book balance of that day is unchanged.

// Reading the record of an import costs importRecordCost gas, and one more for every
// importBytesPerGas bytes.
const importRecordCost, importBytesPerGas = 40, 256

// importedStatement is a bank statement, with the id, the client and the entry of the import that
// recorded it.
type importedStatement struct {
	journal.BankStatement
	id, client string
	index      juno.Index
}

// checkCleared refuses an assertion that differs from the cleared balance of its day.
func (j *journalRun) checkCleared(asserted *journal.Assertion, a *Account) error {
	all, err := j.statementsOf(asserted.BalanceDay)
	if err != nil {
		return err
	}
	const remedy = "import the statement with --balance and --on "
	recorded, err := j.clearedOn(all, asserted.Date)
	if err != nil {
		return err
	}
	if recorded.Date == 0 {
		return refuse(journal.CodeUndated, "no import of this client has recorded the cleared "+
			"balance of %s on %s: %s%s", asserted.Account, asserted.Date, remedy, asserted.Date)
	}
	of := asserted.BalanceDay
	of.Date = recorded.Date
	b, err := j.balanceOn(of, a)
	// An import records debits less credits, which is the opposite of a stored balance.
	switch cleared := recorded.Cleared.Neg(); {
	case err != nil:
		return err
	case b.undated.Hides(of.Date) || !b.stored.Equal(recorded.Book.Neg()):
		return refuse(journal.CodeAssert, "the balance of %s on %s has changed since its "+
			"statement was imported: %s%s", of.Account, of.Date, remedy, asserted.Date)
	case !a.kind().Book(cleared).Equal(asserted.Amount):
		return j.refuseFalse(asserted, a.kind(), cleared)
	}
	return nil
}

// clearedOn returns the latest cleared balance that the sender has recorded on or before a day. It
// returns zero if there is none, or if a bank statement that counts (see counts) may have rows
// after that balance and up to the day.
func (j *journalRun) clearedOn(
	all []importedStatement, day journal.Date,
) (last journal.ClearedBalance, _ error) {
	for i := range all {
		for _, c := range all[i].Cleared {
			if all[i].client == j.client && last.Date <= c.Date && c.Date <= day {
				last = c
			}
		}
	}
	// A bank statement that overlaps the days after last.Date, up to day, may have changed the
	// cleared balance since it was recorded.
	for i := range all {
		if s := &all[i]; last.Date < day && s.From <= day && last.Date < s.Through {
			if counts, err := j.counts(s); counts || err != nil {
				return journal.ClearedBalance{}, err
			}
		}
	}
	return last, nil
}

// counts reports whether a bank statement is taken into account by clearedOn. The sender's own
// always is. Since juno.RulesParties, one that another client has imported counts only if that
// client may speak for its account (speakers.go), with a key that it had at the import. The state
// does not keep earlier guards, so the account's current guard decides.
func (j *journalRun) counts(s *importedStatement) (bool, error) {
	if s.client == j.client || !j.progress.follows(juno.RulesParties) {
		return true, nil
	}
	var keys []*juno.KeyRecord
	err := scan(j.view, KindKey, func(_, value []byte) error {
		k, err := ParseKeyRecord(value)
		if err != nil {
			return err
		}
		if k.Subject == s.client && k.ValidAt(s.index) {
			keys = append(keys, &k)
		}
		return j.chargeDated(scannedCost)
	})
	speaks := false
	for i := 0; i < len(keys) && !speaks && err == nil; i++ {
		speaks, err = j.wouldSpeakFor(keys[i:i+1], s.Account)
	}
	return speaks, err
}

// statementsOf returns the bank statements of a balance, in log order. It leaves out the statements
// of imports that were undone.
func (j *journalRun) statementsOf(of journal.BalanceDay) (all []importedStatement, failed error) {
	// An import keeps its records under references of the form "import:run:ID:PART". One part lists
	// its bank statements, and another exists if the import was undone.
	prefix := append([]byte{journal.ReferenceKind}, journal.ImportPrefix...)
	undone := map[[2]string]bool{}
	err := j.view.Scan(prefix, nil, func(key, value []byte) bool {
		if j.chargeDated(importRecordCost+int64(len(value)/importBytesPerGas)) != nil {
			failed = refuse(hopper.CodeGas, "the records of imports need more gas than a command "+
				"has: assert the book balance, without cleared")
			return false
		}
		name, client, _ := strings.Cut(string(key[len(prefix):]), "\x00")
		switch id, part, _ := strings.Cut(name, ":"); part {
		case journal.ImportUndo:
			undone[[2]string{id, client}] = true
		case journal.ImportHead:
			var ref journal.Reference
			ref, failed = journal.ParseReference(value)
			for _, s := range journal.BankStatementsIn(ref.Value) {
				if s.Account == of.Account && s.Currency == of.Currency {
					all = append(all, importedStatement{s, id, client, ref.Index})
				}
			}
		}
		return failed == nil
	})
	all = slices.DeleteFunc(all, func(s importedStatement) bool {
		return undone[[2]string{s.id, s.client}]
	})
	slices.SortStableFunc(all, func(a, b importedStatement) int {
		return cmp.Compare(a.index, b.index)
	})
	return all, cmp.Or(err, failed)
}
