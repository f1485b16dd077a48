package state

import (
	"strings"

	"juno"
)

// These are the built-in commands:
//
//	CreateAccount NAME                            rest of the line, or in double quotes
//	CreateCurrency CODE 0…18 | any                operators
//	AdjustAccount NAME AMOUNT                     operators; issues or redeems money
//	ObserveAccount NAME, ObserveAccounts          answer lines: account TAB currency TAB balance
//	EnableContracts                               operators; raises rules version 0 to 1
//	transfer(A->B->C, AMOUNT)                     every hop moves the whole amount
//	DATA##CODEtransfer(…)                         the same, with a memo
//	(#transfer "A" "B" (% n d) "LABEL")           one hop, with a label
//
// AMOUNT is n%d in the default currency, or a number and a currency: 12.50 USD, 1%3 GOLD. A memo
// may also precede #transfer and, since juno.RulesJournal, AdjustAccount. Other valid texts in
// Hoplite and Hopper are programs. Package internal/command/journal has the syntax of the commands
// that juno.RulesJournal adds.

// RouteAccountsMax is the largest number of accounts in a route, which bounds what one command can
// write. The prototype has no such limit. A program may make 10,000 movements, but pays gas for
// them.
const RouteAccountsMax = 256

const (
	routeArrow        = "->"
	primitiveTransfer = "#transfer"
	scaleAnyWord      = "any"
)

// Parse parses the text of a built-in command in the language that the command claims. It checks
// only the form: the names, codes and amounts are well formed, but need not exist in the ledger.
//
// Parse differs from the prototype in the cases of TestPrototypeVectors, and as follows:
//
//   - Names and currency codes are checked.
//   - A name may be in double quotes, and must be where its blanks, commas, parentheses or arrows
//     would be read as syntax.
//   - Blanks around an account name are always ignored.
//   - An amount may be followed by a currency, and may then also be a decimal or a whole number.
func Parse(language juno.Language, text string) (Statement, *Refusal) {
	return ParseInto(language, text, nil)
}

// ParseInto is like Parse, but uses the memory of accounts for the names in the text.
func ParseInto(language juno.Language, text string, accounts []string) (Statement, *Refusal) {
	if s := (scanner{text}); s.end() {
		return Statement{}, refuse(juno.CodeSyntax, "empty command")
	}
	if found := juno.DetectLanguage(text); found != language {
		return Statement{}, refuseLanguage(found, language)
	}
	st := Statement{Accounts: accounts[:0], Currency: DefaultCurrency}
	var r *Refusal
	switch language {
	case juno.LanguageAdmin:
		r = st.parseAdmin(text)
	case juno.LanguageHoplite:
		r = st.parseHoplite(text)
	default:
		r = noVerb
	}
	if r == nil {
		r = st.checkNames()
	}
	if r != nil {
		return Statement{}, r
	}
	return st, nil
}

func refuseLanguage(found, signed juno.Language) *Refusal {
	return refuse(juno.CodeLanguage, "the text is in language %d, the command says %d", found,
		signed)
}

// noVerb is the refusal of a text that only a ledger with contracts may understand (see run.other).
var noVerb = refuse(juno.CodeLanguage, "no verb of this ledger, and no contract, which stands in "+
	"parentheses: want CreateAccount, AdjustAccount, ObserveAccount, transfer(A->B, 1%%1), …")

// checkNames refuses malformed account names.
func (st *Statement) checkNames() *Refusal {
	for _, name := range st.Accounts {
		if len(name) > juno.NameBytesMax {
			return refuse(juno.CodeSize, "account name %.40q… has %d bytes, at most %d",
				name, len(name), juno.NameBytesMax)
		}
		if err := juno.CheckName(name); err != nil {
			return refuse(juno.CodeSyntax, "account: %v", err)
		}
		if strings.Contains(name, juno.CodeMark) {
			return refuse(juno.CodeSyntax, "account name %q: %s is no part of a name",
				name, juno.CodeMark)
		}
	}
	return nil
}

// parseAdmin parses a command of juno.LanguageAdmin, which has the built-in commands that begin
// with a word, such as CreateAccount. Despite its name, clients send them.
func (st *Statement) parseAdmin(text string) *Refusal {
	s := scanner{rest: text}
	switch verb := s.word(); verb {
	case juno.VerbCreateAccount:
		st.Verb = VerbCreateAccount
		return st.parseOneName(&s)
	case juno.VerbObserve:
		st.Verb = VerbObserve
		return st.parseOneName(&s)
	case juno.VerbObserveAll, juno.VerbContracts:
		if st.Verb = VerbObserveAll; verb == juno.VerbContracts {
			st.Verb = VerbContracts
		}
		if !s.end() {
			return refuse(juno.CodeSyntax, "%s takes nothing after it, got %.40q", verb, s.rest)
		}
		return nil
	case juno.VerbAdjust:
		st.Verb = VerbAdjust
		return st.parseAdjust(&s)
	case juno.VerbCreateCurrency:
		st.Verb = VerbCreateCurrency
		return st.parseCurrency(&s)
	default:
		return refuse(juno.CodeLanguage, "%s is not executed; the stored data of a command is in "+
			"SQL: SELECT memo FROM transfers WHERE log_index = …", verb)
	}
}

// parseOneName reads a name up to the end of the line, as the prototype does, or in quotes.
func (st *Statement) parseOneName(s *scanner) *Refusal {
	s.skip()
	name := strings.TrimRight(s.rest, juno.Blanks)
	if strings.HasPrefix(name, `"`) {
		quoted, ok := s.quoted()
		if !ok || !s.end() {
			return refuse(juno.CodeSyntax,
				"%s %.80s: want one name; in quotes write \\\" for a quote", st.Verb, name)
		}
		name = quoted
	}
	if name == "" {
		return refuse(juno.CodeSyntax, "%s: want the name of an account after it", st.Verb)
	}
	st.Accounts = append(st.Accounts, name)
	return nil
}

// parseAdjust parses the text after "AdjustAccount".
func (st *Statement) parseAdjust(s *scanner) *Refusal {
	s.skip()
	name, ok := "", true
	if strings.HasPrefix(s.rest, `"`) {
		name, ok = s.quoted()
	} else {
		name = s.word()
	}
	if !ok || name == "" {
		return refuse(juno.CodeSyntax,
			"%s: want an account and an amount: AdjustAccount alice 100%%1", st.Verb)
	}
	st.Accounts = append(st.Accounts, name)
	amount := s.rest
	n, ok := s.adjustment()
	if !ok {
		return refuseAdjustment(name, amount)
	}
	r := st.parseAmountEnd(s, n, amount, "")
	if r != nil && r.Code == juno.CodeSyntax {
		return refuseAdjustment(name, amount)
	}
	return r
}

// refuseAdjustment explains a malformed AdjustAccount. Either the amount is wrong, or the name has
// blanks and lacks quotes.
func refuseAdjustment(name, amount string) *Refusal {
	words := strings.Fields(amount)
	if why, _ := misread(strings.Trim(amount, juno.Blanks)); why == nil {
		for i := 1; i < min(len(words), nameWordsMax); i++ {
			rest := strings.Join(words[i:], " ")
			if isAmount(rest) {
				return refuse(juno.CodeSyntax, "%s is not an amount; a name with blanks stands in "+
					"quotes: %s %s %s", quoted(words[0]), VerbAdjust,
					quote(name+" "+strings.Join(words[:i], " ")), rest)
			}
		}
	}
	return refuse(juno.CodeSyntax, "%s %s: %s", VerbAdjust, name, notAmount(amount))
}

// isAmount reports whether a text is an amount as AdjustAccount takes it.
func isAmount(text string) bool {
	s := scanner{rest: text}
	n, ok := s.adjustment()
	s.skip()
	return ok && (s.currency() != "" || n.kind == '%') && s.end()
}

// nameWordsMax is the largest number of unquoted words that refuseAdjustment tries as a name.
const nameWordsMax = 8

// adjustment takes a number with a sign: "n", "-n", "(-n)%d" or "((-n)%d)".
func (s *scanner) adjustment() (n number, ok bool) {
	open := 0
	for open < 2 && s.take("(") {
		open++
	}
	if open == 0 {
		return s.number(true)
	}
	s.skip()
	n.negative = s.take("-")
	n.whole, n.kind = s.digits(), '%'
	if n.whole == "" || !s.take(")") || !s.take("%") {
		return n, false
	}
	s.skip()
	n.rest = s.digits()
	return n, n.rest != "" && (open == 1 || s.take(")"))
}

// parseAmountEnd reads the rest of a command after the number n: an optional currency, the text
// closing, and the end. Without a currency, only the prototype's form n%d is an amount. The
// argument written is the text from the number on, for refusals.
func (st *Statement) parseAmountEnd(s *scanner, n number, written, closing string) *Refusal {
	s.skip()
	code := s.currency()
	if code != "" {
		st.Currency = code
	}
	closed := closing == "" || s.take(closing)
	switch {
	case closed && closing != "" && !s.end():
		return refuse(juno.CodeSyntax, "%s after the command: want nothing more",
			quoted(strings.Trim(s.rest, juno.Blanks)))
	case !closed && s.end():
		return refuse(juno.CodeSyntax, "%s is missing at the end", closing)
	case !closed || !s.end() || (code == "" && n.kind != '%'):
		if i := strings.LastIndex(written, closing); closing != "" && i >= 0 {
			written = written[:i]
		}
		return refuse(juno.CodeSyntax, "%s", notAmount(written))
	}
	amount, r := n.amount()
	st.Amount = amount
	return r
}

// currency takes the code of a currency if one comes next.
func (s *scanner) currency() string {
	i := 0
	for i < len(s.rest) && i <= juno.CurrencyBytesMax && juno.ValidCurrency(s.rest[:i+1]) {
		i++
	}
	code := s.rest[:i]
	s.rest = s.rest[i:]
	return code
}

// text returns the number as it was written, without blanks.
func (n number) text() string {
	text := n.whole
	if n.kind != 0 {
		text += string(n.kind) + n.rest
	}
	if n.negative {
		return "-" + text
	}
	return text
}

// parseCurrency parses the text after "CreateCurrency". Only the rules before
// juno.RulesShares execute one without a scale, which allows any amount.
func (st *Statement) parseCurrency(s *scanner) *Refusal {
	code, scale := s.word(), s.word()
	if !juno.ValidCurrency(code) || !s.end() {
		return refuse(juno.CodeSyntax, "CreateCurrency %.40s: want a code of 1 to %d capital "+
			"letters and digits and the number of decimal places, as in CreateCurrency USD 2",
			code, juno.CurrencyBytesMax)
	}
	st.Currency = code
	if scale == scaleAnyWord || scale == "" {
		st.Scale, st.Unscaled = ScaleAny, scale == ""
		return nil
	}
	for i := range len(scale) {
		if scale[i] < '0' || scale[i] > '9' || (i == 0 && len(scale) > 1 && scale[0] == '0') {
			return refuse(juno.CodeSyntax, "CreateCurrency %s %.40s: want a number of decimal "+
				"places or the word any", code, scale)
		}
	}
	if len(scale) > 2 || smallInt(scale) > juno.MinorScaleMax {
		return refuse(juno.CodeRange, "CreateCurrency %s %.40s: at most %d decimal places",
			code, scale, juno.MinorScaleMax)
	}
	st.Scale = int8(smallInt(scale))
	return nil
}
