package juno

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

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
