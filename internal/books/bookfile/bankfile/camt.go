package bankfile

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"juno"
)

// camtReader reads the XML of ISO 20022 (camt.052 to camt.054), one element at a time.
type camtReader struct {
	*File
	statement *statement // the current statement, or nil
	// entries counts the entries (Ntry) of the statement so far, and booked the booked ones.
	entries, booked int
}

// readCamt reads a camt file. Each entry is read at its end tag and then dropped. The account, the
// number and the balances of a statement are read at the statement's end tag.
func readCamt(f *File, text string) error {
	c := &camtReader{File: f}
	f.Batches = true
	return eachElement(text, func(e, parent *element) (drop bool, err error) {
		switch {
		case e.name == "LastPgInd" && e.text() == "false":
			c.note("line %d says that the statement continues on another page", e.line)
		case e.name == "Ntry" && !parent.isStatement():
			return false, fault(e.line, "<Ntry> is outside of a statement")
		case e.name == "Ntry":
			return true, cmp.Or(c.open(parent), c.readEntry(e, parent))
		case e.isStatement():
			return true, cmp.Or(c.open(e), c.endStatement(e))
		}
		return false, nil
	})
}

// isStatement reports whether e is a statement (camt.053), a report (camt.052) or a notification
// (camt.054).
func (e *element) isStatement() bool {
	return e.name == "Stmt" || e.name == "Rpt" || e.name == "Ntfctn"
}

// open begins a statement for the element e, unless an earlier entry has begun it.
func (c *camtReader) open(e *element) (err error) {
	if c.statement == nil {
		c.statement, err = c.begin(e.line)
	}
	return err
}

// endStatement reads the account, the number and the balances of the statement e.
func (c *camtReader) endStatement(e *element) error {
	s, entries, booked := c.statement, c.entries, c.booked
	c.statement, c.entries, c.booked = nil, 0, 0
	s.account = e.get("Acct/Id/IBAN", "Acct/Id/Othr/Id")
	s.number, s.interim = e.get("ElctrncSeqNb", "LglSeqNb"), e.name != "Stmt"
	if text := e.get("AddtlStmtInf", "AddtlRptInf", "AddtlNtfctnInf"); text != "" {
		c.note("the statement on line %d says %.400q", e.line, squeeze(text))
	}
	if c.options.IgnoreBalances {
		return nil
	}
	// The summary may count all entries or only the booked ones. It is not compared if the
	// statement has pages (Pgntn) or subtypes of balances, since it may then count entries that are
	// in another message.
	stated := e.first("TxsSummry/TtlNtries/NbOfNtries")
	if n, err := strconv.Atoi(stated.text()); err == nil && n != entries && n != booked &&
		e.first("StmtPgntn", "RptPgntn", "NtfctnPgntn") == nil &&
		len(e.all("Bal/Tp/SubTp")) == 0 {
		s.refusal = fault(stated.line, "the summary counts %d entries, and the statement has %d%s",
			n, entries, hintBalances)
	}
	return s.readBalances(e)
}

// readBalances reads the booked balances of the statement e, and ignores the available ones. The
// codes are OPBD (opening), PRCD (previous closing), CLBD (closing) and ITBD (interim). A page of a
// statement, and a report during the day, have interim balances in place of the others.
func (s *statement) readBalances(e *element) error {
	// booked lists the closing and interim balances in the order of the file, and closed is the
	// closing balance, if there is one.
	var booked []*Balance
	var closed *Balance
	for _, bal := range e.all("Bal") {
		code := bal.get("Tp/CdOrPrtry/Cd", "Tp/Cd")
		if code != "OPBD" && code != "PRCD" && code != "CLBD" && code != "ITBD" {
			continue
		}
		amount, currency, err := signed(bal, bal.first("Amt"), "")
		date, dated := day(time.DateOnly, bal.get("Dt/Dt", "Dt/DtTm"))
		if err == nil && !dated {
			err = fault(bal.line, "the balance has no date such as 2026-03-14")
		}
		if err != nil {
			return err
		}
		b := &Balance{Line: bal.line, Date: date, Amount: amount, Currency: currency}
		switch code {
		case "OPBD":
			s.opening = b
		case "PRCD":
			s.opening = cmp.Or(s.opening, b)
		case "CLBD":
			closed, booked = b, append(booked, b)
		default:
			booked = append(booked, b)
		}
	}
	// Without an opening balance, the first of several other balances takes its place.
	if s.opening == nil && len(booked) > 1 {
		s.opening, closed = booked[0], nil
	}
	if len(booked) > 0 {
		s.closing = cmp.Or(closed, booked[len(booked)-1])
	}
	if s.opening != nil {
		s.opening.Opening = true
	}
	return nil
}

// signed reads the element amount and its currency. The sign comes from the indicator of credit or
// debit (CdtDbtInd) of owner, or else from inherited. For a reversal, the indicator is already the
// direction in which the money moves back.
func signed(owner, amount *element, inherited string) (juno.Amount, string, error) {
	a, ok := decimal(strings.TrimPrefix(amount.text(), "+"), ".")
	if !ok {
		return a, "", fault(cmp.Or(amount, owner).line, "the amount of <%s> is %.40q: want a "+
			"number without a sign, such as 12.50", owner.name, amount.text())
	}
	switch side := cmp.Or(owner.get("CdtDbtInd"), inherited); side {
	case "DBIT":
		a = a.Neg()
	case "CRDT":
	default:
		return a, "", fault(owner.line, "<CdtDbtInd> of <%s> is %.20q: want CRDT or DBIT",
			owner.name, side)
	}
	return a, amount.currency, nil
}

// readEntry adds the rows of the entry e (Ntry) to the statement, whose element is parent.
func (c *camtReader) readEntry(e, parent *element) (err error) {
	// AcctSvcrRef is the bank's id of the entry.
	r := Row{Line: e.line, ID: identifier(e.get("AcctSvcrRef"))}
	if len(e.all("Amt")) > 1 {
		return fault(e.line, "<Ntry> has <Amt> twice")
	}
	if r.Amount, r.Currency, err = signed(e, e.first("Amt"), ""); err != nil {
		return err
	}
	// An entry is booked, pending (PDNG), only for information (INFO) or due in the future (FUTR).
	switch status := e.get("Sts/Cd", "Sts/Prtry", "Sts"); status {
	case "BOOK":
		c.booked++
	case "PDNG", "INFO", "FUTR":
		r.Pending = true
	default:
		return fault(e.line, "<Sts> of <Ntry> is %.20q: want BOOK, PDNG, FUTR or INFO", status)
	}
	c.entries++
	// The date of a row is its booking date, or else its value date. A pending entry may have
	// neither, and then gets the day on which the statement was created.
	value := e.get("ValDt/Dt", "ValDt/DtTm")
	written := cmp.Or(e.get("BookgDt/Dt", "BookgDt/DtTm"), value)
	if r.Pending && written == "" {
		written = parent.get("CreDtTm")
	}
	var dated bool
	if r.Date, dated = day(time.DateOnly, written); !dated {
		return fault(e.line, "<BookgDt> is %.40q: want a date such as 2026-03-14", written)
	}
	if !strings.HasPrefix(value, r.Date) {
		r.tag(ValueDateTag, value[:min(len(value), len(time.DateOnly))])
	}
	for _, row := range c.rowsOf(e, r) {
		if err := c.add(c.statement, row); err != nil {
			return err
		}
	}
	names, _ := e.unread()
	for _, name := range names {
		c.ignore(name)
	}
	return nil
}

// rowsOf returns the rows for the entry e, whose total is whole: one for each payment of a batch if
// the payments add up to the total, and otherwise a single row.
func (c *camtReader) rowsOf(e *element, whole Row) []Row {
	// Each element TxDtls has the details of one payment.
	details := e.all("NtryDtls/TxDtls")
	if len(details) == 1 {
		whole.ID = cmp.Or(whole.ID, identifier(details[0].get("Refs/AcctSvcrRef")))
	}
	var rows []Row
	var sum juno.Amount
	for i, d := range details {
		r, side := whole, e.get("CdtDbtInd")
		amount := d.first("Amt", "AmtDtls/TxAmt/Amt")
		var err error
		if r.Amount, r.Currency, err = signed(d, amount, side); err != nil ||
			r.Currency != whole.Currency {
			break
		}
		// The first payment has the id of the entry. So a download that lists only the total is
		// recognized, and not posted as more money.
		if i > 0 && r.ID != "" {
			r.ID += "/" + strconv.Itoa(i+1)
		}
		rows, sum = append(rows, r), plus(sum, r.Amount)
	}
	if len(details) > 1 && len(rows) == len(details) && sum.Equal(whole.Amount) {
		for i := range rows {
			rows[i].Tags = append([][2]string(nil), whole.Tags...)
			rows[i].Batch = Batch{i, len(rows), whole.Amount, whole.ID}
			describe(&rows[i], e, details[i:i+1])
			readCharges(&rows[i], details[i])
		}
		shareCharges(rows, e)
		return rows
	}
	if len(details) > 1 {
		c.note("line %d is one entry: the amounts of its %d payments do not add up to it", e.line,
			len(details))
	}
	// The texts of a large batch would not fit an entry.
	const describedMax = 20
	describe(&whole, e, details[:min(len(details), describedMax)])
	// The charges of a single payment can be in the entry or in its details.
	if len(details) == 1 && e.first("Chrgs") == nil {
		e = details[0]
	}
	readCharges(&whole, e)
	if whole.Fee.Sign() == 0 { // the entry may have only the total of its payments' charges
		for _, d := range details {
			whole.Fee = plus(whole.Fee, includedCharges(d, whole.Currency))
		}
	}
	return []Row{whole}
}
