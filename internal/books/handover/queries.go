package handover

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"juno"
	"juno/internal/query/reading"
)

const (
	// pageRows is the row limit with which the writer first asks for a page. It determines how much
	// memory a receipt takes.
	pageRows = 20_000
	// pageEntries bounds the log entries that one query reads, so that a search that finds few rows
	// stays within the time limit of a statement.
	pageEntries = 500_000
)

// statement is a query whose rows are read in pages of at most :rows rows. The rows are sorted by
// their first column, which is called the key, and a page begins at the key :first. A statement
// with at most one row has no key.
type statement struct {
	text    string
	columns int  // the number of columns of the result
	ofLog   bool // the key is a log index, and a page ends before :end
}

var (
	// closedStatement gives the last day of the closed books, or NULL if none is closed.
	// endStatement gives the instant at which a day ends.
	closedStatement = statement{
		text:    "SELECT name, value FROM settings WHERE name = 'closed_through' LIMIT :rows",
		columns: 2,
	}
	endStatement      = statement{text: "SELECT end_of_day(:to) LIMIT :rows", columns: 1}
	balancesStatement = statement{
		text: "SELECT account, kind, currency, net_debit FROM balances(:day) " +
			"WHERE account >= :first ORDER BY account, currency LIMIT :rows",
		columns: 4,
	}
	journalStatement = statement{
		text: "SELECT log_index, entry, date, account, currency, side, amount, reference, memo, " +
			"actor, committed_at FROM postings WHERE log_index >= :first AND log_index < :end " +
			"AND date >= :from AND date <= :to ORDER BY log_index, op LIMIT :rows",
		columns: 11, ofLog: true,
	}
	accountsStatement = statement{
		text: "SELECT DISTINCT name, kind, status, currencies, tags, opened_at, opened_index " +
			"FROM accounts WHERE name >= :first ORDER BY name LIMIT :rows",
		columns: 7,
	}
	signersStatement = statement{
		text: "SELECT coalesce(subject, '') AS signer, role, key_id, public_key, " +
			"valid_from_index, valid_to_index, introduced_by, revoked_by FROM keys " +
			"WHERE coalesce(subject, '') >= :first " +
			"ORDER BY 1, valid_from_index, key_id LIMIT :rows",
		columns: 8,
	}
	changesStatement = statement{
		text: "SELECT log_index, step, account, field, old_value, new_value, actor, committed_at " +
			"FROM account_changes WHERE log_index >= :first AND log_index < :end " +
			"ORDER BY log_index, step LIMIT :rows",
		columns: 8, ofLog: true,
	}
)

// question is the query for one page, apart from its row limit. The limit is left to the writer,
// because only it can find out how many rows fit a receipt. The files are the same for every limit.
type question struct {
	statement
	args []juno.Arg
	at   juno.Index // the entry to read at; 0, before the first answer, allows any
	zone string     // empty: UTC
}

// settings returns exactly the settings that the receipt must have. In particular, a receipt must
// have no scope, which limits a reader to some accounts.
func (q *question) settings() map[string]string {
	return map[string]string{"timezone": cmp.Or(q.zone, "UTC")}
}

// query returns the query for the question with a limit of rows rows. It leaves out the arguments
// that the statement's text does not name.
func (q *question) query(rows int64) juno.Query {
	args := slices.DeleteFunc(slices.Clone(q.args),
		func(a juno.Arg) bool { return !strings.Contains(q.text, ":"+a.Name) })
	return juno.Query{
		Text: q.text, Args: append(args, juno.Named("rows", juno.IntegerValue(rows))), At: q.at,
		TimeZone: q.settings()["timezone"],
	}
}

// errScope means that the reader was limited to some accounts, so the rows may lack the others.
var errScope = errors.New("the rows are those of a limited reader; an audit package needs a " +
	"client without a scope")

// check returns an error if r answers another question than q. Otherwise it returns the row limit
// that the writer chose, which is the receipt's last argument.
func (q *question) check(r *juno.QueryReceipt) (rows int64, _ error) {
	if len(r.Args) > 0 {
		rows = r.Args[len(r.Args)-1].Value.Integer
	}
	want := q.query(rows)
	switch {
	case r.Settings["scope"] != "":
		return 0, errScope
	case !maps.Equal(r.Settings, q.settings()):
		return 0, fmt.Errorf("the settings are %.200q, want %q", r.Settings, q.settings())
	case r.SQL != want.Text || len(r.Columns) != q.columns:
		return 0, fmt.Errorf("the statement is %.300q, want %q", r.SQL, want.Text)
	case rows < 1 ||
		!slices.Equal(reading.AppendArgs(nil, r.Args), reading.AppendArgs(nil, want.Args)):
		return 0, fmt.Errorf("the arguments are %.300q, want %q", describeArgs(r.Args),
			describeArgs(want.Args))
	case r.Index != r.At || q.at != 0 && r.At != q.at:
		return 0, fmt.Errorf("it was read at entry %d, want %d", r.Index, q.at)
	}
	return rows, nil
}

func describeArgs(args []juno.Arg) string {
	var all []string
	for _, a := range args {
		text := a.Value.Text
		if a.Value.Kind != juno.Text {
			text = fmt.Sprint(a.Value.Integer)
		}
		all = append(all, a.Name+"="+text)
	}
	return strings.Join(all, " ")
}

// wholeKeys takes a page that was read with the row limit asked. If the page is full, the rows of
// its last key may go on in the next page, so wholeKeys drops them and reports that more follow.
func wholeKeys(rows [][]juno.Value, asked int64) (whole [][]juno.Value, more bool) {
	if int64(len(rows)) < asked {
		return rows, false
	}
	last := rows[len(rows)-1][0].Plain()
	return rows[:slices.IndexFunc(rows, func(r []juno.Value) bool { return r[0].Plain() == last })],
		true
}
