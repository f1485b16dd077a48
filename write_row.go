package juno

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"juno/internal/command/syntax"
	"juno/internal/command/written"
)

// This file checks the cells of one row of an INSERT, and turns the row into a command.

// CellError says that a value is invalid for its column.
type CellError struct {
	Column string
	Err    error
}

// Error returns the column and what is wrong.
func (e *CellError) Error() string {
	text := e.Err.Error()
	if strings.HasPrefix(text, e.Column+" ") {
		return text
	}
	return e.Column + ": " + text
}

// Unwrap returns the error without the column.
func (e *CellError) Unwrap() error { return e.Err }

// writtenRow is one row of an INSERT.
type writtenRow struct {
	written.Row[Amount]
	into    string
	columns []WrittenColumn // the columns of the table into
	journal bool            // whether the row must become a journal command, a Post or an Open
	// clauses holds the value of each of journalColumns as command text, or "" for NULL.
	clauses [len(journalColumns)]string
}

// clauseOf returns where the clause of one of journalColumns is kept.
func (r *writtenRow) clauseOf(column string) *string {
	return &r.clauses[slices.Index(journalColumns[:], column)]
}

// returned converts a given value for RETURNING to the kind of its column. For example, an amount
// may have been given as an integer or a text.
func (r *writtenRow) returned(column string, given Value) Value {
	switch {
	case column == "amount":
		return AmountValue(r.Amount)
	case given.Kind == Null:
	case column == "date":
		return TextValue(*r.clauseOf(column))
	case slices.Contains(limitColumns, column):
		if a, err := given.amount(); err == nil {
			return AmountValue(a)
		}
		return Value{} // the limit is 'none'
	}
	return given
}

// set stores the value of one column in the row. Its error is a *CellError.
func (r *writtenRow) set(column string, v *Value) (err error) {
	text := r.text(column)
	switch {
	case len(v.Text) > written.CellBytesMax:
		err = fmt.Errorf("a value of %d bytes does not fit into a command of at most %d",
			len(v.Text), CommandTextBytesMax)
	case !slices.ContainsFunc(r.columns, func(c WrittenColumn) bool { return c.Name == column }):
		// Rails sets updated_at unasked. The ledger overrides it, as a trigger would.
		if v.Kind != Null && column != "updated_at" {
			err = errors.New("the ledger fills this column")
		}
	case column == "amount":
		r.Amount, err = v.amount()
	case v.Kind == Null && (column == "tags" || column == "payment_id" || column == "currencies"):
		// The command is the same as without the column.
	case slices.Contains(journalColumns[:], column):
		err = r.clause(column, v)
	case text == nil:
		err = errors.New("the ledger fills this column")
	case v.Kind == Text:
		*text = v.Text
	case v.Kind != Null:
		err = fmt.Errorf("want a text, not %s: CAST(x AS TEXT)", v.Kind)
	// Only a memo, and the currency of an account, may be NULL here.
	case column != "memo" && (column != "currency" || r.into != "accounts"):
		err = written.ErrNull
	}
	if err != nil {
		return &CellError{column, err}
	}
	return nil
}

// command returns the text of the row's command.
func (r *writtenRow) command() (string, error) {
	switch {
	case r.into == "accounts" && r.journal:
		return r.open()
	case r.into == "accounts":
		return AccountText(r.Account)
	case r.into == "postings":
		return r.posting()
	case r.journal:
		return r.post()
	}
	text, err := TransferText(r.Source, r.Target, r.Amount, r.Currency, r.Memo)
	if cell, ok := errors.AsType[*CellError](err); ok && cell.Column == "memo" {
		return r.post() // a Post quotes its memo, so it accepts memos that a transfer cannot
	}
	return text, err
}

// text returns the field that holds a text column. It returns nil for journalColumns, which clause
// stores, and for any other column.
func (r *writtenRow) text(column string) *string {
	switch column {
	case "source":
		return &r.Source
	case "target":
		return &r.Target
	case "currency":
		return &r.Currency
	case "memo":
		return &r.Memo
	case "name", "account":
		return &r.Account
	case "side":
		return &r.Side
	}
	return nil
}

// amount converts a value to an exact amount. It refuses a floating-point number, whose last digits
// are rounding errors.
func (v *Value) amount() (Amount, error) {
	switch v.Kind {
	case Integer:
		return NewAmount(v.Integer), nil
	case Text, Exact:
		switch plain, err := syntax.PlainNumber(v.Text); {
		case err == nil:
			return ParseAmount(plain)
		case errors.Is(err, syntax.ErrExponent):
			return Amount{}, fmt.Errorf("amount %.40q: %w", v.Text, err)
		}
		return ParseAmount(v.Text)
	case Null:
		return Amount{}, written.ErrNull
	}
	return Amount{}, fmt.Errorf("want an exact amount, not %s", v.Kind)
}

// The columns in journalColumns exist only in journal commands, so a row that names one becomes a
// Post or an Open, written in the canonical form of internal/command/journal. A NULL is left out of
// that command. A NULL in payment_id, tags or currencies counts as if the column had not been
// named.

var journalColumns = [...]string{
	"payment_id", "reference", "date", "kind", "owner", "floor", "ceiling", "tags", "currencies",
	"min", "max",
}

// limitColumns hold an amount or 'none'.
var limitColumns = []string{"floor", "ceiling", "min", "max"}

var accountKinds = []string{"asset", "liability", "equity", "income", "expense"}

// clause stores the value of one of journalColumns as command text.
func (r *writtenRow) clause(column string, v *Value) error {
	r.journal = true
	if v.Kind == Null {
		return nil
	}
	text, err := clauseText(column, v)
	*r.clauseOf(column) = text
	switch column {
	case "payment_id":
		r.ID = v.Text
	case "reference":
		r.Reference = v.Text
	case "date":
		r.Date = text
	}
	return err
}

// clauseText checks a value of one of journalColumns that is not NULL, and returns it as a command
// writes it.
func clauseText(column string, v *Value) (string, error) {
	switch {
	case column == "date":
		return v.day()
	case slices.Contains(limitColumns, column):
		if v.Kind == Text && v.Text == "none" {
			return v.Text, nil
		}
		a, err := v.amount()
		return a.String(), err
	case v.Kind != Text:
		return "", fmt.Errorf("want a text, not %s: CAST(x AS TEXT)", v.Kind)
	case column == "tags":
		return tagClauses(v.Text)
	case column == "currencies":
		return currencyList(v.Text)
	case column == "payment_id":
		if err := syntax.CheckID(v.Text); err != nil {
			return "", fmt.Errorf("%.40q cannot be given: %w", v.Text, err)
		}
		return syntax.Quote(v.Text), CheckName(v.Text)
	// The remaining columns are reference and owner, which are names, and kind, which is a keyword.
	case column != "kind":
		return syntax.Quote(v.Text), CheckName(v.Text)
	case !slices.Contains(accountKinds, v.Text):
		return "", fmt.Errorf("%.40q: want one of %s", v.Text, strings.Join(accountKinds, ", "))
	}
	return v.Text, nil
}

// tagClauses returns the tags of a JSON object, each after a blank.
func tagClauses(object string) (string, error) {
	tags, err := syntax.Tags(object)
	var text strings.Builder
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		if err := CheckName(key); err != nil {
			return "", err
		}
		text.WriteString(" tag " + syntax.Quote(key) + " " + syntax.Quote(tags[key]))
	}
	return text.String(), err
}

// currencyList converts a JSON array of currencies, or a comma-separated list, to the sorted list
// that a command takes.
func currencyList(text string) (string, error) {
	var codes []string
	if json.Unmarshal([]byte(text), &codes) != nil {
		codes = strings.Split(text, ",")
	}
	for i := range codes {
		codes[i] = strings.Trim(codes[i], Blanks)
	}
	invalid := func(code string) bool { return !ValidCurrency(code) }
	if len(codes) == 0 || slices.ContainsFunc(codes, invalid) {
		return "", fmt.Errorf("%.40q: want currencies such as 'EUR,USD', or NULL for all", text)
	}
	slices.Sort(codes)
	return strings.Join(slices.Compact(codes), ", "), nil
}

// day returns a date as YYYY-MM-DD.
func (v *Value) day() (string, error) {
	text := v.Text
	if v.Kind == Instant {
		text = Millis(v.Integer).String()
	} else if v.Kind != Text {
		return "", fmt.Errorf("want a date such as '2026-01-31', not %s", v.Kind)
	}
	return syntax.Day(text)
}

// optional returns the clause of a column after its keyword, "" if the column is NULL.
func (r *writtenRow) optional(keyword, column string) string {
	if *r.clauseOf(column) == "" {
		return ""
	}
	return " " + keyword + " " + *r.clauseOf(column)
}

// post returns the Post of a row of transfers.
func (r *writtenRow) post() (string, error) {
	if err := checkTransfer(r.Source, r.Target, r.Amount, r.Currency); err != nil {
		return "", err
	}
	amount := r.Amount.String()
	debit := r.appendPosting(make([]byte, 0, 256), " debit ", r.Source, amount)
	return r.entry(r.appendPosting(debit, ", credit ", r.Target, amount))
}

// appendPosting appends one posting, such as debit "cash" 12.5 USD. side has its own blanks and
// separator.
func (r *writtenRow) appendPosting(b []byte, side, account, amount string) []byte {
	b = append(syntax.AppendQuoted(append(b, side...), account), ' ')
	return append(append(append(b, amount...), ' '), r.Currency...)
}

// posting returns the Post of a row of postings.
func (r *writtenRow) posting() (string, error) {
	side := map[string]string{"D": " debit ", "C": " credit "}[r.Side]
	if err := checkAccount(r.Account); err != nil {
		return "", &CellError{"account", err}
	}
	switch {
	case side == "":
		return "", &CellError{"side", fmt.Errorf("%.40q: want D for debit or C for credit", r.Side)}
	case r.Amount.Sign() < 0:
		return "", &CellError{"amount", fmt.Errorf("amount %s is negative: use the other side",
			r.Amount)}
	}
	if err := checkCurrency(r.Currency); err != nil {
		return "", err
	}
	return r.entry(r.appendPosting(make([]byte, 0, 128), side, r.Account, r.Amount.String()))
}

// entry returns the Post that consists of the row's id, reference, date, memo and tags, and then
// the given postings. If the text is too long, the error names the longer of the tags and the memo.
func (r *writtenRow) entry(postings []byte) (string, error) {
	tags := *r.clauseOf("tags")
	r.Post, r.Tagged = true, tags != ""
	memo := ""
	if r.Memo != "" {
		memo = " memo " + syntax.Quote(r.Memo)
	}
	text := "Post" + r.optional("id", "payment_id") + r.optional("ref", "reference") +
		r.optional("date", "date") + memo + tags + string(postings)
	switch {
	case !utf8.ValidString(r.Memo) || strings.IndexByte(r.Memo, 0) >= 0:
		return "", &CellError{"memo", errMemoBytes(r.Memo)}
	case len(text) > CommandTextBytesMax && len(tags) > len(memo):
		return "", &CellError{"tags", fmt.Errorf("%d bytes do not fit in a command", len(tags))}
	case len(text) > CommandTextBytesMax:
		return "", &CellError{"memo", errMemoLength(r.Memo)}
	}
	return text, nil
}

// open returns the Open of a row of accounts.
func (r *writtenRow) open() (string, error) {
	if _, err := AccountText(r.Account); err != nil {
		return "", err
	}
	text := "Open " + syntax.Quote(r.Account) + r.optional("owner", "owner") +
		r.optional("kind", "kind")
	for _, limit := range limitColumns {
		text += r.optional(limit, limit)
		// An amount is followed by its currency. An absent limit and "none" have no currency.
		switch amount := *r.clauseOf(limit); {
		case amount == "" || amount == "none":
		case r.Currency != "":
			if err := checkCurrency(r.Currency); err != nil {
				return "", err
			}
			text += " " + r.Currency
		// Only a floor of 0 can do without a currency: it applies to all currencies.
		case limit != "floor" || amount != "0":
			return "", &CellError{limit, errors.New("an amount needs the column currency")}
		}
	}
	return text + r.optional("currencies", "currencies") + *r.clauseOf("tags"), nil
}
