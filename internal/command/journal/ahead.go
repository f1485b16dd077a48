package journal

import (
	"bytes"
	"fmt"
	"time"

	"juno"
)

// These are the keys of the state that concern entries whose accounting date is after the day of
// their commit. They exist since juno.RulesAtomic.
const (
	// AheadKey is the key of the limit on how many days ahead an entry may be dated. The value is a
	// Quota whose Used is 0.
	AheadKey = string(BooksKind) + "a"
	// FuturePrefix begins the keys of the sums of such entries' postings. YYYY-MM-DD, the account,
	// a zero byte and the currency follow. The value is a Held. A ledger that begins with a
	// snapshot lacks the earlier entries, and uses these sums to leave them out of reports for the
	// days before their dates.
	FuturePrefix = string(BooksKind) + "f"
)

// BalanceDay names one balance on an accounting date.
type BalanceDay struct {
	Date              Date
	Account, Currency string
}

// AppendFutureKey appends the key of the sums of the postings that were committed before their
// date. Keys sort by date, account and currency.
func AppendFutureKey(b []byte, of BalanceDay) []byte { return of.appendKey(b, FuturePrefix) }

// ParseFutureKey reads what AppendFutureKey wrote.
func ParseFutureKey(key []byte) (BalanceDay, error) { return parseDayKey(key, FuturePrefix) }

// appendKey appends a prefix, YYYY-MM-DD, the account, a zero byte and the currency.
func (of BalanceDay) appendKey(b []byte, prefix string) []byte {
	return AppendPairKey(of.Date.appendText(append(b, prefix...)), "", of.Account, of.Currency)
}

// parseDayKey reads what appendKey wrote.
func parseDayKey(key []byte, prefix string) (BalanceDay, error) {
	rest, found := bytes.CutPrefix(key, []byte(prefix))
	if found && len(rest) > len(time.DateOnly) {
		date, err := ParseDate(string(rest[:len(time.DateOnly)]))
		account, currency, _ := bytes.Cut(rest[len(time.DateOnly):], []byte{0})
		if err == nil && juno.CheckName(string(account)) == nil && juno.ValidCurrency(currency) {
			return BalanceDay{date, string(account), string(currency)}, nil
		}
	}
	return BalanceDay{}, fmt.Errorf("%w: key %.80q of a balance by date", juno.ErrMalformed, key)
}

// DaysAfter returns how many days a date is after another.
func (d Date) DaysAfter(earlier Date) int64 {
	const daySeconds = 86_400
	return (d.Time().Unix() - earlier.Time().Unix()) / daySeconds
}

// period takes what follows CloseBooks: the last closed day, or "ahead" and the limit on how many
// days ahead an entry may be dated.
func (s *scanner) period(st *Statement) {
	if !s.takeWord("ahead") {
		st.Through = s.date()
		return
	}
	s.later("CloseBooks ahead")
	if st.Limit = NoQuota; s.takeLimit("none", AsCount) {
		return
	}
	st.Limit = s.count("a whole number of days, such as 31 days, or none")
	if !s.takeWord("days") && !s.takeWord("day") {
		s.want("days")
	}
}

// Period returns what follows CloseBooks in the text of the statement.
func (st *Statement) Period() string {
	switch {
	case st.Through != 0:
		return st.Through.String()
	case st.Limit == NoQuota:
		return "ahead none"
	}
	return "ahead " + FormatLimit(st.Limit) + " days"
}
