package juno

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"juno/internal/command/syntax"
)

// CodeMark separates the data of a command, such as a memo, from its program: "data##CODEprogram".
const CodeMark = "##CODE"

// Blanks are the characters that may stand between the words of a command.
const Blanks = " \t\r\n"

// The words that transfers and the commands of LanguageAdmin begin with. VerbTransfer includes the
// parenthesis.
const (
	VerbCreateAccount  = "CreateAccount"
	VerbCreateCurrency = "CreateCurrency"
	VerbAdjust         = "AdjustAccount"
	VerbObserve        = "ObserveAccount"
	VerbObserveAll     = "ObserveAccounts"
	verbInputQuery     = "CommandInputQuery"
	VerbContracts      = "EnableContracts"
	VerbTransfer       = "transfer("
)

// adminVerbs are the first words of commands in LanguageAdmin.
var adminVerbs = []string{
	VerbCreateAccount, VerbCreateCurrency, VerbAdjust, VerbObserve, VerbObserveAll,
	verbInputQuery, VerbContracts,
}

// CommandLanguage returns the language to sign a text with. It differs from DetectLanguage in two
// ways. It knows LanguageJournal. And where a journal command or a program has a CodeMark inside a
// string or a comment, it does not take the text before that mark for a memo.
func CommandLanguage(text string) Language {
	if strings.HasPrefix(text, VerbTransfer) {
		return LanguageHoplite // most commands
	}
	switch trimmed := syntax.SkipBlanks(text); {
	// The text begins with the verb of a journal command.
	case syntax.Verb(trimmed) != "":
		if !strings.Contains(trimmed, CodeMark) || marksAreText(trimmed, false) {
			return LanguageJournal
		}
	// The text begins like a Hopper program, with a parenthesis or a comment, and has a CodeMark
	// only in strings or comments. DetectLanguage would take that mark for the end of a memo.
	case trimmed != "" && (trimmed[0] == '(' || trimmed[0] == ';') &&
		strings.Contains(trimmed, CodeMark) && marksAreText(trimmed, true):
		return LanguageHopper
	}
	return DetectLanguage(text)
}

// marksAreText reports whether every CodeMark and every backslash of s is inside a string or a
// comment, all strings are closed, and the opening and closing parentheses outside strings and
// comments are equal in number. program is true if s is a Hopper program, and false if it is a
// journal command. A semicolon outside all parentheses begins a comment only in a program.
func marksAreText(s string, program bool) bool {
	depth, quoted, comment := 0, false, false
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case comment:
			comment = c != '\n'
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
			// Any other character inside a string has no meaning.
		case c == ';':
			comment = program || depth > 0
		case c == '(':
			depth++
		case c == ')':
			depth--
		case c == '\\' || strings.HasPrefix(s[i:], CodeMark):
			return false
		}
	}
	return !quoted && depth == 0
}

// DetectLanguage returns the language of a text as rules versions 0 to 2 define it. Those rules are
// frozen, so its results never change. To sign a command, use CommandLanguage.
func DetectLanguage(text string) Language {
	trimmed := syntax.SkipBlanks(text)
	if strings.HasPrefix(trimmed, VerbTransfer) {
		return LanguageHoplite
	}
	for _, verb := range adminVerbs {
		// Comparing the first byte is only a shortcut.
		if trimmed == "" || trimmed[0] != verb[0] {
			continue
		}
		rest, found := strings.CutPrefix(trimmed, verb)
		if found && (rest == "" || syntax.IsBlank(rest[0])) {
			return LanguageAdmin
		}
	}
	if strings.Contains(trimmed, CodeMark) || hasPrimitive(trimmed) {
		return LanguageHoplite
	}
	return LanguageHopper
}

// hasPrimitive reports whether a program calls a Hoplite primitive, that is, has an opening
// parenthesis with only blanks between it and a '#'. It skips strings and comments.
func hasPrimitive(s string) bool {
	for i := 0; i < len(s); i++ {
		switch s[i] {
		case '"':
			for i++; i < len(s) && s[i] != '"'; i++ {
				if s[i] == '\\' {
					i++
				}
			}
		case ';':
			for i < len(s) && s[i] != '\n' {
				i++
			}
		case '(':
			rest := strings.TrimLeft(s[i+1:], Blanks)
			if strings.HasPrefix(rest, "#") {
				return true
			}
		}
	}
	return false
}

// The following functions build the texts of commands. No value can inject syntax into the command
// around it: either the ledger reads back exactly the given values, or the function returns an
// error before anything is signed.

// TransferText returns the command that moves an amount, "memo##CODEtransfer(source->target, 12.5
// USD)". If memo is empty, the CodeMark is left out too.
func TransferText(source, target string, a Amount, currency, memo string) (string, error) {
	if err := checkTransfer(source, target, a, currency); err != nil {
		return "", err
	}
	text := VerbTransfer + QuoteName(source) + "->" + QuoteName(target) + ", " + a.String() + " " +
		currency + ")"
	if memo == "" {
		return text, nil
	}
	text, err := withMemo(memo, text)
	if err != nil {
		return "", &CellError{"memo", err}
	}
	return text, nil
}

// checkTransfer returns a *CellError that names an invalid part of a transfer, if there is one.
func checkTransfer(source, target string, a Amount, currency string) error {
	if err := checkAccount(source); err != nil {
		return &CellError{"source", err}
	}
	if err := checkAccount(target); err != nil {
		return &CellError{"target", err}
	}
	if err := checkCurrency(currency); err != nil {
		return err
	}
	if a.Sign() < 0 {
		return &CellError{"amount", fmt.Errorf("amount %s is less than nothing: money "+
			"flows from source to target; turn them around", a)}
	}
	return nil
}

func checkCurrency(currency string) error {
	if !ValidCurrency(currency) {
		return &CellError{"currency", fmt.Errorf("currency %.40q: want capital letters and "+
			"digits, as in USD", currency)}
	}
	return nil
}

// withMemo puts a memo and the CodeMark before a transfer. The memo is not quoted, and the start of
// a text decides its language, so withMemo refuses a memo that would make the text read as another
// command.
func withMemo(memo, transfer string) (string, error) {
	text := memo + CodeMark + transfer
	if syntax.OpensCode(memo) && CommandLanguage(text) == DetectLanguage(text) {
		// The memo looks like a program or a journal command with an unbalanced quote or
		// parenthesis. Front ends suspect a typing error in such a text unless a line break follows
		// the mark, so add one.
		text = memo + CodeMark + "\n" + transfer
	}
	if CommandLanguage(text) != DetectLanguage(text) {
		// CommandLanguage takes the memo for a program or a journal command, and the transfer for
		// its comment, as in "(March); rent". A line break ends that comment. The closing
		// parenthesis after it is then unbalanced, so the text is read as a transfer.
		text = strings.TrimSuffix(text, ")") + "\n)"
	}
	data, _, _ := strings.Cut(text, CodeMark)
	switch {
	case !utf8.ValidString(memo) || strings.IndexByte(memo, 0) >= 0:
		return "", errMemoBytes(memo)
	case data != memo:
		return "", fmt.Errorf("memo %.40q has %s in it, which ends a memo", memo, CodeMark)
	case CommandLanguage(text) != LanguageHoplite,
		strings.HasPrefix(strings.TrimLeft(text, Blanks), VerbTransfer):
		return "", fmt.Errorf("memo %.40q begins as a command does: put a word before it", memo)
	case len(text) > CommandTextBytesMax:
		return "", errMemoLength(memo)
	}
	return text, nil
}

func errMemoBytes(memo string) error {
	return fmt.Errorf("memo %.40q is not UTF-8 without zero bytes", memo)
}

func errMemoLength(memo string) error {
	return fmt.Errorf("memo of %d bytes: a whole command has at most %d", len(memo),
		CommandTextBytesMax)
}

// AccountText returns the command that makes an account.
func AccountText(name string) (string, error) {
	if err := checkAccount(name); err != nil {
		return "", &CellError{"name", err}
	}
	if err := CheckNewName(name); err != nil {
		return "", &CellError{"name", err}
	}
	return VerbCreateAccount + " " + QuoteName(name), nil
}

// checkAccount returns an error unless name can be an account's name in a command.
func checkAccount(name string) error {
	if strings.Contains(name, CodeMark) {
		return fmt.Errorf("name %.80q: %s is no part of a name", name, CodeMark)
	}
	return CheckName(name)
}

// QuoteName returns the name of an account as it is written in a command. It adds quotes only if
// the bare name has a space, a quote, a parenthesis, a comma or "->", or ends in "-".
func QuoteName(name string) string {
	if strings.ContainsAny(name, " \"(),") || strings.Contains(name, "->") ||
		strings.HasSuffix(name, "-") {
		return `"` + nameQuoter.Replace(name) + `"`
	}
	return name
}

var nameQuoter = strings.NewReplacer(`\`, `\\`, `"`, `\"`)
