package explorer

import (
	"errors"
	"net/url"

	"juno"
)

// consoleRowsMax is how many rows the console shows; a program can have all of them.
const consoleRowsMax = 500

// console is the page where the reader writes SQL. Its address is a link to the answer.
type console struct {
	SQL      string
	Answer   *Table
	More     bool // there are more rows than are shown
	Error    *sqlError
	JSON     string // where a program gets the answer
	CSV      string
	Download string // the CSV file for spreadsheets, which package gateway serves
	Examples []example
	Schema   []schemaTable
}

type example struct{ Title, Href string }

// sqlError is a statement that was refused.
type sqlError struct {
	Message, Hint string
	// Before, At and After are the statement around the mistake; At is empty where it has no place.
	Before, At, After string
}

type schemaTable struct {
	Name, Doc string
	Columns   []schemaColumn
}

type schemaColumn struct{ Name, Kind, Doc string }

var examples = [][2]string{
	{
		"The richest accounts", "SELECT name, currency, balance\nFROM accounts\n" +
			"WHERE name NOT LIKE 'sys:%'\nORDER BY balance DESC LIMIT 20",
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
	c := &console{SQL: v.values.Get("sql")}
	for _, e := range examples {
		c.Examples = append(c.Examples, example{e[0], v.Link("/sql", "sql", e[1])})
	}
	if c.SQL == "" {
		var err error
		c.Schema, err = v.schema()
		return c, err
	}
	values := url.Values{"sql": {c.SQL}}
	if v.Past {
		values.Set(paramAt, indexText(v.At))
	}
	c.Download = v.Link("/sql.csv", "sql", c.SQL)
	c.JSON = "/v1/query?" + values.Encode()
	values.Set("format", "csv")
	c.CSV = "/v1/query?" + values.Encode()
	c.Answer = &Table{Caption: "Answer", Empty: "No rows."}
	var err error
	c.More, err = v.read(c.Answer, consoleRowsMax, asAsked, c.SQL)
	var refused *juno.QueryError
	if errors.As(err, &refused) {
		c.Answer, c.Error, err = nil, describe(c.SQL, refused), nil
	}
	return c, err
}

// describe shows where the mistake of a statement is.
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

// schema returns the tables that can be asked for, with their columns.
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
