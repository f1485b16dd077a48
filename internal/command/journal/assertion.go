package journal

import "juno"

// The codes with which an Assert is refused.
const (
	CodeAssert  juno.Code = "E-ASSERT"  // the balance differs
	CodeUndated juno.Code = "E-UNDATED" // the state cannot determine the balance on that day
)

// AssertionPrefix begins the keys of assertions: YYYY-MM-DD, the account, a zero byte and the
// currency follow. The value is a Signed with the stored balance, and not with the book balance
// that the statement gives. A later change of the account's kind can flip the sign of the book
// balance, and must not change what was asserted.
const AssertionPrefix = string(BooksKind) + "e"

// Assertion says what an account holds in one currency at the end of an accounting date.
type Assertion struct {
	BalanceDay
	Amount juno.Amount // as Kind.Book gives it
	// Cleared says that Amount leaves out the postings that the bank has not booked yet, as the
	// bank's balance does.
	Cleared bool
}

// assertion takes what follows the verb Assert.
func (s *scanner) assertion(st *Statement) {
	s.later(st.Verb.String())
	a := new(Assertion)
	a.Account = s.name("an account")
	a.Amount, a.Currency = s.amount()
	s.cleared(a)
	if !s.takeWord("on") {
		s.want("on and a date")
	}
	a.Date, st.Assertion = s.date(), a
	s.cleared(a)
	s.remarks(st)
}

// cleared takes the optional word cleared, which may stand before or after the date.
func (s *scanner) cleared(a *Assertion) {
	if s.takeWord("cleared") {
		s.uses(clearedBalance)
		s.once("cleared", a.Cleared)
		a.Cleared = true
	}
}

func (a *Assertion) appendText(b []byte) []byte {
	b = appendAmount(appendClause(b, " ", a.Account), a.Amount, a.Currency)
	b = a.Date.appendText(append(b, " on "...))
	if a.Cleared {
		b = append(b, " cleared"...)
	}
	return b
}

// AppendAssertionKey appends the key of an assertion. Keys sort by date, account and currency.
func AppendAssertionKey(b []byte, of BalanceDay) []byte { return of.appendKey(b, AssertionPrefix) }

// ParseAssertionKey reads what AppendAssertionKey wrote.
func ParseAssertionKey(key []byte) (BalanceDay, error) { return parseDayKey(key, AssertionPrefix) }
