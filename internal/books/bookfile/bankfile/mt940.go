package bankfile

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"juno"
	"juno/internal/text/lazy"
)

// field is a tag of an MT940 message, such as :61:, with its lines.
type field struct {
	line  int
	tag   string
	lines []string
}

// mt940Reader reads SWIFT messages of the types MT940 and MT942, one field at a time.
type mt940Reader struct {
	*File
	statement *statement // the current statement; nil after its closing balance
	details   []string   // the lines that describe its last row
	currency  string
	// report is used only while the message is an MT942 report.
	report report
}

var (
	fieldStart = lazy.Regexp(
		`^:(20|21|25P?|28C?|60[FM]|61|86|62[FM]|64|65|NS|13D?|34F|90[CD]):`)
	balanceField = lazy.Regexp(`^([CD])(\d{6})([A-Z]{3})? *(\d+(?:[,.]\d*)?)$`)
	// lineField matches a row (:61:): the value date, the booking day, the direction, the amount,
	// the type and the references.
	lineField = lazy.Regexp(`^(\d{6})(\d{4}| {4})?([RE]?[CD])[A-Z]?(\d+(?:[,.]\d*)?) ?` +
		`(?:([A-Z][A-Z0-9 ]{0,3})(.*)|(//.*)?)$`)
)

// swiftDate is the layout of a date, and lineWidth the number of characters in a full line.
const (
	swiftDate = "060102"
	lineWidth = 65
)

// readMT940 splits a text into fields. A field begins at a line with a tag, and normally ends at
// the next such line or at the line "-" that ends a message.
func readMT940(f *File, text string) error {
	m := &mt940Reader{File: f}
	var open field
	n := 0
	for line := range strings.Lines(text) {
		n++
		// Drop the control characters that frame a message (SOH, ETX) or end a DOS file.
		line = strings.Trim(line, "\n\x01\x03\x1a")
		// A message may be in a SWIFT envelope, {1:...}{2:...}{4: fields -}. Skip the header up to
		// "{4:". If nothing follows on that line, treat it as the end of the previous message.
		if _, rest, found := strings.Cut(line, "{4:"); found && line[0] != ':' {
			line = cmp.Or(rest, "-}")
		}
		start := fieldStart().FindStringSubmatch(line)
		// A wrapped line of a description can begin like one of the fields below :30:, which only
		// the head of a statement has. Within a description in a final statement, before its
		// closing balance, such a line is taken for text.
		inText := m.statement != nil && !m.statement.interim && open.tag == "86"
		ends := !inText && (strings.TrimSpace(line) == "-" || strings.HasPrefix(line, "-}"))
		if !ends && (start == nil || inText && start[1] < "30") {
			if strings.TrimSpace(line) != "" && open.tag != "" {
				open.lines = append(open.lines, line)
			}
			if len(open.lines) > fieldLinesMax {
				return tooManyLines(open.line)
			}
			continue
		}
		if err := m.read(open); err != nil {
			return err
		}
		if open = (field{}); !ends {
			open = field{n, start[1], []string{line[len(start[0]):]}}
		}
	}
	if err := m.read(open); err != nil || m.statement == nil {
		return err
	}
	if m.statement.interim {
		m.describeLast()
		return nil
	}
	return m.unclosed(n)
}

func tooManyLines(line int) error {
	return fault(line, "a field has at most %d lines", fieldLinesMax)
}

func (m *mt940Reader) unclosed(line int) error {
	return fault(line, "the statement of line %d is cut off: it has no closing balance :62F:",
		m.statement.line)
}

// read handles one field. The main tags are 20 (start of a message), 25 (account), 28 (number), 60
// (opening balance), 61 (row), 86 (description) and 62 (closing balance). NS is a bank's own
// description. An MT942 report has 34 (lowest amount listed), 13 (time of creation) and 90 (totals)
// in place of balances.
func (m *mt940Reader) read(f field) (err error) {
	s := m.statement
	switch tag := f.tag[:min(len(f.tag), 2)]; {
	case tag == "":
	case tag == "34" && s != nil && s.opening == nil:
		return m.readFloor(f)
	case tag == "90" && s != nil && s.interim:
		return m.readTotal(f)
	case s != nil && (tag == "20" && !s.interim || tag == "60" && s.opening != nil):
		return m.unclosed(f.line)
	case tag == "20":
		m.describeLast()
		m.currency, m.report = "", report{announced: map[bool]juno.Amount{}}
		m.statement, err = m.begin(f.line)
	// A description before the first row, or after the closing balance or the totals, is about the
	// whole statement.
	case tag == "86" && (s == nil || len(s.rows) == 0 || m.report.totalled):
		m.note("the statement says on line %d %.400q", f.line, unwrap(f.lines))
	case tag == "NS" && (s == nil || len(s.rows) == 0):
		m.ignore(":NS:")
	case tag == "86" || tag == "NS":
		if m.details = append(m.details, f.lines...); len(m.details) > fieldLinesMax {
			return tooManyLines(f.line)
		}
	case tag == "13":
		if created, ok := day(swiftDate, strings.TrimSpace(f.lines[0])); ok {
			m.report.created = created
		}
	case tag == "28" && s != nil:
		s.number = strings.TrimSpace(f.lines[0])
	// The other tags, such as the available balances 64 and 65, are ignored.
	case !slices.Contains([]string{"25", "60", "61", "62"}, tag):
	case s == nil:
		return fault(f.line, ":%s: is outside of a statement, which begins with :20:", f.tag)
	case tag == "25":
		s.account = strings.TrimSpace(f.lines[0])
	case tag == "60":
		if s.opening, err = readBalance(f, ""); err == nil {
			m.currency, s.interim = s.opening.Currency, false
		}
	case s.opening == nil && (!s.interim || tag != "61"):
		return fault(f.line, "the statement has no opening balance :60F: before :%s:", f.tag)
	case tag == "61":
		m.describeLast()
		return m.readLine(f)
	// The remaining tag is 62, the closing balance, which ends the statement.
	default:
		m.describeLast()
		s.closing, err = readBalance(f, s.opening.Currency)
		m.statement = nil
	}
	return err
}

// swiftAmount reads an amount. The standard has a decimal comma, and some banks write a point.
func swiftAmount(text string) (juno.Amount, bool) {
	return decimal(strings.Replace(text, ".", ",", 1), ",")
}

// readBalance reads an opening balance (:60F:, :60M:) or a closing one (:62F:, :62M:). currency
// applies if the field names none.
func readBalance(f field, currency string) (*Balance, error) {
	text := strings.TrimSpace(f.lines[0])
	parts := balanceField().FindStringSubmatch(text)
	if parts == nil {
		parts = make([]string, 5)
	}
	date, dated := day(swiftDate, parts[2])
	amount, ok := swiftAmount(parts[4])
	if currency = cmp.Or(parts[3], currency); !dated || !ok || currency == "" {
		return nil, fault(f.line, ":%s: is %.60q: want a balance such as C260314EUR12,50", f.tag,
			text)
	}
	if parts[1] == "D" {
		amount = amount.Neg()
	}
	// The last field, Opening, is true for the tags 60F and 60M.
	return &Balance{f.line, date, amount, currency, f.tag < "61"}, nil
}

// readLine adds the row of a field :61: to the statement.
func (m *mt940Reader) readLine(f field) error {
	parts := lineField().FindStringSubmatch(f.lines[0])
	if parts == nil {
		parts = make([]string, 8)
	}
	amount, ok := swiftAmount(parts[4])
	if !ok {
		return fault(f.line, ":61: is %.60q: want a row such as 2603140314D12,50NTRFNONREF",
			f.lines[0])
	}
	r := Row{Line: f.line, Amount: amount, Currency: m.currency, Pending: parts[3][0] == 'E'}
	// RC reverses a credit, and RD a debit. EC and ED are only expected.
	if parts[3] == "D" || parts[3] == "RC" || parts[3] == "ED" {
		r.Amount = amount.Neg()
	}
	if parts[3][0] == 'R' {
		r.tag("reversal", "true")
	}
	if r.Date, ok = bookingDay(parts[1], strings.TrimSpace(parts[2])); !ok {
		return fault(f.line, ":61: begins with %q: there is no such day", parts[1]+parts[2])
	}
	value, ok := day(swiftDate, parts[1])
	if ok && value != r.Date {
		r.tag(ValueDateTag, value)
	}
	m.noteAnnounced(&r, value)
	// The account owner's reference comes first, and the bank's follows "//".
	own, banks, _ := strings.Cut(parts[6]+parts[7], "//")
	// The date is part of the id, because the bank's reference has only 16 characters, and many
	// banks start it again each day.
	if id := identifier(banks); id != "" {
		r.ID = r.Date + "/" + squeeze(id)
	}
	r.Type, r.Note = strings.TrimSpace(parts[5]), join(" ", f.lines[1:]...)
	// KREF+ and EREF say only that the reference is in the description.
	if own = squeeze(strings.TrimPrefix(own, "NONREF")); own != "KREF+" && own != "EREF" {
		r.Reference = identifier(own)
	}
	return m.add(m.statement, r)
}

// bookingDay returns the date of booked, a month and a day, in the year that is nearest to the
// value date. It uses only the month of value, because a value date can be 30 February. If booked
// is empty, it returns the value date instead.
func bookingDay(value, booked string) (string, bool) {
	if booked == "" {
		return day(swiftDate, value)
	}
	month, err := time.Parse("0601", value[:4])
	if err != nil {
		return "", false
	}
	for _, years := range [...]int{0, 1, -1} {
		t, err := time.Parse("20060102", month.AddDate(years, 0, 0).Format("2006")+booked)
		// A date is nearest if it is within half a year of the middle of that month.
		if err == nil && t.Sub(month.AddDate(0, 0, 14)).Abs() <= 183*24*time.Hour {
			return t.Format(time.DateOnly), true
		}
	}
	return "", false
}

// unwrap joins lines with blanks. It puts no blank after a line of the full width, which may have
// been cut within a word.
func unwrap(lines []string) string { return rejoin(lines, lineWidth) }

// rejoin is unwrap for pieces of any full width.
func rejoin(pieces []string, width int) string {
	var b strings.Builder
	for _, piece := range pieces {
		if b.WriteString(piece); utf8.RuneCountInString(piece) != width {
			b.WriteByte(' ')
		}
	}
	return squeeze(b.String())
}

// structured matches the description of German and other banks: a code, then numbered subfields.
var structured = lazy.Regexp(`^\d{3}([?>~<^])\d\d`)

// describeLast gives the last row the description that followed it.
func (m *mt940Reader) describeLast() {
	lines := m.details
	if m.details = nil; len(lines) == 0 {
		return
	}
	r, text := &m.statement.rows[len(m.statement.rows)-1], strings.Join(lines, "")
	start := structured().FindStringSubmatch(text)
	if start == nil || len(text) > fieldLinesMax*lineWidth {
		r.Memo = unwrap(lines)
		return
	}
	// Subfield 00 is the kind of booking, 20 to 29 and 60 to 69 are the purpose, 32 and 33 the
	// other party's name, and 31 and 38 its account. A separator is text unless two digits follow
	// it.
	var subfields, purpose, name, account, others []string
	for _, piece := range strings.Split(text, start[1])[1:] {
		if len(piece) >= 2 && isDigits(piece[:2]) {
			subfields = append(subfields, piece)
		} else {
			subfields[len(subfields)-1] += start[1] + piece
		}
	}
	for _, subfield := range subfields {
		switch key, value := subfield[:2], subfield[2:]; {
		case key == "00":
			r.Type = join(" ", r.Type, value)
		case key[0] == '2' || key[0] == '6':
			purpose = append(purpose, value)
		case key == "32" || key == "33":
			name = append(name, value)
		case key == "31" || key == "38":
			account = append(account, value)
		default:
			others = append(others, start[1]+subfield)
		}
	}
	const subfieldWidth = 27
	r.Payee, r.Memo = rejoin(name, subfieldWidth), rejoin(purpose, subfieldWidth)
	r.Note = join(" ", append(account, r.Note)...)
	r.tag("details", text[:3]+strings.Join(others, ""))
}
