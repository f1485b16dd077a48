package state

import (
	"strings"

	"juno"
	"juno/internal/command/syntax"
)

// parseHoplite parses the two forms of Hoplite that are built-in commands: transfer(…), and a
// single #transfer whose arguments are all literals. It also parses an AdjustAccount after a memo.
// It refuses every other text, which the caller may then run as a program.
func (st *Statement) parseHoplite(text string) *Refusal {
	s := scanner{rest: text}
	// A text that begins with "transfer(" has no memo. In any other text, the part before ##CODE is
	// the memo, and the command follows it.
	if !s.take(juno.VerbTransfer) {
		if data, program, found := strings.Cut(text, juno.CodeMark); found {
			st.Memo, s.rest = data, program
		}
		if !s.take(juno.VerbTransfer) {
			if adjustsWithMemo(text) {
				return st.parseAdmin(s.rest)
			}
			st.Verb = VerbPrimitive
			return st.parsePrimitive(&s)
		}
	}
	st.Verb = VerbTransfer
	return st.parseRoute(&s)
}

// adjustsWithMemo reports whether a text is an AdjustAccount after a memo, which ledgers execute
// since juno.RulesJournal.
func adjustsWithMemo(text string) bool {
	_, command, _ := strings.Cut(text, juno.CodeMark)
	whole, rest := scanner{text}, scanner{command}
	return !whole.take(juno.VerbTransfer) && rest.word() == juno.VerbAdjust
}

// parseRoute parses the text after "transfer(".
func (st *Statement) parseRoute(s *scanner) *Refusal {
	for {
		name, ok := s.routeName()
		if !ok {
			return refuse(juno.CodeSyntax, "transfer(…%.40s: want account names, as in "+
				"transfer(alice->bob, 1%%1); one with blanks at its ends, commas, parentheses or "+
				"quotes stands in quotes", s.rest)
		}
		if len(st.Accounts) == RouteAccountsMax {
			return refuse(juno.CodeSize, "route of more than %d accounts", RouteAccountsMax)
		}
		st.Accounts = append(st.Accounts, name)
		if !s.take(routeArrow) {
			break
		}
	}
	if len(st.Accounts) < 2 {
		return refuse(juno.CodeSyntax, "transfer(%s: want at least two accounts with -> between "+
			"them, as in transfer(alice->bob, 1%%1)", quoted(st.Accounts[0]))
	}
	if !s.take(",") {
		return refuse(juno.CodeSyntax, "%s after the route: want a comma and an amount",
			quoted(s.rest))
	}
	amount := s.rest
	n, ok := s.number(true)
	if !ok {
		return refuse(juno.CodeSyntax, "%s", notAmount(strings.TrimSuffix(
			strings.TrimRight(amount, juno.Blanks), ")")))
	}
	if n.negative {
		return refuse(juno.CodeAmount, "transfer of %s: an amount has no sign here; money flows "+
			"along the arrows", n.text())
	}
	return st.parseAmountEnd(s, n, amount, ")")
}

// routeName takes an account name up to an arrow or a comma, and ignores the blanks around it.
func (s *scanner) routeName() (string, bool) {
	s.skip()
	if strings.HasPrefix(s.rest, `"`) {
		return s.quoted()
	}
	end := 0 // the offset after the last byte that is not a blank
	for i := 0; i < len(s.rest); i++ {
		switch c := s.rest[i]; {
		case c == '"' || c == '(' || c == ')':
			return "", false
		case c == ',' || (c == '-' && strings.HasPrefix(s.rest[i:], routeArrow)):
			name := s.rest[:end]
			s.rest = s.rest[i:]
			return name, name != ""
		case !syntax.IsBlank(c):
			end = i + 1
		}
	}
	return "", false
}

// parsePrimitive reads (#transfer "a" "b" (% n d) "label").
func (st *Statement) parsePrimitive(s *scanner) *Refusal {
	source, target, n, ok := "", "", number{kind: '%'}, s.take("(") && s.take(primitiveTransfer)
	if ok {
		source, ok = s.quoted()
	}
	if ok {
		target, ok = s.quoted()
	}
	if ok = ok && s.take("(") && s.take("%"); ok {
		s.skip()
		n.negative, n.whole = s.take("-"), s.digits()
		s.skip()
		n.rest = s.digits()
		ok = n.whole != "" && n.rest != "" && s.take(")")
	}
	if ok {
		st.Label, ok = s.quoted()
	}
	if !ok || !s.take(")") {
		return refuse(juno.CodeLanguage, "programs are not executed yet, only "+
			`(#transfer "a" "b" (%% n d) "label") and transfer(a->b, n%%d); near %.40q`, s.rest)
	}
	if !s.end() {
		return refuse(juno.CodeSyntax, "%.40q after the form: want nothing more", s.rest)
	}
	st.Accounts = append(st.Accounts, source, target)
	amount, r := n.amount()
	switch {
	case r != nil && r.Code == juno.CodeLiteral:
		return refuse(CodeDivide, "(%% %s %s): division by zero", n.whole, n.rest)
	case r == nil && amount.Sign() < 0:
		return refuse(juno.CodeAmount, "transfer of %s: an amount has no sign here",
			n.text())
	}
	st.Amount = amount
	return r
}
