package sql

import (
	"encoding/json/v2"
	"strings"

	"juno"
)

// callersTable defines the table callers, which has the commands with a journal.Authority.
func callersTable() *tableInfo {
	type row = CommandRow
	return table(tableInfo{
		name: "callers", doc: "every command that names its caller, or the limits of that caller",
		key: "log_index, as_of", order: []string{"log_index"}, backward: true,
		unique: [][]string{{"log_index"}}, evidence: true,
		access: accessFiltered, exactWithoutHistory: true, notNull: "committed_at",
	}, []field[row]{
		f("log_index", kindIndex, pushIndex, "entry that holds the command",
			func(o *result, r *row) { o.index(r.LogIndex) }),
		f("caller", kindText, pushNone, "the token or user that sent it to the signer",
			func(o *result, r *row) { o.text(r.Caller) }),
		f("actor", kindText, pushClient, "client that signed it, and vouches for the caller",
			func(o *result, r *row) { o.text(r.Client) }),
		f("committed_at", kindInstant, pushTime, "commit time of the entry",
			func(o *result, r *row) { o.time(r.CommittedAt) }),
		hidden(f("plain", kindBoolean, pushNone, "it ran without the rights of an operator",
			func(o *result, r *row) { o.bool(r.Plain) })),
		hidden(f("within", kindText, pushNone, "account prefixes that limited it, as a JSON array",
			func(o *result, r *row) { o.text(prefixesOf(r)) })),
	}, func(v View, s *scan) (Cursor[row], error) {
		return v.Commands(CommandScan{Range: s.Range, Client: s.client, NoKind: true, Called: true})
	})
}

// prefixesOf returns the prefixes of a command's clause "within" as a JSON array, or "".
func prefixesOf(r *CommandRow) string {
	if !r.Within.Limited() {
		return ""
	}
	text, _ := json.Marshal(r.Within.Prefixes()) // names are valid UTF-8
	return string(text)
}

// withCaller adds the hidden column caller to a table whose rows come from commands. The column is
// read from the view's commands, so a source needs no further code, a limited reader gets only what
// the table callers shows it, and a scan without the column costs nothing more.
func withCaller[R any](t *tableInfo, indexOf func(*R) juno.Index) *tableInfo {
	open, place := t.open, len(t.columns)
	t.columns = append(t.columns, columnInfo{
		name: "caller", kind: kindText, hidden: true, needs: needCaller,
		doc: "the token or user that sent the command to its signer",
	})
	t.open = func(r *run, s *scan) (reader, error) {
		rows, err := open(r, s)
		if err != nil || s.omits(needCaller) {
			return rows, err
		}
		own := rows.(interface{ ofView() *viewRows[R] }).ofView()
		return &calledRows{
			reader: rows, place: place, index: func() juno.Index { return indexOf(own.row) },
			callers: callerWindow{view: own.view.View, within: s.Range},
		}, nil
	}
	return t
}

// ofView returns r, also through a reader that embeds it.
func (r *viewRows[R]) ofView() *viewRows[R] { return r }

// calledRows reads a table with the column caller.
type calledRows struct {
	reader
	place   int               // the position of the column
	index   func() juno.Index // returns the log index of the current row
	callers callerWindow
}

func (r *calledRows) next() (bool, error) {
	if ok, err := r.reader.next(); !ok || err != nil {
		return false, err
	}
	err := r.callers.load(r.index())
	return err == nil, err
}

func (r *calledRows) column(i int, out *result) {
	if i == r.place {
		out.text(r.callers.names[r.index()])
	} else {
		r.reader.column(i, out)
	}
}

// callerWindowMax is the most log entries whose callers are read at once.
const callerWindowMax = 1024

// callerWindow has the callers of the entries [from, to). The window doubles while a scan asks for
// entries next to it, so a lookup reads one entry, and a long scan opens few cursors.
type callerWindow struct {
	view     View
	within   Range // the range of the scan
	from, to juno.Index
	names    map[juno.Index]string
}

// load moves the window to an entry, unless it has that.
func (w *callerWindow) load(index juno.Index) error {
	size := min(2*(w.to-w.from), callerWindowMax)
	switch {
	case w.from <= index && index < w.to:
		return nil
	case w.to <= index && index < w.to+size:
		w.from, w.to = index, max(min(index+size, w.within.To), index+1)
	case index < w.from && w.from <= index+size:
		w.from, w.to = min(max(index+1-min(size, index), w.within.From), index), index+1
	default:
		w.from, w.to = index, index+1
	}
	w.names = map[juno.Index]string{}
	commands, err := w.view.Commands(CommandScan{
		Range: Range{From: w.from, To: w.to}, NoKind: true, Called: true,
	})
	if err != nil {
		return err
	}
	defer commands.Close()
	for {
		c, err := commands.Next()
		if c == nil {
			return err
		}
		w.names[c.LogIndex] = strings.Clone(c.Caller)
	}
}
