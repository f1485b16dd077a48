package hopper

import (
	"slices"
	"strings"

	"juno"
)

// advise sets e.Advice, a hint that tells the author of the program how to fix the error, and
// corrects the grammar of e.Message. It may parse source texts again. The advice is not part of the
// outcome that nodes agree on.
func (m *machine) advise(e *Error) {
	if e.Code == CodeRequire || e.Code == CodeFail {
		// The program has given its own message.
		return
	}
	if m.limits != nil && strings.Contains(e.Message, outsideScope) {
		// The usual hint for the code would not help: the sender's scope is the cause.
		return
	}
	e.Message = articles.Replace(e.Message)
	switch e.Code {
	case CodeArity, CodeType, CodeIndex, CodeUnbound:
		forms, err := ReadScript(e.Pos.Source, m.texts[e.Pos.Source])
		if err != nil {
			return
		}
		around, at := find(nil, forms, e.Pos)
		if at == nil {
			return
		}
		if e.Code == CodeUnbound {
			// Try three explanations in turn: the name belongs to test scripts, it is a misspelled
			// function, or it is an argument that was meant as a text and lacks its quotes.
			called := around == nil || around.List[0] == at
			if e.Advice = forTests(at.Name); e.Advice != "" {
				return
			}
			if e.Advice = m.similar(at.Name); e.Advice == "" && !called && at.Name != "" {
				e.Advice = "a text stands in quotes: " + Format(Text(at.Name))
			}
			return
		}
		// Find the call whose signature to show. That is usually the list around the wrong
		// argument, but an error of arity is reported at the call itself.
		if around == nil || e.Code == CodeArity && len(at.List) > 0 {
			around = at
		}
		// A special form gets its description only for a wrong number of arguments, or if it is
		// "=".
		if e.Code == CodeArity || around.head() == "=" || !isForm(around.head()) {
			e.Advice = m.usage(around.head(), forms)
		}
	default:
		e.Advice = advice[e.Code]
	}
}

// advice holds the hints that depend only on the code of the error.
var advice = map[juno.Code]string{
	CodeAccount:  `(create-account! "NAME" (client-guard "NAME")) makes an account`,
	CodeCurrency: `(define-currency! "USD" 2 operators) makes a currency with 2 decimal places`,
	CodeGas:      "a command may have up to 5,000,000 gas if it asks for it: juno shell --gas N",
	CodeGovern:   "another name is free; an upgrade needs those whom the guard names",
	CodePin: "whoever pins a text decides on each other one: upgrade this module, or have the " +
		"other one say (blesses 0h…)",
	CodeNoModule: "juno hopper deploy puts contracts into a ledger",
	CodeEffect:   "functions that change something have a name that ends in !",
	CodeAuth:     "juno shell --as NAME sends a command as NAME; with --cosign others sign it, too",
	CodeDiscard:  "(deposit! ACCOUNT MONEY) puts money into an account",
	CodeLiteral:  "numbers are 12, 12.50 and 1%3, times @2026-01-31; (/ 1 3) divides",
	CodeScale:    `(round-money CURRENCY AMOUNT "down") rounds`,
}

// articles corrects the grammar of messages that were formatted with a type name or a count.
var articles = strings.NewReplacer("a Int", "an Int", "a (Asset ", "an (Asset ", "a (Auth ",
	"an (Auth ", "a (Owner ", "an (Owner ", "a (Option ", "an (Option ",
	"has 1 arguments", "has 1 argument")

// find returns the form that begins at pos, and the list that contains it. around is the list that
// contains forms, or nil at the top level. Both results are nil if no form begins at pos.
func find(around *Form, forms []*Form, pos Pos) (outer, at *Form) {
	for _, f := range forms {
		if f.Pos.Line == pos.Line && f.Pos.Column == pos.Column {
			return around, f
		}
		if outer, at := find(f, f.List, pos); at != nil {
			return outer, at
		}
	}
	return nil, nil
}

// usage returns a hint that shows the signature of the named function, or "" if it is not found.
// The function may be built in, belong to a loaded module, or be declared by a module in text.
func (m *machine) usage(name string, text []*Form) string {
	for _, f := range append(functionsOf(builtIns()), Forms()...) {
		if f.Name == name {
			if isForm(name) {
				return "want " + f.Signature + ": " + f.Doc
			}
			return "want " + f.Signature
		}
	}
	module, function, found := strings.Cut(name, ".")
	if found {
		used := m.modules[module]
		if used == nil {
			return ""
		}
		text, _ = ReadScript(module, m.texts[sourceName(module, used.version)])
	} else {
		function = name
	}
	// Look for the declaration (defpub NAME (PARAMETERS) RESULT BODY…), or its defun, in each
	// module.
	for _, f := range text {
		for _, d := range f.List {
			if (d.head() == "defpub" || d.head() == "defun") && len(d.List) > 4 &&
				d.List[1].isName(function) {
				parts := []string{"(" + name}
				for _, p := range d.List[2].List {
					parts = append(parts, p.String())
				}
				return "want " + strings.Join(parts, " ") + ") " + d.List[3].String()
			}
		}
	}
	return ""
}

// forTests returns a hint for a name that exists only in test scripts, from which people copy it
// into commands. It returns "" for any other name, and for begin, rollback, account-status and
// account-ceiling.
func forTests(name string) string {
	switch name {
	case "as":
		return "(as …) is for tests and juno hopper repl; here it is juno shell --as NAME"
	case "at", "expect", "expect-error", "expect-diff", "expect-gas-below", "gas-limit", "load":
		return "(" + name + " …) is for tests: juno hopper test FILE, or juno hopper repl"
	}
	if strings.HasPrefix(name, "$") {
		return "in tests " + name + " stands for a key; here write it, k: and its digits, which " +
			"SELECT subject, public_key FROM keys shows"
	}
	return ""
}

// isForm reports whether Forms describes a special form with the given name.
func isForm(name string) bool {
	return slices.ContainsFunc(Forms(), func(f Function) bool { return f.Name == name })
}

// similar returns a hint for an unknown name: the function with the most similar name, or the list
// of types if the name is capitalized. It returns "" if nothing is similar enough.
func (m *machine) similar(name string) string {
	if name != "" && 'A' <= name[0] && name[0] <= 'Z' {
		return "types are Int, Nat, Rat, Text, Bool, Unit, Bytes, Key, Time, Guard, (List T), " +
			"(Option T), (Asset CURRENCY) and the records of the module"
	}
	best, least := "", len(name)/3 // a third of the letters may be wrong
	try := func(candidate string) {
		if d := distance(name, candidate, least); d <= least && (best == "" || d < least) {
			best, least = candidate, d
		}
	}
	for _, f := range append(functionsOf(builtIns()), Forms()...) {
		try(f.Name)
	}
	if module, _, found := strings.Cut(name, "."); found && m.modules[module] != nil {
		for _, fn := range inOrder(m.modules[module].functions) {
			if fn.public {
				try(fn.title())
			}
		}
	}
	if best == "" {
		return ""
	}
	return "did you mean " + best + "?"
}

// distance returns the edit distance of a and b: the number of bytes to insert, delete or replace.
// If their lengths differ by more than most, it returns most+1 without computing it.
func distance(a, b string, most int) int {
	if len(a)-len(b) > most || len(b)-len(a) > most {
		return most + 1
	}
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			next := min(row[j+1], row[j]) + 1
			if same := diagonal; a[i] == b[j] {
				next = min(next, same)
			} else {
				next = min(next, same+1)
			}
			diagonal, row[j+1] = row[j+1], next
		}
	}
	return row[len(b)]
}
