package explorer

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"
	"time"

	"juno"
	"juno/internal/sql/times"
)

// consoleRowsMax is how many rows the console shows; a program can have all of them.
const consoleRowsMax = 500

// console is the page on which the reader writes SQL. Its address contains the statement, so it is
// also a link to the result.
type console struct {
	SQL      string
	Answer   *Table
	More     bool // there are more rows than are shown
	Error    *sqlError
	Export   *exportLinks
	Dialect  string
	TimeZone string
	Zones    []string
	Examples []example
	Schema   []schemaTable
}

type example struct{ Title, Href string }

// sqlError is a statement that was refused.
type sqlError struct {
	Message, Hint string
	// Before, At and After split the statement at the mistake. At is empty if the error has no
	// position.
	Before, At, After string
}

type schemaTable struct {
	Name, Doc string
	Columns   []schemaColumn
}

type schemaColumn struct{ Name, Kind, Doc string }

// examples are the title and the statement of each example that the console offers.
var examples = [][2]string{
	{
		"The largest balances", "SELECT * FROM (\n  SELECT currency, name, balance,\n" +
			"    row_number() OVER (PARTITION BY currency ORDER BY balance DESC) AS place\n" +
			"  FROM accounts WHERE name NOT LIKE 'sys:%')\n" +
			"WHERE place <= 10 ORDER BY currency, place",
	},
	{
		"What was refused, and why", "SELECT log_index, client, error_code, result, body\n" +
			"FROM commands\nWHERE status = 'refused'\nORDER BY log_index DESC LIMIT 20",
	},
	{
		"The last payments", "SELECT log_index, committed_at, source, target, amount, currency\n" +
			"FROM transfers\nORDER BY log_index DESC LIMIT 20",
	},
	{
		"Do the books add up?", "SELECT currency, sum(debit) AS debit, sum(credit) AS credit\n" +
			"FROM trial_balance GROUP BY currency",
	},
}

func buildConsole(v *visit) (any, error) {
	c := &console{
		// A form sends the line ends of a text area as CRLF, whatever the reader has typed.
		SQL:     strings.ReplaceAll(v.values.Get("sql"), "\r\n", "\n"),
		Dialect: v.values.Get("dialect"), Zones: times.ZoneNames(),
		TimeZone: strings.TrimSpace(v.values.Get("timezone")),
	}
	for _, e := range examples {
		c.Examples = append(c.Examples, example{
			e[0], v.Link("/sql", "sql", e[1], "dialect", c.Dialect, "timezone", c.TimeZone),
		})
	}
	var err error
	if c.SQL == "" {
		c.Schema, err = v.schema()
		return c, err
	}
	q := juno.Query{Text: c.SQL, Dialect: c.Dialect, TimeZone: c.TimeZone}
	c.Answer = &Table{Caption: "Result", Empty: "No rows.", whole: q}
	if isFile(v.format) {
		return c, nil
	}
	c.More, err = v.read(c.Answer, v.size(consoleRowsMax), c.present, q)
	v.needsPrintView = c.More
	var refused *juno.QueryError
	if errors.As(err, &refused) {
		c.Answer, c.Error = nil, describe(c.SQL, refused)
		return c, nil
	}
	if err == nil {
		err = c.showAmounts(v)
	}
	if err == nil {
		c.Export, err = v.export("answer", q)
	}
	return c, err
}

// file implements saver. The file has only the result, since its columns are the reader's own.
func (c *console) file(v *visit, _ string) (string, []filePart) {
	if c.Answer == nil {
		return "", nil
	}
	return v.FileName("answer"), []filePart{v.part(c.Answer, c.present)}
}

// classExact marks the columns that may hold amounts.
const classExact = classNumber + " exact"

// present returns the presentation of a column of the reader's own statement.
func (c *console) present(column *juno.Column) presentation {
	p := presentation{heading: cmp.Or(juno.Clean(column.Name), "?"), class: classOf(column.Kind)}
	switch {
	case column.Kind == juno.LogIndex:
		p.href = toEntry
	case column.Kind == juno.Exact:
		p.class = classExact
	case column.Kind == juno.Instant && c.TimeZone != "":
		if zone, err := times.LoadZone(c.TimeZone); err == nil {
			p.spell = func(text string) string {
				if t, err := time.Parse(time.RFC3339, text); err == nil {
					return t.In(zone).Format(time.DateTime + " -07:00")
				}
				return text
			}
		}
	case column.Name == "source" || column.Name == "target" || column.Name == "account":
		p.href = toAccount
	}
	return p
}

// year matches the cells of a column that may hold years, as extract returns them. yearHeading
// matches the headings that say so.
var (
	year        = regexp.MustCompile(`^((19|20)\d\d)?$`)
	yearHeading = regexp.MustCompile(`(?i)year|^(f?y|yr|extract|date_part)$`)
)

// showAmounts adds thousands separators to exact numbers, except in a column that may hold years.
// If the result has a column currency, it also pads them to that currency's decimal places, as the
// shell does. In the PostgreSQL dialect, numbers keep their own places.
func (c *console) showAmounts(v *visit) error {
	t := c.Answer
	currency := slices.IndexFunc(t.Columns, func(h Heading) bool { return h.Text == "currency" })
	for i, column := range t.Columns {
		// Beside a currency, a number such as 2000 is an amount unless its heading says otherwise.
		noYear := func(row []Cell) bool { return !year.MatchString(row[i].Text) }
		years := (currency < 0 || yearHeading.MatchString(column.Text)) &&
			!slices.ContainsFunc(t.Rows, noYear)
		if column.Class != classExact || years {
			continue
		}
		// A column such as amount_minor counts minor units, which have no decimal places.
		pads := currency >= 0 && c.Dialect != juno.DialectPostgres &&
			!strings.HasSuffix(column.Text, "_minor")
		for _, row := range t.Rows {
			if pads && row[i].Text != "" {
				scale, err := v.scale(row[currency].Text)
				if err != nil {
					return err
				}
				row[i].Text = padded(row[i].Text, scale)
			}
			row[i].Text = grouped(row[i].Text)
		}
	}
	t.align()
	return nil
}

// describe returns an error together with the word of the statement at which it occurred.
func describe(text string, e *juno.QueryError) *sqlError {
	d := &sqlError{Message: juno.Clean(e.Message), Hint: juno.Clean(e.Hint)}
	if e.Offset >= 0 && e.Offset < len(text) {
		d.Before, d.After = text[:e.Offset], text[e.Offset:]
		end := 1
		for end < len(d.After) && isWord(d.After[end]) && isWord(d.After[0]) {
			end++
		}
		d.At, d.After = d.After[:end], d.After[end:]
		d.Before, d.At, d.After = cleanLines(d.Before), cleanLines(d.At), cleanLines(d.After)
	}
	return d
}

func isWord(c byte) bool {
	return c >= '0' && c <= '9' || c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c == '_' ||
		c >= 0x80
}

// schema returns the ledger's tables with their columns. They include the built-in tables that a
// limited reader is refused.
func (v *visit) schema() ([]schemaTable, error) {
	var all []schemaTable
	place := map[string]int{}
	err := v.each("SELECT name, doc FROM tables", func(row []juno.Value) {
		place[row[0].Text] = len(all)
		all = append(all, schemaTable{Name: row[0].Text, Doc: juno.Clean(row[1].Text)})
	})
	if err != nil {
		return nil, err
	}
	return all, v.each("SELECT table_name, name, type, doc FROM columns", func(row []juno.Value) {
		if i, known := place[row[0].Text]; known {
			all[i].Columns = append(all[i].Columns,
				schemaColumn{row[1].Text, row[2].Text, juno.Clean(row[3].Text)})
		}
	})
}
