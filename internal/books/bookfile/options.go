package bookfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"golang.org/x/text/encoding"

	"juno"
	"juno/internal/text/lazy"
)

// Options supply what a file does not say about itself. The zero value detects everything.
// [Options.Set] sets an option by name; most fields are named after their flags.
type Options struct {
	// Scales, if not nil, returns the decimal places of the ledger's currencies; -1 stands for any
	// number of places. Other currencies get their places from ISO 4217. The places are needed for
	// --unit minor, and for a workbook with long fractions.
	Scales func() (map[string]int, error)

	// Readings, if not nil, returns the stored readings of an account, newest first.
	Readings    func(account string) ([]Reading, error)
	newReading  bool    // the file is read without them
	lastReading Reading // the newest of them; empty if there is none

	account, counterAccount, feeAccount, conversionAccount string

	minus, unmarked, balanceRows, payments string

	// sumsAreMoney is the part of --balance-rows post that later files inherit: a row without the
	// label of a balance or a total is a transaction, whatever sum it equals. Only the
	// question about a carried balance is still asked, because its answer is for one label.
	sumsAreMoney bool

	balance   *juno.Amount // the statement's balance at the end of the day balanceOn
	balanceOn Date

	positiveBalance         string
	skipVirtual, roundCosts bool
	skips, undatedSkips     rowPatterns
	balanceLabels           rowPatterns
	paymentLabels           rowPatterns

	currency    string
	unit        Unit
	dateOrder   string
	decimal     string
	encoding    encoding.Encoding // nil for UTF-8
	sheet       string
	bankAccount string
	path        string // the file's path; empty for a stream
	inSQL       bool   // the options are arguments of read_csv, not flags
	negate      bool
	// encodingName and negation are encoding and negate as texts, or "" if they are not set.
	encodingName, negation string

	columns  []columnOption
	symbols  map[string]string // currency codes by symbol
	statuses map[string]bool   // whether rows are posted, by folded status
	rules    []rule

	directions  map[string]side   // by directionKey
	subaccounts map[string]string // accounts by the value of a cell, in lower case
}

// Set sets the option that a flag or a line of a rules file names. The options match, when, skip,
// subaccount, symbol, post-status and skip-status add to their earlier values. The others replace
// them, except that a new value of columns cannot drop the role reverses by leaving it out.
func (o *Options) Set(name, value string) (err error) {
	switch name {
	case "account":
		o.account, err = accountOption(value)
	case "counter-account":
		o.counterAccount, err = accountOption(value)
	case "fee-account":
		o.feeAccount, err = accountOption(value)
	case "conversion-account":
		o.conversionAccount, err = accountOption(value)
	case "currency":
		o.currency, err = currencyOption(value)
	case "unit":
		o.unit, err = ParseUnit(value)
	case "date-order":
		o.dateOrder, err = oneOf(strings.ToLower(value), orderNames[:]...)
	case "decimal":
		o.decimal, err = oneOf(value, ".", ",")
	case "encoding":
		o.encoding, err = namedEncoding(value)
		o.encodingName = cmp.Or(nameOfEncoding(o.encoding), strings.ToLower(value))
	case "new-reading":
		o.newReading, err = Switch(value)
	case "sheet":
		o.sheet = value
	case "bank-account":
		o.bankAccount = value
	case "negate":
		o.negate, err = Switch(value)
		o.negation = strconv.FormatBool(o.negate)
	case "minus":
		o.minus, err = oneOf(value, minusReverses, minusIgnored, minusOut)
	case "unmarked":
		o.unmarked, err = oneOf(value, "in", "out")
	case "payments":
		o.payments, err = oneOf(value, "books", "wallets")
	case "columns":
		err = o.setColumns(value)
	case "symbol":
		err = o.addSymbol(value)
	case "post-status", "skip-status":
		if o.statuses == nil {
			o.statuses = map[string]bool{}
		}
		o.statuses[fold(value)] = name == "post-status"
	case "skip":
		err = o.skips.add(value)
	case "skip-undated":
		err = o.undatedSkips.add(value)
	case "skip-virtual":
		o.skipVirtual, err = Switch(value)
	case "round-costs":
		o.roundCosts, err = Switch(value)
	case "match":
		err = o.addMatch(value)
	case "when":
		err = o.addWhen(value)
	case "subaccount":
		err = o.addSubaccount(value)
	case "directions":
		o.directions, err = parseDirections(value)
	default:
		err = o.setBalances(name, value)
	}
	return err
}

// setBalances sets the options that concern the balances of a statement.
func (o *Options) setBalances(name, value string) (err error) {
	switch name {
	case "balance-label":
		err = o.balanceLabels.add(value)
	case "payment-label":
		// This rule drops no row, so it may also match the empty text, or every text.
		var pattern *regexp.Regexp
		if pattern, err = compilePattern(value); err == nil {
			o.paymentLabels = append(o.paymentLabels, pattern)
		}
	case "balance-rows":
		o.balanceRows, err = oneOf(value, "post", "skip")
		o.sumsAreMoney = value == "post"
	case "balance":
		a, err := juno.ParseAmount(value)
		if code, _ := a.Abs().Movable(); err != nil || code != "" {
			return errors.New("want a number such as 1250.40, or -1250.40 for a debt")
		}
		o.balance = &a
	case "positive-balance":
		o.positiveBalance, err = oneOf(value, balanceOwed, balanceCredit)
	case "on":
		day, err := time.Parse(time.DateOnly, value)
		if err != nil {
			return errors.New("want a date such as 2026-01-31")
		}
		o.balanceOn = dateOf(day)
	default:
		err = errors.New("no such option")
	}
	return err
}

// spell returns an option as the user writes it, for use in a message. That is a flag, as in
// --date-order dmy, or an argument of read_csv, as in date_order => 'dmy'. It includes value unless
// that is empty.
func (o *Options) spell(name, value string) string {
	if !o.inSQL {
		return strings.TrimSpace("--" + name + " " + value)
	}
	name = strings.ReplaceAll(name, "-", "_")
	if value == "" {
		return "the option " + name
	}
	return name + " => '" + value + "'"
}

// Switch reads the value of an option that is on or off. No value means on.
func Switch(value string) (bool, error) {
	value = strings.ToLower(value)
	if value == "" {
		return true, nil
	}
	_, err := oneOf(value, "true", "yes", "false", "no")
	return value == "true" || value == "yes", err
}

func oneOf(value string, allowed ...string) (string, error) {
	if slices.Contains(allowed, value) {
		return value, nil
	}
	return "", fmt.Errorf("want one of %q", allowed)
}

func accountOption(value string) (string, error) {
	name := accountName(norm.NFC.String(value))
	return name, juno.CheckName(name)
}

func currencyOption(value string) (string, error) {
	code := strings.ToUpper(value)
	if !juno.ValidCurrency(code) {
		return "", errors.New("want a currency code such as USD")
	}
	return code, nil
}

func (o *Options) addSymbol(value string) (err error) {
	words := strings.Fields(value)
	if len(words) != 2 {
		return errors.New("want a symbol and a currency code, such as $ CAD")
	}
	if o.symbols == nil {
		o.symbols = map[string]string{}
	}
	o.symbols[unitKey(words[0])], err = currencyOption(words[1])
	return err
}

// ReadRules calls set for each line of a rules file, with the line's first word and the rest. The
// two may also be separated by = or a colon, and the word may begin with --. Blank lines and lines
// that begin with # are skipped.
func ReadRules(path string, set func(name, value string) error) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	data, err := io.ReadAll(io.LimitReader(file, rulesBytesMax+1))
	if err != nil {
		return err
	}
	if len(data) > rulesBytesMax {
		return fmt.Errorf("%s: a rules file has at most %d MiB", path, rulesBytesMax>>20)
	}
	content := io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))
	text, err := (&textFile{data: content, remedy: "save it as UTF-8"}).readAll()
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	for i, line := range strings.Split(text, "\n") {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}
		name, value := line, ""
		if at := strings.IndexAny(line, " \t=:"); at >= 0 {
			name, value = line[:at], strings.TrimSpace(line[at:])
			if value[0] == '=' || line[at] == ':' {
				value = strings.TrimSpace(value[1:])
			}
		}
		name = strings.ToLower(strings.TrimPrefix(name, "--"))
		err := refuseComment(name, value)
		if err == nil {
			err = set(name, unquote(value))
		}
		if err != nil {
			return fmt.Errorf("%s: line %d: %.40q %.60q: %w", path, i+1, name, value, err)
		}
	}
	return nil
}

// lateComment matches a # that begins a word outside quotation marks.
var lateComment = lazy.Regexp(`^(?:(?:[^"]|"[^"]*")*\s)?#`)

// refuseComment refuses a line of a rules file with a comment after its value, which would
// otherwise become part of a name. Patterns and the names of columns may contain a #.
func refuseComment(name, value string) error {
	if name == "match" || name == "when" || name == "subaccount" {
		_, value, _ = strings.Cut(value, "->")
	}
	free := []string{"columns", "skip", "skip-undated", "balance-label", "payment-label"}
	if slices.Contains(free, name) || !lateComment().MatchString(value) {
		return nil
	}
	return errors.New("a comment needs a line of its own, and a name with # needs quotation marks")
}

// unquote removes quotation marks that enclose the whole of s.
func unquote(s string) string {
	if len(s) >= 2 && s[0] == '"' && strings.IndexByte(s[1:], '"') == len(s)-2 {
		return s[1 : len(s)-1]
	}
	return s
}
