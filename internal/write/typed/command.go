package typed

import (
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"juno"
	"juno/internal/command"
	"juno/internal/command/journal"
)

// Write is a command that was checked, or the reason why there is none.
type Write struct {
	command command.Parsed
	err     error
	called  bool // it comes from Call, Text or WithKey, and is signed as it is
}

// Post returns the command that posts an entry.
func Post(e juno.JournalEntry) Write {
	var b builder
	return b.write(b.post(&e))
}

func (b *builder) post(e *juno.JournalEntry) journal.Statement {
	st := journal.Statement{Verb: journal.Post, Entry: b.header(e)}
	st.Entry.Postings = b.postings(e.Postings)
	return st
}

// postings converts postings that have to balance.
func (b *builder) postings(given []juno.Posting) (all []journal.Posting) {
	if len(given) == 0 {
		b.fail(juno.CodeSyntax, "postings", "an entry has at least one")
	}
	all = slices.Grow(all, len(given))
	for i, p := range given {
		// Building the name of the field takes longer than the checks, so only an error gets it.
		var unnamed builder
		all = append(all, unnamed.posting("", p))
		if unnamed.err != nil {
			b.posting("postings["+strconv.Itoa(i)+"]", p)
		}
	}
	// The ledger balances a sweep in the currencies of its computed postings.
	stated := all
	for _, computed := range all {
		if computed.Computed != 0 {
			stated = slices.DeleteFunc(slices.Clone(stated),
				func(p journal.Posting) bool { return p.Currency == computed.Currency })
		}
	}
	switch currency, excess, err := journal.Imbalance(stated); {
	case err != nil:
		b.fail(juno.CodeNumSize, "postings", "the sum in %s: %v", currency, err)
	case excess.Sign() > 0:
		b.fail(juno.CodeBalance, "postings", "debits exceed credits by %s %s", excess, currency)
	case excess.Sign() < 0:
		b.fail(juno.CodeBalance, "postings", "credits exceed debits by %s %s", excess.Neg(),
			currency)
	}
	return all
}

// Reverse returns the command that reverses the entry with a reference. e describes the reversal.
func Reverse(reference string, e juno.JournalEntry) Write {
	var b builder
	st := journal.Statement{Verb: journal.Reverse, Entry: b.header(&e)}
	st.Entry.Reverses = b.name("reverses", reference)
	if len(e.Postings) > 0 {
		b.fail(juno.CodeSyntax, "postings", "a reversal takes those of the entry that it reverses")
	}
	return b.write(st)
}

// OpenAccount returns the command that opens an account. Its currencies, if any are given, are
// codes or the single word AnyCurrency.
func OpenAccount(name string, s juno.AccountSettings, currencies ...string) Write {
	var b builder
	if s.Status != "" {
		b.fail(juno.CodeSyntax, "status", "a new account is open")
	}
	return b.write(journal.Statement{Verb: journal.Open, Account: b.settings(name, &s, currencies)})
}

// AnyCurrency stands for all currencies.
const AnyCurrency = "any"

// SetAccount returns the command that changes an account. Currencies are as for OpenAccount.
func SetAccount(name string, s juno.AccountSettings, currencies ...string) Write {
	var b builder
	if s.Owner != "" {
		b.fail(juno.CodeSyntax, "owner", "it is set when an account is opened")
	}
	a := b.settings(name, &s, currencies)
	if a.Status == 0 && a.Kind == 0 && !a.ChangesLimits() && len(a.Tags) == 0 {
		b.fail(juno.CodeSyntax, "settings", "want a status, a kind, a min, a max, a floor, "+
			"a ceiling, currencies or tags")
	}
	return b.write(journal.Statement{Verb: journal.SetAccount, Account: a})
}

// Err returns why there is no command, or nil.
func (w Write) Err() error { return w.err }

// Command returns a valid command. Equal writes have equal texts.
func (w Write) Command() command.Parsed { return w.command }

// Unique is like Command, but adds a random nonce. Two programs that share a key may choose the
// same request number, and equal texts would then count as one. It adds none if the command has a
// reference or is signed as it is (Write.called).
func (w Write) Unique() command.Parsed {
	if w.called {
		return w.command
	}
	c := *w.command.Journal
	switch st := c.Statements[0]; {
	case st.Verb == journal.Open || st.Verb == journal.SetAccount: // only a group has a nonce
		c.Group, c.Nonce = true, rand.Text()
		return command.Format(c)
	case st.Entry.Reference == "":
		c.Statements = slices.Clone(c.Statements)
		c.Statements[0].Entry.Nonce = rand.Text()
		return command.Format(c)
	}
	return w.command
}

// builder converts values, and keeps the first error.
type builder struct{ err error }

func (b *builder) fail(code juno.Code, field, format string, args ...any) {
	if b.err == nil {
		b.err = &juno.RefusalError{Code: code, Message: field + ": " + fmt.Sprintf(format, args...)}
	}
}

func (b *builder) write(st journal.Statement) Write {
	if b.err != nil {
		return Write{err: b.err}
	}
	c := command.Of(st)
	// Let the ledger's parser check the limits of tags and currencies, and which clauses a verb
	// takes, so that the checks and their messages exist only once.
	if e := &st.Entry; st.Verb != journal.Post || len(e.Tags) > 0 || e.Hold != nil || e.Sweeps() {
		if _, err := journal.Parse(c.Text); err != nil {
			b.err = &juno.RefusalError{Code: err.Code, Message: err.Cause}
		}
	}
	return Write{command: c, err: b.err}
}

// header converts the fields of an entry other than its postings.
func (b *builder) header(e *juno.JournalEntry) journal.Entry {
	header := journal.Entry{Memo: b.text("memo", e.Memo), Tags: b.tags(e.Tags), Force: e.Force}
	if e.ID != "" {
		header.ID = e.ID
		b.check("id", journal.CheckID(e.ID))
	}
	if e.Reference != "" {
		header.Reference = b.name("reference", e.Reference)
	}
	if e.Date != "" {
		var err error
		header.Date, err = journal.ParseDate(e.Date)
		b.check("date", err)
	}
	return header
}

func (b *builder) posting(field string, p juno.Posting) journal.Posting {
	if p.Side != juno.Debit && p.Side != juno.Credit {
		b.fail(juno.CodeSyntax, field, "side %.40q: want debit or credit", p.Side)
	}
	if p.Amount.Sign() < 0 {
		b.fail(juno.CodeAmount, field, "a posting has no sign: swap debit and credit instead")
	}
	var word journal.Word
	words := [...]bool{journal.All: p.All, journal.Fill: p.Fill, journal.Rest: p.Rest}
	for w, given := range words {
		if !given {
			continue
		}
		if word != 0 || p.Amount.Sign() != 0 {
			b.fail(juno.CodeAmount, field, "want only one of an amount, all, fill and rest")
		}
		word = journal.Word(w)
	}
	return journal.Posting{
		Account: b.name(field+".account", p.Account), Debit: p.Side == juno.Debit,
		Computed: word, Amount: p.Amount, Currency: b.currency(field+".currency", p.Currency),
	}
}

func (b *builder) settings(
	name string, s *juno.AccountSettings, currencies []string,
) journal.Settings {
	a := journal.Settings{
		Name:      b.name("name", name),
		Kind:      oneOf(b, "kind", s.Kind, journal.Expense),
		Status:    oneOf(b, "status", s.Status, journal.StatusBlocked),
		FloorNone: s.Floor.None, FloorZero: s.Floor.Zero, CeilingNone: s.Ceiling.None,
		Floors: b.limits("floor", s.Floor), Ceilings: b.limits("ceiling", s.Ceiling),
		MinNone: s.Min.None, MaxNone: s.Max.None,
		Mins: b.limits("min", s.Min), Maxes: b.limits("max", s.Max),
		Tags: b.tags(s.Tags), IfNotExists: s.IfNotExists,
	}
	if s.Owner != "" {
		a.Owner = b.name("owner", s.Owner)
	}
	a.AnyCurrency = slices.Equal(currencies, []string{AnyCurrency})
	if !a.AnyCurrency {
		for _, code := range slices.Sorted(slices.Values(currencies)) {
			a.Currencies = append(a.Currencies, b.currency("currencies", code))
		}
	}
	if s.Floor.None && s.Floor.Zero {
		b.fail(juno.CodeSyntax, "floor", "want none or zero, not both")
	}
	if i := slices.Index([]bool{s.Min.Zero, s.Max.Zero, s.Ceiling.Zero}, true); i >= 0 {
		b.fail(juno.CodeSyntax, []string{"min", "max", "ceiling"}[i],
			"want none, or amounts by currency")
	}
	return a
}

// oneOf returns the constant from 1 to last whose String is name, and 0 for the empty name. Any
// other name is an error.
func oneOf[T interface {
	~uint8
	String() string
}](b *builder, field, name string, last T) T {
	var names []string
	for c := range last + 1 {
		if names = append(names, c.String()); c.String() == name {
			return c
		}
	}
	b.fail(juno.CodeSyntax, field, "%.40q: want one of %s", name, strings.Join(names[1:], ", "))
	return 0
}

func (b *builder) limits(field string, l juno.AccountLimit) (all []journal.Limit) {
	for _, code := range slices.Sorted(maps.Keys(l.Amounts)) {
		all = append(all, journal.Limit{Currency: b.currency(field, code), Amount: l.Amounts[code]})
	}
	return all
}

func (b *builder) tags(tags map[string]string) (all []journal.Tag) {
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		all = append(all, journal.Tag{Key: b.name("tags", key), Value: b.text("tags", tags[key])})
	}
	return all
}

// currency checks the one kind of text that a command holds without quotes.
func (b *builder) currency(field, code string) string {
	if !juno.ValidCurrency(code) {
		b.fail(juno.CodeSyntax, field, "%.40q: want a currency code such as USD", code)
	}
	return code
}

func (b *builder) name(field, name string) string {
	b.check(field, juno.CheckName(name))
	return name
}

var errText = errors.New("want UTF-8 without zero bytes")

func (b *builder) text(field, text string) string {
	if !utf8.ValidString(text) || strings.IndexByte(text, 0) >= 0 {
		b.check(field, errText)
	}
	return text
}

func (b *builder) check(field string, err error) {
	if err != nil {
		b.fail(juno.CodeSyntax, field, "%v", err)
	}
}
