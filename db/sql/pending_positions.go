package sql

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"juno"
)

// The uncommitted entries of a transaction have provisional log indexes after the head. Tables
// return those, so that conditions, joins and orders work as they will after the commit;
// pending_output.go keeps them out of the result. The times and transfer ids of such entries do
// appear in results. They must not depend on the head, because a commit repeats its queries at a
// later head and compares the rows.

const (
	indexColumn      = "log_index"
	transferIDColumn = "transfer_id"
	// paymentIDColumn derives from the entry's position only if the client chose no id. It then
	// equals transfer_id.
	paymentIDColumn = "payment_id"
)

// positionColumns maps each column that derives from an entry's position to the column with that
// entry's log index.
var positionColumns = map[string]string{
	"committed_at": indexColumn, transferIDColumn: indexColumn, paymentIDColumn: indexColumn,
	"opened_at": "opened_index", "updated_at": "updated_index", "deployed_at": "deployed_index",
	"tagged_at": "tagged_index",
}

// isProvisional reports whether a column can hold the log index of an uncommitted entry. A column
// of -1, for a name that the table lacks, cannot.
func (t *tableInfo) isProvisional(column int) bool {
	// Only a table that reads the ledger at a moment can show uncommitted entries. The function
	// statement does so too, although it has no column as_of.
	switch ofLedger := t.timeTravel || t.pastArgs || t.name == "statement"; {
	case column < 0 || !ofLedger || t.evidence || t.local:
		return false
	// The ranges of validity of a key are not provisional; they end after an entry.
	case t.name == "keys":
		return t.columns[column].name == asOfColumn
	}
	return t.columns[column].kind == kindIndex
}

// pendingTime returns the commit time that uncommitted entries show. If the caller's clock has the
// time of their transaction, it is just before that, so that committed_at < now() holds as it will
// after the commit. It can be earlier than the time of the head.
func (r *run) pendingTime() juno.Millis {
	if r.clock.Transaction != 0 {
		return r.clock.Transaction - 1
	}
	return cmp.Or(r.written, r.head.Time)
}

// pendingIDPrefix returns the prefix of the transfer ids of uncommitted entries. The entry's
// number, from 1, follows it. No committed transfer has such an id, and the time tells transactions
// apart.
func (r *run) pendingIDPrefix() string {
	return fmt.Sprintf("uncommitted:%d:", int64(r.pendingTime()))
}

// storedID returns the id under which the views know a transfer, which is "INDEX.OP". It undoes the
// replacement of pendingRows: with the head 100, "uncommitted:TIME:2.0" becomes "102.0". Any other
// id is returned unchanged.
func (r *run) storedID(id string) string {
	if !r.pending {
		return id
	}
	position, isPending := strings.CutPrefix(id, r.pendingIDPrefix())
	entry, op, _ := strings.Cut(position, ".")
	n, err := strconv.ParseUint(entry, 10, 32)
	if !isPending || err != nil {
		return id
	}
	return fmt.Sprintf("%d.%s", uint64(r.head.Index)+n, op)
}

// openTable opens a scan of a table.
func (r *run) openTable(t *tableInfo, s *scan) (reader, error) {
	rows, err := t.open(r, s)
	if err != nil || !r.pending {
		return rows, err
	}
	return &pendingRows{reader: rows, run: r, table: t}, nil
}

// pendingRows replaces the times and transfer ids of uncommitted entries.
type pendingRows struct {
	reader
	run   *run
	table *tableInfo
	// peeked receives the cells that the statement has not asked for.
	peeked result
}

func (r *pendingRows) column(i int, out *result) {
	entry := r.pendingEntry(i)
	if entry <= 0 {
		r.reader.column(i, out)
		return
	}
	if r.table.columns[i].kind == kindInstant {
		out.time(r.run.pendingTime())
		return
	}
	// A payment id is replaced only if it is the transfer id, rather than chosen by a client.
	id := r.text(i)
	if r.run.provisional && id != "" && id == r.text(r.table.column(transferIDColumn)) {
		_, op, _ := strings.Cut(id, ".")
		id = fmt.Sprintf("%s%d.%s", r.run.pendingIDPrefix(), entry, op)
	}
	out.text(id)
}

// pendingEntry returns how far after the head the entry is from which a cell derives. The result is
// not positive if that entry is committed, or if the column derives from no position.
func (r *pendingRows) pendingEntry(column int) int64 {
	name, derived := positionColumns[r.table.columns[column].name]
	if !derived {
		return 0
	}
	index := r.table.column(name)
	if !r.table.isProvisional(index) {
		return 0
	}
	r.reader.column(index, &r.peeked)
	return r.peeked.Int - int64(r.run.head.Index)
}

// text returns a cell of a text column, "" for NULL.
func (r *pendingRows) text(column int) string {
	r.reader.column(column, &r.peeked)
	return r.peeked.Text
}

// restart and inner pass on the optional methods of the wrapped reader (scan.go).
func (r *pendingRows) restart(s *scan) bool {
	again, ok := r.reader.(interface{ restart(*scan) bool })
	return ok && again.restart(s)
}

func (r *pendingRows) inner() any { return r.reader }
