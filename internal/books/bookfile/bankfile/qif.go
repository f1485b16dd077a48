package bankfile

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"juno/internal/text/lazy"
)

// qifReader reads a QIF file, one record at a time. A header is a line that begins with "!". A
// record is a series of lines that ends with "^", and the first character of each line names its
// field. A list is the transactions below one !Type header, and becomes a statement.
type qifReader struct {
	*File
	section string // the current header, such as "bank", in lower case
	account string // the account that an !Account record names for the next list
	kind    string // the !Type of that account's last list
	// implied holds a name for each list that no !Account record names. It is the list's type, such
	// as "Bank", unless an opening balance names the account.
	implied   map[*statement]string
	statement *statement // nil in a list that has no transactions
}

// qifAccounts are the types of account that are read. qifLists are the sections that hold no
// transactions, and are ignored.
var (
	qifAccounts = []string{"bank", "cash", "ccard", "oth a", "oth l"}
	qifLists    = []string{"cat", "class", "tag", "memorized", "security", "prices", "invitem"}
)

func readQIF(f *File, text string) error {
	q := &qifReader{File: f, implied: map[*statement]string{}}
	f.Loose = true
	var record []field
	n := 0
	for line := range strings.Lines(text) {
		var err error
		n++
		switch line = strings.TrimSpace(line); {
		case line == "" || q.section == "" && line[0] == '#':
		case line[0] == '!' && len(record) > 0:
			return fault(n, "the record of line %d does not end with ^", record[0].line)
		case line[0] == '!':
			err = q.readHeader(n, line)
		case line[0] == '^':
			err, record = q.readRecord(record), record[:0]
		case len(record) == fieldLinesMax:
			return fault(record[0].line, "a record has at most %d lines", fieldLinesMax)
		default:
			record = append(record, field{n, line[:1], []string{strings.TrimSpace(line[1:])}})
		}
		if err != nil {
			return err
		}
	}
	if len(record) > 0 {
		return fault(record[0].line, causeCut, "this record does not end with ^")
	}
	// A file with one account needs no name for it. Otherwise the implied names keep several
	// accounts from being read as one.
	names := slices.Compact(slices.Sorted(maps.Values(q.implied)))
	if len(names) > 1 || len(q.implied) < len(f.statements) {
		for s, name := range q.implied {
			s.account = name
		}
	}
	return nil
}

// nameList gives the current list, whose !Type is kind, its account. Unless an !Account record lies
// between them, a list of another kind than the one before belongs to another account, and a list
// of the same kind to the same account.
func (q *qifReader) nameList(kind string) {
	s, same := q.statement, strings.EqualFold(kind, q.kind)
	if !same && q.kind != "" {
		q.account = ""
	}
	s.account, q.kind = q.account, kind
	switch {
	case q.account != "":
	case same:
		q.implied[s] = q.implied[q.statements[len(q.statements)-2]]
	default:
		q.implied[s] = kind
	}
}

// readHeader reads a line that begins with "!". A header !Type with transactions begins a
// statement.
func (q *qifReader) readHeader(line int, text string) (err error) {
	lower := strings.ToLower(text)
	if strings.HasPrefix(lower, "!option:") || strings.HasPrefix(lower, "!clear:") {
		return nil
	}
	kind, typed := strings.CutPrefix(lower, "!type:")
	switch q.section, q.statement = strings.TrimSpace(kind), nil; {
	case kind == "!account":
		return nil
	case !typed || q.section == "":
		return fault(line, "%.40q is no header of QIF", text)
	case slices.Contains(qifLists, q.section):
		q.ignore(text)
		return nil
	}
	q.statement, err = q.begin(line)
	q.nameList(strings.TrimSpace(text[len("!type:"):]))
	if !slices.Contains(qifAccounts, q.section) {
		what := "an unknown kind of account"
		if q.section == "invst" {
			what = "an investment account"
		}
		q.statement.refusal = fault(line, "%.40q is %s: only Bank, Cash, CCard, Oth A and Oth L "+
			"are read", text, what)
	}
	return err
}

func (q *qifReader) readRecord(record []field) error {
	switch {
	case len(record) == 0:
	case q.section == "":
		return fault(record[0].line, "the record precedes a header such as !Type:Bank")
	case q.section == "!account":
		q.account, q.kind = "", ""
		for _, f := range record {
			if f.tag == "N" {
				q.account = f.lines[0]
			}
		}
	case q.statement != nil && q.statement.refusal == nil:
		return q.readTransaction(record)
	}
	return nil
}

// readTransaction reads a record. Its fields are D (date), T and U (amount), P (payee), M (memo), N
// (number), L (category), A (address) and C (cleared). The parts of a split have S (category), E
// (memo) and $ (amount).
func (q *qifReader) readTransaction(record []field) error {
	r, values := Row{Line: record[0].line}, map[string]string{}
	var address []string
	for _, f := range record {
		value, last := f.lines[0], len(r.Parts)-1
		switch f.tag {
		case "D", "T", "U", "P", "M", "N", "L":
			if _, twice := values[f.tag]; twice {
				return fault(f.line, "the record of line %d has %s twice: is a ^ missing?", r.Line,
					f.tag)
			}
			values[f.tag] = value
		case "A":
			address = append(address, value)
		case "S", "E", "$":
			// A part usually begins with S, but need not have a category. So a repeated $ or E
			// begins one too.
			if last < 0 || f.tag == "S" || f.tag == "$" && r.Parts[last].Written != "" ||
				f.tag == "E" && r.Parts[last].Memo != "" {
				r.Parts, last = append(r.Parts, Row{Line: f.line}), last+1
			}
			r.Parts[last].setPart(f.tag, value)
		case "C":
			r.tag("cleared", value)
		default:
			q.ignore(f.tag)
		}
	}
	r.Date, r.Written = qifDate(values["D"]), cmp.Or(values["T"], values["U"])
	if !strings.ContainsAny(r.Date, "0123456789") || !strings.ContainsAny(r.Written, "0123456789") {
		return fault(r.Line, "the record needs a date D and an amount T, and has %.40q and %.40q",
			values["D"], r.Written)
	}
	r.Payee, r.Memo, r.Code = values["P"], values["M"], values["N"]
	if len(r.Parts) == 0 {
		r.setPart("S", values["L"])
	}
	// Quicken begins the export of an account with a transfer from that account itself.
	if q.account == "" && len(q.statement.rows) == 0 && strings.HasPrefix(r.Type, "[") &&
		strings.EqualFold(r.Payee, "Opening Balance") {
		q.implied[q.statement] = strings.Trim(r.Type, "[]")
	}
	r.tag("address", join(", ", address...))
	for range r.Parts {
		if err := q.count(r.Line); err != nil {
			return err
		}
	}
	return q.add(q.statement, r)
}

// setPart sets the amount ($), the memo (E) or the category (S) of a row or of one of its parts.
func (r *Row) setPart(tag, value string) {
	switch {
	case tag == "$":
		r.Written = value
	case tag == "E":
		r.Memo = value
	case strings.HasPrefix(value, "["):
		// A name in brackets is a transfer to another account. That account's file has the transfer
		// too, so it is not a category to post to.
		r.Type = value
	default:
		// A class, as in Food/Holiday, is a label beside the category.
		r.Type = value
		r.Category, _, _ = strings.Cut(value, "/")
	}
}

// quickenDate matches the dates of Quicken, which pads with blanks, and puts an apostrophe before
// the years from 2000.
var quickenDate = lazy.Regexp(`^(\d\d?) *([/.-]) *(\d\d?) *([/.'-]) *(\d{1,4})$`)

// qifDate normalizes a date in Quicken's form: "3/ 4' 6" becomes "3/4/2006". It leaves the order of
// day and month for the caller to decide.
func qifDate(text string) string {
	m := quickenDate().FindStringSubmatch(text)
	if m == nil {
		return text
	}
	year := m[5]
	if m[4] == "'" && len(year) == 1 {
		year = "0" + year
	}
	// As in package time, the two-digit years before 69 are in this century.
	if m[4] == "'" && len(year) == 2 && year < "69" {
		year = "20" + year
	}
	return m[1] + m[2] + m[3] + m[2] + year
}
