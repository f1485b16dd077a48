package query

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"

	"juno"
	"juno/internal/command/statekey"
)

// A Report with Keys, and so also one with Keep, needs nodes that know rules version 5.

// KeyBytesMax bounds a key of KeyStates.
const KeyBytesMax = 64 << 10

var (
	keySetColumns   = strings.Fields("read created written")
	keyStateColumns = strings.Fields("key digest")
)

// Ask returns the query for the report r. The steps of w are executed on the state after the entry
// at, where 0 means the newest entry.
func (w Writes) Ask(r *Report, at juno.Index) juno.Query {
	return Request{Query: juno.Query{Text: reportText, At: at}, Writes: &w, Report: r}.Encode()
}

// Kept returns the value of Report.After that identifies the writes which a trial with Report.Keep
// has left on a node, on top of the entry at. It is a hash of everything that those writes depend
// on, so all nodes that hold them answer alike.
func (w *Writes) Kept(r *Report, at juno.Index) juno.Hash {
	return sha256.Sum256(juno.AppendU64(w.encode(r), uint64(at)))
}

// KeptWithTried is like Kept, but includes the writes of the reported steps. A node has them only
// if it has refused none of those steps.
func (w *Writes) KeptWithTried(r *Report, at juno.Index) juno.Hash {
	all := *r
	all.From = len(w.Steps)
	return w.Kept(&all, at)
}

// stateNotKept is the SQLSTATE no_active_sql_transaction_for_branch_transaction.
const stateNotKept = "25005"

// ErrNotKept refuses a trial whose Report.After names writes that the node does not hold.
var ErrNotKept = &juno.QueryError{
	Message: "this node does not hold the earlier writes of the transaction", Offset: -1,
	Code: stateNotKept,
}

// NotKept reports whether an error is ErrNotKept, also from another process.
func NotKept(err error) bool {
	q, ok := errors.AsType[*juno.QueryError](err)
	return ok && q.Code == stateNotKept
}

// KeyStates is like States, but asks for the digests of state keys. ReadKeyStates reads its rows.
func KeyStates(client string, keys []statekey.Key, at juno.Index) juno.Query {
	r := &Report{States: true, Keys: true}
	for _, k := range keys {
		r.Accounts = append(r.Accounts, string(k))
	}
	return Writes{Client: client}.Ask(r, at)
}

// ReadKeyStates returns the digest of each key.
func ReadKeyStates(rows [][]juno.Value) (map[statekey.Key]string, error) {
	all := make(map[statekey.Key]string, len(rows))
	for i, row := range rows {
		if len(row) != len(keyStateColumns) {
			return nil, fmt.Errorf("read row %d of the states of keys: %d columns", i+1, len(row))
		}
		all[statekey.Key(row[0].Text)] = row[1].Text
	}
	return all, nil
}

// KeyCells returns the cells that follow Tried.Row in a report with keys. They list the state keys
// that the step has read, created and written, one key on each line.
func KeyCells(read, created, written []string) []string {
	return []string{
		strings.Join(read, "\n"), strings.Join(created, "\n"),
		strings.Join(written, "\n"),
	}
}

func splitKeys(cell juno.Value) (keys []statekey.Key) {
	for line := range strings.Lines(cell.Text) {
		keys = append(keys, statekey.Key(strings.TrimSuffix(line, "\n")))
	}
	return keys
}
