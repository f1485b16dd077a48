package importer

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"juno"
	"juno/internal/command/imports"
	"juno/internal/command/journal"
)

// A statement that opens with the closing balance of another one normally shares no row with it,
// however equal their rows look. An overlapping download can have such a balance only if the shared
// rows add up to zero. This file finds the chain of such consecutive statements around the file.

// The values of matching.chained: an imported statement precedes the file, or follows it.
const (
	precedes = iota + 1
	follows
)

// findReturns sets register.returns and register.reaches. Rows at the start of the file add up to
// zero if the running balance returns to the opening balance. Rows at its end add up to zero if the
// running balance reaches the closing balance before them. Only such rows could be shared with a
// statement whose balance fits.
func (c *checker) findReturns() {
	moved := map[*register]juno.Amount{}
	for _, r := range c.amounts[c.file.Prepended():] {
		if r.balance == nil {
			continue
		}
		sum := moved[r.register]
		if plus(r.balance.Amount, sum).Equal(r.closing) {
			r.reaches = max(r.reaches, r.date)
		}
		sum = plus(sum, r.amount)
		moved[r.register] = sum
		if sum.Sign() == 0 {
			r.returns = min(r.returns, r.date)
		}
	}
}

// statementOf returns what the file says about a register, in the form in which a record stores it.
func (c *checker) statementOf(g *register) journal.BankStatement {
	short := func(text string) string {
		return strings.ToValidUTF8(text[:min(len(text), journal.BankTextBytesMax)], "")
	}
	s := journal.BankStatement{
		Account: g.account, Currency: g.currency, BankAccount: short(c.file.BankAccount),
		From: g.from, Through: g.through, Assumed: g.assumed, UnmarkedOut: c.file.UnmarkedOut,
	}
	// Only final statements record their numbers as they are, because reports are numbered
	// separately and may repeat each other's rows. A report without a balance records its number
	// after reportMark, for findEarlierPages.
	if all := c.file.Statements; len(all) > 0 && !all[0].Interim && !c.lastStatement().Interim {
		s.FirstNumber, s.LastNumber = short(all[0].Number), short(c.lastStatement().Number)
	} else if len(all) > 0 && g.balance == nil {
		s.LastNumber = short(reportMark + c.lastStatement().Number)
	}
	if g.balance != nil {
		s.HasBalance, s.Opening, s.Closing = true, g.balance.Amount, g.closing
	}
	return s
}

// findChain finds the imports of the statements that lead up to the file, and of the statements
// that continue it, and marks them in c.chained. The entries of such an import, apart from an
// opening entry, are excluded from matching, so both the import and the file must have only one
// account and currency.
func (c *checker) findChain(g *register) {
	own := c.statementOf(g)
	var others []imports.Statement
	for _, r := range c.books.runs {
		if len(r.statements) != 1 || r.undone || !r.isOf(g.account) {
			continue
		}
		switch s := &r.statements[0]; {
		case (flowKey{s.Account, s.Currency}) != g.flowKey:
		// An earlier import of this very file is not part of the chain. It only shows whether the
		// opening balance was derived.
		case r.digest == c.file.Digest:
			g.assumed = g.assumed || s.Assumed
		default:
			others = append(others, imports.Statement{BankStatement: s, Index: r.index})
		}
	}
	// An opening balance that was only computed from the closing one is no evidence of a chain.
	if len(c.registerList) > 1 || g.balance != nil && g.balance.Derived {
		return
	}
	slices.SortStableFunc(others, func(p, q imports.Statement) int {
		return int(p.Through) - int(q.Through)
	})
	opensOn := journal.Date(0) // stays 0 unless the file states its opening balance
	if all := c.file.Statements; len(all) > 0 && all[0].Opening != nil {
		opensOn = max(all[0].Opening.Date, g.first)
	}
	// Walk forwards from the file. An overlap is ruled out if no row starts from the file's closing
	// balance on or after the first day of the other statement, and that statement ends with
	// another balance.
	c.walkChain(&own, others, follows, func(last, s *journal.BankStatement) bool {
		// A CSV file may be any part of the first day of s, unless it has earlier days.
		return (opensOn != 0 || g.balance != nil && g.first < s.From) && s.From >= last.Through &&
			continues(last, s, g.reaches < s.From && !s.Closing.Equal(own.Closing))
	})
	// Walk backwards from the file. An overlap is ruled out if the file's rows do not return to its
	// opening balance by the last day of the other statement, and that statement ends before the
	// file or opens with another balance.
	slices.Reverse(others)
	c.walkChain(&own, others, precedes, func(last, s *journal.BankStatement) bool {
		// ends says that s ends before last begins, or on that day. A CSV file may repeat any part
		// of an earlier download's last day, so the file itself needs more: it states an opening
		// balance that s does not pass, it has days after s, or it has a statement's number.
		ends := s.Through <= last.From
		if last == &own {
			ends = s.Through <= opensOn || ends && (s.Through < g.last || own.FirstNumber != "")
		}
		distinct := g.returns > s.Through && (s.Through < g.first || !s.Opening.Equal(own.Opening))
		if !ends || !continues(s, last, distinct) {
			return false
		}
		g.from = max(g.from, s.Through)
		return true
	})
}

// walkChain follows the chain of statements from last in one direction, as long as isNext accepts
// one of others as the next. It marks each in c.chained with side, which is precedes or follows.
func (c *checker) walkChain(
	last *journal.BankStatement, others []imports.Statement, side int,
	isNext func(last, s *journal.BankStatement) bool,
) {
	for grown := true; grown; {
		grown = false
		for _, s := range others {
			if c.chained[s.Index] == 0 && isNext(last, s.BankStatement) {
				c.chained[s.Index], last, grown = side, s.BankStatement, true
			}
		}
	}
}

// continues reports whether later is the statement right after earlier. If both have balances,
// later must open with the closing balance of earlier. Their numbers must also be consecutive,
// unless distinct says that the balances rule out an overlap with the file. If either lacks
// balances, only the numbers decide.
func continues(earlier, later *journal.BankStatement, distinct bool) bool {
	p, q := parseNumber(earlier.LastNumber), parseNumber(later.FirstNumber)
	numbered := p[0] > 0 && q[0] > 0
	isNext := numbered && (q[0] == p[0]+1 || q[0] == p[0] && p[1] > 0 && q[1] == p[1]+1)
	switch {
	case !earlier.HasBalance || !later.HasBalance:
		return isNext
	// Of two statements that end on the same day, the one with the lower number is not the later
	// one.
	case numbered && earlier.Through == later.Through && slices.Compare(q[:], p[:]) < 0:
		return false
	}
	return earlier.Closing.Equal(later.Opening) && (distinct || isNext)
}

// parseNumber returns the number of a statement and the number of its page, from a text such as
// "5/2". A missing number is 0.
func parseNumber(text string) (n [2]int) {
	number, page, _ := strings.Cut(text, "/")
	n[0], _ = strconv.Atoi(number)
	n[1], _ = strconv.Atoi(page)
	return n
}

// checkBankAccount refuses a file of another bank account than the earlier statements of its
// ledger account. A reconciliation reports that as its objection instead.
func (c *checker) checkBankAccount() error {
	number, other := c.file.BankAccount, ""
	if number == "" || c.options.namesBankAccount {
		return nil
	}
	for _, g := range c.registerList {
		for _, s := range g.book.Statements {
			switch {
			case s.BankAccount == "":
			case sameBankAccount(s.BankAccount, number):
				return nil
			default:
				other = s.BankAccount
			}
		}
	}
	if other == "" {
		return nil
	}
	c.otherAccount = fmt.Sprintf("the file is of the bank account %q, and earlier statements "+
		"of %s were of %q: check --account, or confirm the number with --bank-account %[1]q",
		number, c.account, other)
	if c.options.purpose == reconciling {
		return nil
	}
	return errors.New(c.otherAccount)
}

// sameBankAccount compares two spellings, such as an IBAN and BANK/NUMBER, or a card's number and
// its last digits. Some countries' IBANs have two check digits after the number.
func sameBankAccount(a, b string) bool {
	// number returns the last run of digits, without leading zeros. It ignores hyphens and dots.
	number := func(text string) string {
		text = strings.ReplaceAll(strings.ReplaceAll(text, "-", ""), ".", "")
		runs := strings.FieldsFunc(text, func(r rune) bool { return r < '0' || r > '9' })
		if len(runs) == 0 {
			return ""
		}
		return strings.TrimLeft(runs[len(runs)-1], "0")
	}
	short, long := number(a), number(b)
	if len(short) > len(long) {
		short, long = long, short
	}
	const ibanDigitsMin, checkDigits = 16, 2
	// A name without digits, as QIF has, gives an empty number, and so agrees with every other.
	return strings.HasSuffix(long, short) ||
		len(long) >= ibanDigitsMin && strings.HasSuffix(long[:len(long)-checkDigits], short)
}
