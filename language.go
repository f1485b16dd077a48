package juno

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"juno/internal/command/syntax"
)

// CodeMark stands between the data of a command and its program: "data##CODEprogram".
const CodeMark = "##CODE"

// Blanks are the characters that may stand between words; a command is one line.
const Blanks = " \t\r\n"

// The words that commands begin with. VerbTransfer includes the parenthesis.
const (
	VerbCreateAccount  = "CreateAccount"
	VerbCreateCurrency = "CreateCurrency"
	VerbAdjust         = "AdjustAccount"
	VerbObserve        = "ObserveAccount"
	VerbObserveAll     = "ObserveAccounts"
	VerbInputQuery     = "CommandInputQuery"
	VerbContracts      = "EnableContracts"
	VerbTransfer       = "transfer("
)

// adminVerbs are the first words of commands in LanguageAdmin.
var adminVerbs = []string{
	VerbCreateAccount, VerbCreateCurrency, VerbAdjust, VerbObserve, VerbObserveAll,
	VerbInputQuery, VerbContracts,
}

// CommandLanguage returns the language to sign a text with. It differs from DetectLanguage in two
// ways: it knows LanguageJournal, and a CodeMark in a string or a comment of a journal command or a
// program does not end a memo.
func CommandLanguage(text string) Language {
	if strings.HasPrefix(text, VerbTransfer) {
		return LanguageHoplite // most commands
	}
	switch trimmed := syntax.SkipBlanks(text); {
	case syntax.Verb(trimmed) != "":
		if !strings.Contains(trimmed, CodeMark) || marksAreText(trimmed, false) {
			return LanguageJournal
		}
	case trimmed != "" && (trimmed[0] == '(' || trimmed[0] == ';') &&
		strings.Contains(trimmed, CodeMark) && marksAreText(trimmed, true):
		return LanguageHopper
	}
	return DetectLanguage(text)
}

// marksAreText reports whether every CodeMark of s is in a string or a comment, and all strings and
// parentheses are closed. Outside of parentheses only a program has comments.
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

// DetectLanguage returns the language of a text as rules versions 0 to 2 define it, for ever. To
// sign a command, use CommandLanguage.
func DetectLanguage(text string) Language {
	trimmed := syntax.SkipBlanks(text)
	if strings.HasPrefix(trimmed, VerbTransfer) {
		return LanguageHoplite
	}
	for _, verb := range adminVerbs {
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

// hasPrimitive reports whether a list anywhere in a program begins with an atom that begins with
// '#', which is how Hoplite calls what is built in. Strings and comments do not count.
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

// The texts of commands that programs make. A value never becomes a part of the command around it:
// the ledger reads back exactly what went in, or there is an error here, before anything is signed.

// TransferText returns the command that moves an amount, "memo##CODEtransfer(source->target, 12.5
// USD)". An empty memo is none.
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

// withMemo puts a memo before a transfer. What stands there is read before anything else, so a memo
// cannot be the beginning of another command.
func withMemo(memo, transfer string) (string, error) {
	text := memo + CodeMark + transfer
	if syntax.OpensCode(memo) && CommandLanguage(text) == DetectLanguage(text) {
		// No mistyped program has the transfer on a line of its own, so this has one reading.
		text = memo + CodeMark + "\n" + transfer
	}
	if CommandLanguage(text) != DetectLanguage(text) {
		// The memo reads as a program or a journal command, and the transfer as its comment:
		// "(March); rent". A line break ends that comment, and leaves a parenthesis over.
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

// checkAccount refuses what cannot be the name of an account.
func checkAccount(name string) error {
	if strings.Contains(name, CodeMark) {
		return fmt.Errorf("name %.80q: %s is no part of a name", name, CodeMark)
	}
	return CheckName(name)
}

// QuoteName writes the name of an account as commands take it, in quotes where it would be read as
// something else without.
func QuoteName(name string) string {
	if strings.ContainsAny(name, " \"(),") || strings.Contains(name, "->") ||
		strings.HasSuffix(name, "-") {
		return `"` + nameQuoter.Replace(name) + `"`
	}
	return name
}

var nameQuoter = strings.NewReplacer(`\`, `\\`, `"`, `\"`)
