package bookfile

import (
	"fmt"
	"slices"
	"strings"
)

// Banks show several balances. Only the booked one is the sum of the account's rows. Others include
// a credit line or pending payments, under more names than any list could have. So a name counts
// as a booked balance only if all its words are known.

// bookedBalanceWords begin the label of a booked balance above or below a table.
var bookedBalanceWords = keywords(`balance, current balance, account balance, ledger balance,
	book balance, booked balance, statement balance, saldo, kontostand, kontosaldo,
	aktueller kontostand, aktueller saldo, solde, solde actuel, solde comptable, saldo actual,
	saldo atual, saldo contable, huidig saldo`)

// neutralWords can be part of the name of a booked balance, besides dates and currencies.
var neutralWords = keywords(`balance, bal, running, run, book, booked, booking, ledger, account,
	acct, current, actual, posted, statement, after, post, transaction, txn, trans, entry, amount,
	total, value, daily, day, period, date, page, for, of, the, from, to, in, as, end, ending,
	closing, opening, new, previous, last, next, cr, dr, minor, cents, saldo, kontostand,
	kontosaldo, guthaben, nach, buchung, umsatz, gebucht, gebuchter, solde, comptable, après,
	opération, du, de, contable, contabile, posterior, na, mutatie, trn, boeking, po, operacji,
	transakcji, bokfört, bokført, bogført`)

// isNeutral reports whether words say nothing about the kind of a balance.
func isNeutral(words []string) bool {
	return !slices.ContainsFunc(words, func(word string) bool {
		return !isDigit(word[0]) && !neutralWords()[fold(word)] && !asOfWords()[word] &&
			months()[word] == 0 && !isKnownUnit(word)
	})
}

// namesBookedBalance reports whether a cell is one of the given names with nothing but neutral
// words after it, as "Kontostand vom 31.01.2026" is.
func namesBookedBalance(cells []string, names wordSet) bool {
	return slices.ContainsFunc(cells, func(cell string) bool {
		all := words(cell)
		for n := min(len(all), 3); n > 0; n-- {
			if names()[fold(strings.Join(all[:n], ""))] {
				return isNeutral(all[n:])
			}
		}
		return false
	})
}

// isBookedColumn reports whether the name of a balance column says that it is the booked balance.
func isBookedColumn(name string) bool {
	return meanings()[fold(name)].role == roleBalance || isNeutral(words(splitCamelCase(name)))
}

// vetBalanceColumn marks the chains as unproven if their balances come from a column that may be
// something else than the booked balance.
func (f *File) vetBalanceColumn() error {
	if !f.has(roleBalance) || f.source != nil {
		return nil
	}
	at := f.at[roleBalance]
	if c := &f.columns[at]; c.given || isBookedColumn(c.name) {
		return nil
	}
	for i := range f.chains {
		f.chains[i].unproven = fmt.Sprintf("the column %s may include a credit line or pending "+
			"payments: give %s if it is the booked balance, or else %s", f.columnName(at),
			f.roleFlag(at, roleBalance), f.roleFlag(at, roleNone))
	}
	return nil
}
