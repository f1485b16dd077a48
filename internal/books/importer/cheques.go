package importer

import (
	"slices"
	"strings"
)

// isCheque reports whether a text has a word for a cheque. This file has the tests that keep a
// cheque from being matched with another payment of the same amount.
func (w *wording) isCheque() bool { return slices.ContainsFunc(chequeWords, w.Has) }

// isCheque reports whether an item is a cheque by its memo or by its reference. The reference does
// not count if another account's statement has posted the item, because it may then have the name
// of that account.
func (it *item) isCheque() bool {
	return it.wording().isCheque() ||
		it.Source == "" && newWording(wordsOf(it.Reference)).isCheque()
}

// isWrittenCheque reports whether an item is a cheque that goes out. The bank pays each such cheque
// by itself, so the searches for sums leave it out, except when pairSums splits a row or
// pairLaterEntries looks for a correction.
func (it *item) isWrittenCheque() bool { return it.Amount.Sign() < 0 && it.isCheque() }

// lacksCheque reports whether the item is a cheque, while the row is neither a cheque nor a
// deposit.
func (l *line) lacksCheque(it *item) bool {
	return it.isCheque() && l.check == "" && !l.wording().isCheque() && !l.isDeposit()
}

// checkNumber returns the number at the end of a text without leading zeros, such as 1042 for
// "CHK-001042". It returns "" if the text ends in fewer than three digits.
func checkNumber(text string) string {
	rest := strings.TrimRight(text, "0123456789")
	if number := strings.TrimLeft(text[len(rest):], "0"); len(text)-len(rest) >= 3 {
		return number
	}
	return ""
}

// checkNumberIn returns the number in a result of wordsOf such as "cheque no 1042 ", or "".
func checkNumberIn(words string) string {
	// follows says that the words so far end in a word for a cheque, and perhaps a filler such as
	// "no".
	follows := false
	for word := range strings.FieldsSeq(words) {
		if follows && isNumber(word) {
			return checkNumber(word)
		}
		follows = slices.Contains(chequeWords, word) ||
			follows && slices.Contains([]string{"n", "no", "nr", "paid"}, word)
	}
	return ""
}

// hasOtherNumber reports whether a row is a cheque whose number is not in an entry's memo, and the
// entry's reference ends in another number.
func (l *line) hasOtherNumber(it *item) bool {
	number := checkNumber(it.Reference)
	return l.check != "" && number != "" && number != l.check && l.wording().isCheque() &&
		!it.wording().Has(l.check)
}

// contradicts reports whether the item is a cheque and the row evidently is not that cheque: it has
// another number, or it is a bank's charge.
func contradicts(l *line, it *item) bool {
	if l.hasOtherNumber(it) && newWording(wordsOf(it.Reference)).isCheque() {
		return true
	}
	if it.Memo == "" || !it.wording().isCheque() {
		return false
	}
	row, memo := l.wording(), it.wording()
	if !row.isCheque() {
		return slices.ContainsFunc(chargeWords, row.Has) &&
			!slices.ContainsFunc(chargeWords, memo.Has)
	}
	return len(row.numbers) > 0 && len(memo.numbers) > 0 &&
		!slices.ContainsFunc(row.numbers, memo.Has)
}
