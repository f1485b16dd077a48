package state

import (
	"bytes"
	"strings"

	"juno"
	"juno/internal/access/scope"
	"juno/internal/command/cost"
)

// These constants limit the value of an observing command, which is stored with the command for
// ever. Larger reads are the task of SQL.
const (
	observeLinesMax = 1000
	observeBytesMax = 48 << 10
	observeMore     = "…\n" // the last line of a value that was truncated
)

// This fails to compile if the value could be too long for a result to be read back.
const _ = uint(juno.ResultTextBytesMax - observeBytesMax - len(observeMore))

// observe returns the value of ObserveAccount: one line per currency, with account TAB currency TAB
// balance. An account that never had a balance has one line, in the default currency.
func (r *run) observe(name string) (string, error) {
	if err := within(r.scope, "observe account", name); err != nil {
		return "", err
	}
	value, err := r.view.Get(AppendAccountKey(r.m.key[:0], name))
	if err != nil {
		return "", err
	}
	if value == nil {
		return "", refuse(juno.CodeAccount, "no account %s", name)
	}
	r.cost += cost.Scan
	lines := answer{}
	if err := lines.balances(r.view, scope.Range{From: name, To: name + "\x00"}); err != nil {
		return "", err
	}
	if lines.count == 0 {
		lines.add(name, DefaultCurrency, juno.Amount{})
	}
	return lines.text.String(), nil
}

// observeAll returns the value of ObserveAccounts: the lines of all accounts in the scope, in byte
// order, truncated at observeLinesMax or observeBytesMax.
func (r *run) observeAll() (string, error) {
	ranges := r.scope.Ranges()
	names, cut, err := firstAccounts(r.view, ranges)
	if err != nil {
		return "", err
	}
	// Each range is scanned twice, for its accounts and for its balances.
	r.cost += int64(2*cost.Scan*len(ranges) + scannedCost*len(names))
	lines := answer{waiting: names}
	for _, of := range ranges {
		if err := lines.balances(r.view, of); err != nil {
			return "", err
		}
	}
	for _, name := range lines.waiting {
		lines.add(name, DefaultCurrency, juno.Amount{})
	}
	if cut {
		lines.cut()
	}
	return lines.text.String(), nil
}

// firstAccounts returns the names of the first observeLinesMax accounts in some ranges, and whether
// there are more.
func firstAccounts(view View, ranges []scope.Range) (names []string, more bool, err error) {
	for i := 0; i < len(ranges) && err == nil; i++ {
		err = scanNames(view, KindAccount, ranges[i], func(key, _ []byte) bool {
			if more = len(names) == observeLinesMax; !more {
				names = append(names, string(key[1:]))
			}
			return !more
		})
	}
	return names, more, err
}

// scanNames scans the accounts or the balances of a range of account names. A range of a scope is
// either a single name, or all names that begin with its first name.
func scanNames(view View, kind Kind, of scope.Range, yield func(key, value []byte) bool) error {
	prefix := append([]byte{byte(kind)}, of.From...)
	one := of.To == of.From+"\x00"
	if one && kind == KindBalance {
		prefix = append(prefix, separator)
	}
	// The key of an account has no separator at its end, so for a single name the scan must stop at
	// a longer one, such as "ab" after "a".
	return view.Scan(prefix, nil, func(key, value []byte) bool {
		return (!one || kind == KindBalance || len(key) == len(prefix)) && yield(key, value)
	})
}

// answer collects the lines of an observing command, up to the limits.
type answer struct {
	text  strings.Builder
	count int
	// full is true once the text has been truncated.
	full bool
	// waiting are the accounts that have no line yet, in byte order.
	waiting []string
}

// cut ends the text with the mark of truncation, unless it has one.
func (a *answer) cut() {
	if !a.full {
		a.full = true
		a.text.WriteString(observeMore)
	}
}

// add writes one line and reports true. If the line does not fit, it truncates the text and reports
// false.
func (a *answer) add(account, currency string, amount juno.Amount) bool {
	line := account + "\t" + currency + "\t" + amount.String() + "\n"
	if a.full || a.count == observeLinesMax || a.text.Len()+len(line) > observeBytesMax {
		a.cut()
		return false
	}
	a.count++
	a.text.WriteString(line)
	return true
}

// balances writes a line for each balance in a range of accounts. In between, it writes a zero line
// for each waiting account that has no balance.
func (a *answer) balances(view View, of scope.Range) error {
	failed := error(nil)
	err := scanNames(view, KindBalance, of, func(key, value []byte) bool {
		account, currency, _ := bytes.Cut(key[1:], []byte{separator})
		balance, err := ParseBalance(value)
		if err != nil {
			failed = err
			return false
		}
		for len(a.waiting) > 0 && a.waiting[0] <= string(account) {
			name := a.waiting[0]
			a.waiting = a.waiting[1:]
			if name != string(account) && !a.add(name, DefaultCurrency, juno.Amount{}) {
				return false
			}
		}
		return a.add(string(account), string(currency), balance.Amount)
	})
	if failed != nil {
		return failed
	}
	return err
}
