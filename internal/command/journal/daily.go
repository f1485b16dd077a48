package journal

import (
	"bytes"
	"cmp"
	"fmt"

	"juno"
)

// Since juno.RulesAtomic the state keeps daily sums for some accounts. A daily sum is the net
// change of one balance on one accounting date. With them, an Assert can determine the balance at
// the end of a past day without reading the log.
const (
	// DailyPrefix begins the keys of those daily sums. The account, a zero byte, the currency, a
	// zero byte and YYYY-MM-DD follow. The key without a date holds the balance's Undated.
	DailyPrefix = string(BooksKind) + "n"
	// DailySincePrefix and an account are the key of the day since which the account has daily
	// sums. The value is as AppendBooks writes it.
	DailySincePrefix = string(BooksKind) + "t"
	// RaisedKey is the key of Raised.
	RaisedKey = string(BooksKind) + "u"
)

const dailyVersion = 1

// AppendDailyKey appends the key of a daily sum, or the key of the balance's Undated if the date is
// 0.
func AppendDailyKey(b []byte, of BalanceDay) []byte {
	if b = append(AppendPairKey(b, DailyPrefix, of.Account, of.Currency), 0); of.Date == 0 {
		return b
	}
	return of.Date.appendText(b)
}

// ParseDailyKey reads what AppendDailyKey wrote.
func ParseDailyKey(key []byte) (of BalanceDay, err error) {
	rest, found := bytes.CutPrefix(key, []byte(DailyPrefix))
	if parts := bytes.Split(rest, []byte{0}); found && len(parts) == 3 {
		if of.Account, of.Currency = string(parts[0]), string(parts[1]); len(parts[2]) > 0 {
			of.Date, err = ParseDate(string(parts[2]))
		}
		if err == nil && juno.CheckName(of.Account) == nil && juno.ValidCurrency(of.Currency) {
			return of, nil
		}
	}
	return of, fmt.Errorf("%w: key %.80q of a daily sum", juno.ErrMalformed, key)
}

// AppendDaily appends the canonical bytes of the sum of a day: version (1), credits less debits.
func AppendDaily(b []byte, sum juno.Amount) []byte {
	return juno.AppendAmount(append(b, dailyVersion), sum)
}

// ParseDaily reads what AppendDaily wrote. An absent element, nil, is zero.
func ParseDaily(value []byte) (juno.Amount, error) {
	if value == nil {
		return juno.Amount{}, nil
	}
	d := juno.NewDecoder(value)
	d.Version(dailyVersion, "daily sum")
	sum := d.Amount()
	return sum, named(d.Done(), "daily sum")
}

// Undated summarizes the postings to a balance that are in no daily sum, such as the ones from
// before the account had daily sums. The state knows only their total and the range of their dates.
// The zero value means that there are none.
type Undated struct {
	First, Last Date // bounds of their dates; First is 0 if nothing bounds it
	Sum         juno.Amount
}

// Hides reports whether the balance at the end of a day is unknown, because some of these postings
// may be dated up to that day and others after it.
func (u *Undated) Hides(day Date) bool { return u.First <= day && day < u.Last }

// AppendUndated appends the canonical bytes of u: version (1), first, last (uvarint each), sum.
func AppendUndated(b []byte, u Undated) []byte {
	b = juno.AppendUvarint(append(b, dailyVersion), uint64(u.First))
	return juno.AppendAmount(juno.AppendUvarint(b, uint64(u.Last)), u.Sum)
}

// ParseUndated reads what AppendUndated wrote.
func ParseUndated(value []byte) (Undated, error) {
	d := juno.NewDecoder(value)
	d.Version(dailyVersion, "undated postings")
	u := Undated{optionalDate(d), optionalDate(d), d.Amount()}
	return u, named(d.Done(), "undated postings")
}

// optionalDate decodes a date that may be 0.
func optionalDate(d *juno.Decoder) Date {
	day := Date(d.Count(9999_12_31))
	if day != 0 && !day.Valid() {
		d.Fail("date %d", day)
	}
	return day
}

// Scan iterates over the state's elements that have a prefix, from the key from on, until yield
// returns false.
type Scan func(prefix, from []byte, yield func(key, value []byte) bool) error

// BalanceOn returns the stored balance at the end of the day of.Date, for which u.Hides must be
// false. It subtracts the sums of all later days from the present balance. It calls read for each
// of those sums, so that the caller can limit the work, and stops at the first error.
func (u *Undated) BalanceOn(
	of BalanceDay, present juno.Amount, scan Scan, read func() error,
) (balance juno.Amount, failed error) {
	// If all undated postings are later than the day, they are taken out as a whole.
	if balance = present; of.Date < u.First {
		if balance, failed = balance.Sub(u.Sum); failed != nil {
			return balance, failed
		}
	}
	prefix := AppendDailyKey(nil, BalanceDay{Account: of.Account, Currency: of.Currency})
	// The appended zero byte makes the scan begin after the key of the day itself.
	err := scan(prefix, append(AppendDailyKey(nil, of), 0), func(_, value []byte) bool {
		sum, err := ParseDaily(value)
		if failed = cmp.Or(err, read()); failed == nil {
			balance, failed = balance.Sub(sum)
		}
		return failed == nil
	})
	return balance, cmp.Or(err, failed)
}

// Raised records when a ledger was upgraded from juno.RulesJournal to later rules. Under
// juno.RulesJournal entries had their own dates, but the state kept no daily sums.
type Raised struct {
	Index juno.Index
	Day   Date
	// Latest is the value of LatestKey at that time: 0 if no entry had named a date.
	Latest Date
}

// HidesDates reports whether the entries at or after the log index at may have dates that the state
// lacks. That is so if the index is not after the upgrade, and some entry had named a date by then.
func (r *Raised) HidesDates(at juno.Index) bool { return r.Latest != 0 && at <= r.Index }

// AppendRaised appends the canonical bytes of r: version (1), index, day, latest (uvarint each).
func AppendRaised(b []byte, r Raised) []byte {
	b = juno.AppendUvarint(append(b, dailyVersion), uint64(r.Index))
	return juno.AppendUvarint(juno.AppendUvarint(b, uint64(r.Day)), uint64(r.Latest))
}

// ParseRaised reads what AppendRaised wrote. An absent element, nil, is the zero value.
func ParseRaised(value []byte) (Raised, error) {
	if value == nil {
		return Raised{}, nil
	}
	d := juno.NewDecoder(value)
	d.Version(dailyVersion, "upgrade")
	r := Raised{juno.Index(d.Uvarint()), optionalDate(d), optionalDate(d)}
	return r, named(d.Done(), "upgrade")
}
