package bankfile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/internal/text/lazy"
)

// ofxReader reads an OFX file, one tag at a time.
type ofxReader struct {
	*File
	open      bool // the element OFX is open
	statement *statement
	currency  string
	// listEnd is the time at which the list of transactions ends (DTEND), and balanceAt is the time
	// of the balance (DTASOF).
	listEnd, balanceAt string
	// record is the open element, one of ofxRecords, whose values are being collected in values.
	// group is the open element of ofxGroups inside it, which prefixes their names.
	record ofxTag
	group  string
	values map[string]string
}

// ofxStatements are the elements that hold a statement: of a bank account, a credit card, an
// investment account and a loan. The value is empty for the kinds that are read, and otherwise
// describes the kind for the error.
var ofxStatements = map[string]string{
	"STMTRS": "", "CCSTMTRS": "", "INVSTMTRS": "", "LOANSTMTRS": "a loan",
}

// ofxRecords are the elements whose values are collected and read together: transactions, the
// balance, the bank's status and the account. ofxGroups are the elements that can nest in them.
var (
	ofxRecords = []string{
		"STMTTRN", "STMTTRNP", "LEDGERBAL", "STATUS", "BANKACCTFROM", "CCACCTFROM", "INVACCTFROM",
		"LOANACCTFROM",
	}
	ofxGroups = []string{"CURRENCY", "ORIGCURRENCY", "BANKACCTTO", "CCACCTTO", "IMAGEDATA"}
	// ofxDebits and ofxCredits are the types of transaction that say which way the money goes.
	ofxDebits  = []string{"DEBIT", "FEE", "SRVCHG", "CHECK", "CASH", "DIRECTDEBIT", "REPEATPMT"}
	ofxCredits = []string{"CREDIT", "DEP", "DIRECTDEP", "DIV"}
)

func readOFX(f *File, text string) error {
	o := &ofxReader{File: f}
	if err := eachOFXTag(text, o.step); err != nil {
		return err
	}
	if o.open || o.statement != nil || o.record.name != "" {
		return fault(strings.Count(strings.TrimSpace(text), "\n")+1, causeCut, "</OFX> is missing")
	}
	return nil
}

// step handles one tag.
func (o *ofxReader) step(t ofxTag) (err error) {
	kind, isStatement := ofxStatements[t.name]
	isRecord := slices.Contains(ofxRecords, t.name)
	switch {
	// Skip the rest of a refused statement, but keep its account, so that the user can choose
	// another.
	case o.statement != nil && o.statement.refusal != nil && !isStatement:
		if t.name == "ACCTID" && !t.end && o.statement.account == "" {
			o.statement.account = t.text
		}
	case o.record.name == t.name && t.end:
		err = o.endRecord()
		o.record = ofxTag{}
	case o.record.name != "" && (isRecord || isStatement || t.name == "OFX"):
		return fault(t.line, "<%s> of line %d is not closed", o.record.name, o.record.line)
	case o.record.name != "":
		return o.collect(t)
	case isRecord && t.end:
		return fault(t.line, "</%s> closes nothing", t.name)
	case isRecord:
		o.record, o.group, o.values = t, "", map[string]string{}
	// An end tag needs an open statement, and a start tag needs none to be open.
	case isStatement && t.end == (o.statement == nil):
		return fault(t.line, "the tags <%s> and </%[1]s> do not match", t.name)
	case isStatement && t.end:
		if t.name == "INVSTMTRS" && len(o.statement.rows) == 0 {
			o.refuseSecurities(o.statement.line)
		}
		o.endStatement()
	// These elements are trades of securities.
	case o.statement != nil && slices.Contains([]string{"INVTRAN", "INVBUY", "INVSELL"}, t.name):
		o.refuseSecurities(t.line)
	case isStatement:
		o.currency, o.listEnd = "", ""
		if o.statement, err = o.begin(t.line); kind != "" {
			o.statement.refusal = fault(t.line, "<%s> is %s statement: only those of bank "+
				"accounts and cards are read", t.name, kind)
		}
		o.statement.card = t.name == "CCSTMTRS"
	case t.name == "OFX":
		o.open = !t.end
	// The remaining cases are values outside of a record: the currency, the days of the list, and a
	// misplaced amount.
	case t.end:
	case t.name == "CURDEF":
		o.currency = t.text
	case t.name == "DTSTART" && o.statement != nil:
		if from, ok := day(ofxDate, t.text); ok {
			o.statement.from = min(cmp.Or(o.statement.from, from), from)
		}
	case t.name == "DTEND":
		if _, ok := day(ofxDate, t.text); ok {
			o.listEnd = max(o.listEnd, t.text)
		}
	case t.name == "TRNAMT" && o.statement != nil:
		return fault(t.line, "<TRNAMT> is outside of <STMTTRN>")
	}
	return err
}

// refuseSecurities refuses a broker's statement whose bank transactions do not explain its cash.
func (o *ofxReader) refuseSecurities(line int) {
	o.statement.refusal = cmp.Or(o.statement.refusal, fault(line, "<INVSTMTRS> is an investment "+
		"statement, which is read only if it has bank transactions and no others: download the "+
		"cash movements as CSV"))
}

// collect adds the value of a tag to the open record.
func (o *ofxReader) collect(t ofxTag) error {
	switch name := o.group + t.name; {
	case slices.Contains(ofxGroups, t.name) && t.text == "" && !t.end:
		o.group = t.name + "."
	case t.end && o.group == t.name+".":
		o.group = ""
	case t.end || t.text == "":
	case o.group == "IMAGEDATA.": // a check has one for each side
		o.ignore("IMAGEDATA")
	case len(o.values) == valuesMax:
		return fault(t.line, "<%s> has more than %d values", o.record.name, valuesMax)
	case o.values[name] != "":
		return fault(t.line, "<%s> of line %d has <%.40s> twice", o.record.name, o.record.line,
			t.name)
	default:
		o.values[name] = t.text
	}
	return nil
}

// take returns a value of the record and removes it, so that it is not reported as ignored.
func (o *ofxReader) take(name string) string {
	value := o.values[name]
	delete(o.values, name)
	return value
}

// endRecord reads the values of the record that has just ended.
func (o *ofxReader) endRecord() error {
	line, s := o.record.line, o.statement
	switch name := o.record.name; {
	case name == "STATUS":
		if strings.EqualFold(o.values["SEVERITY"], "ERROR") {
			return fault(line, "the bank reports the error %.20q instead of a statement: %.200q",
				o.values["CODE"], o.values["MESSAGE"])
		}
	case strings.HasPrefix(name, "STMTTRN") && s == nil:
		return fault(line, "<%s> is outside of a statement", name)
	case strings.HasPrefix(name, "STMTTRN"):
		return o.endTransaction()
	case s == nil:
	// LEDGERBAL is the booked balance, with its amount (BALAMT) and its time (DTASOF).
	case name == "LEDGERBAL":
		date, dated := day(ofxDate, o.values["DTASOF"])
		if !dated || o.values["BALAMT"] == "" || o.options.IgnoreBalances {
			o.ignore(name)
			return nil
		}
		o.balanceAt = o.values["DTASOF"]
		amount, err := o.amount("BALAMT")
		if o.options.Owed {
			amount = amount.Neg()
		}
		s.closing = &Balance{Line: line, Date: date, Amount: amount, Currency: o.currency}
		return err
	default:
		// The remaining records all name the account.
		s.account = o.values["ACCTID"]
		s.card = s.card || o.values["ACCTTYPE"] == "CREDITLINE"
	}
	return nil
}

var balanceName = lazy.Regexp(`(?i)\b(?:saldo|balance|solde)\b`)

// endTransaction adds the row for a record STMTTRN, or STMTTRNP, which is a pending transaction.
func (o *ofxReader) endTransaction() (err error) {
	// Some banks list a balance as a transaction without an amount.
	if strings.Trim(o.values["TRNAMT"], " .,") == "" &&
		balanceName().MatchString(o.values["NAME"]+" "+o.values["MEMO"]) {
		o.note("line %d is not posted: it is a balance without an amount", o.record.line)
		return nil
	}
	r := Row{Line: o.record.line, Currency: o.currency, Type: o.take("TRNTYPE")}
	dateName := "DTPOSTED"
	if r.Pending = o.record.name == "STMTTRNP"; r.Pending {
		dateName = "DTTRAN"
	}
	r.Pending = r.Pending || r.Type == "HOLD"
	var dated bool
	written := o.take(dateName)
	if r.Date, dated = day(ofxDate, written); !dated {
		return fault(r.Line, "<%s> is %.40q: want a date such as 20260314", dateName, written)
	}
	if r.Amount, err = o.amount("TRNAMT"); err != nil {
		return err
	}
	if id := o.take("CORRECTFITID"); identifier(id) != "" {
		return fault(r.Line, "<CORRECTFITID> replaces or deletes the transaction %.60q: reverse "+
			"that entry, and remove the correction from the file", id)
	}
	// The group ORIGCURRENCY says that the amount was converted to the account's currency, and
	// CURRENCY that it was not.
	own, rate := o.take("CURRENCY.CURSYM"), o.take("CURRENCY.CURRATE")
	if r.Currency = cmp.Or(r.Currency, own); own != "" && own != r.Currency {
		if !o.options.IgnoreCurrency {
			return fault(r.Line, "<CURRENCY> says that the amount is in %.10q, and the account is "+
				"in %.10q: if the bank has converted it, give --columns currency=- and --currency",
				own, r.Currency)
		}
		r.tag("original", own+" at "+rate)
	} else {
		r.tag("original",
			join(" at ", o.take("ORIGCURRENCY.CURSYM"), o.take("ORIGCURRENCY.CURRATE")))
	}
	// FITID is the bank's id of the transaction.
	r.ID, r.Code = identifier(o.take("FITID")), identifier(o.take("CHECKNUM"))
	r.Payee = join(" ", o.take("NAME"), o.take("PAYEE"), o.take("EXTDNAME"))
	r.Memo = squeeze(o.take("MEMO"))
	r.Note = cmp.Or(o.take("BANKACCTTO.ACCTID"), o.take("CCACCTTO.ACCTID"))
	if number := identifier(o.take("REFNUM")); number != r.ID {
		r.tag("refnum", number)
	}
	for name := range o.values {
		o.ignore(name)
	}
	return o.add(o.statement, r)
}

// ofxNumber matches an amount. OFX has either decimal mark and no groups of digits; some banks
// write groups all the same.
var ofxNumber = lazy.Regexp(`^([+-]?) *(?:(\d*\.?\d*)|(\d*,\d*)|` +
	`(\d{1,3}(?:,\d{3})+\.\d+)|(\d{1,3}(?:\.\d{3})+,\d+))$`)

// thousands matches an amount such as 1,234, whose comma can be a decimal mark or separate
// thousands.
var thousands = lazy.Regexp(`^[1-9]\d{0,2},\d{3}$`)

// amount takes a value of the record as an amount. The groups 2 to 5 of ofxNumber are the forms
// 1234.5, 1234,5, 1,234.5 and 1.234,5, of which at most one is not empty.
func (o *ofxReader) amount(name string) (juno.Amount, error) {
	text := o.take(name)
	m := ofxNumber().FindStringSubmatch(text)
	if m == nil {
		m = make([]string, 6)
	}
	digits := m[2] + strings.ReplaceAll(m[4], ",", "") +
		strings.Replace(m[3]+strings.ReplaceAll(m[5], ".", ""), ",", ".", 1)
	if thousands().MatchString(m[3]) {
		switch whole := strings.Replace(m[3], ",", "", 1); o.options.Decimal {
		case "":
			return juno.Amount{}, fault(o.record.line, "<%s> is ambiguous: it is %s with "+
				"--decimal . and %s with --decimal ,", name, whole, digits)
		case ".":
			digits = whole
		}
	}
	a, ok := decimal(digits, ".")
	if !ok {
		return a, fault(o.record.line, "<%s> is %.40q: want a number", name, text)
	}
	if m[1] == "-" {
		a = a.Neg()
	}
	return a, nil
}

// endStatement ends the current statement, notes whether its balance is late, and decides the signs
// of its rows. Normally the written signs count, and not the types. But some banks write no minus
// at all: a statement that has debits but no minus is refused unless the option Unmarked says how
// to read it.
func (o *ofxReader) endStatement() {
	s := o.statement
	o.statement = nil
	if through, ok := day(ofxDate, o.listEnd); ok {
		s.through = through
	}
	s.late = s.closing != nil && o.isBalanceLate(s)
	isDebit := func(r Row) bool { return slices.Contains(ofxDebits, strings.ToUpper(r.Type)) }
	isCredit := func(r Row) bool { return strings.EqualFold(r.Type, "CREDIT") }
	// first is the first debit without a minus. Without one, the signs are right.
	first := slices.IndexFunc(s.rows, func(r Row) bool { return isDebit(r) && r.Amount.Sign() > 0 })
	// The user expects debits without a minus, so any type counts that is neither a credit nor
	// interest (INT), which can go either way.
	if o.options.Unmarked == "out" {
		first = slices.IndexFunc(s.rows, func(r Row) bool {
			kind := strings.ToUpper(r.Type)
			return r.Amount.Sign() > 0 && kind != "INT" && !slices.Contains(ofxCredits, kind)
		})
	}
	// A minus on a row of the type CREDIT does not show that the bank writes signs: they may all be
	// reversed.
	signed := func(r Row) bool { return r.Amount.Sign() < 0 && !isCredit(r) }
	if first < 0 || o.options.Unmarked == "in" || slices.ContainsFunc(s.rows, signed) {
		return
	}
	if o.options.Unmarked == "" {
		s.refusal = &Error{
			Line:    s.rows[first].Line,
			Answers: []string{"unmarked out", "negate true", "unmarked in"},
			Cause: fmt.Sprintf("the type is %s, but no debit has a minus: give --unmarked out if "+
				"debits go out and credits come in, --negate if every sign is reversed, or "+
				"--unmarked in if the signs are right", s.rows[first].Type),
		}
		return
	}
	// Unmarked is "out", so each row gets its sign from its type. The option Outgoing overrides the
	// usual meaning of a type.
	for i, r := range s.rows {
		switch out, given := o.options.Outgoing[strings.ToLower(r.Type)]; {
		case out, !given && isDebit(r):
			s.rows[i].Amount = r.Amount.Neg()
		case given, slices.Contains(ofxCredits, strings.ToUpper(r.Type)):
			s.rows[i].Amount = r.Amount.Abs()
		case r.Amount.Sign() != 0:
			s.refusal = cmp.Or(s.refusal, fault(r.Line, "the amounts have no signs, and the type "+
				"%.20q does not say which way the money goes: add %.20[1]s=out or %.20[1]s=in to "+
				"--directions", r.Type))
		}
	}
}
