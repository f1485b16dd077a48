package node

import (
	"context"
	"crypto/sha256"
	"encoding/hex"

	"juno"
	"juno/cluster/consensus"
	"juno/db/sql"
	"juno/internal/directory/copymark"
	"juno/internal/node/health"
)

// evidenceRows returns the evidence of misbehaviour in the log as rows for SQL. Their number is
// bounded, because the node keeps one record of each kind against a member in an epoch
// (docs/internals/SPECIFICATION.md, F16).
func (l *Ledger) evidenceRows(ctx context.Context) ([]sql.EvidenceRow, error) {
	var rows []sql.EvidenceRow
	for r, err := range l.log.wal().Records(juno.RecordEvidence, 0, 0) {
		if err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return nil, err
		}
		e, err := consensus.ParseEvidence(r.Bytes)
		if err != nil {
			return nil, err
		}
		row := sql.EvidenceRow{Kind: e.What.String(), LogIndex: r.Index, FoundAt: l.timeOf(r.Index)}
		name := sha256.Sum256(r.Bytes)
		row.EvidenceID = hex.EncodeToString(name[:8])
		row.Node, _ = e.Accused()
		row.StatementA, row.StatementB = e.Statements()
		rows = append(rows, row)
	}
	return rows, l.checkRecorded("evidence", len(rows))
}

// checkRecorded refuses a table of a node's own records if a copy has no rows for it. No rows would
// mean that nothing has happened, which only the node's directory can tell.
func (l *Ledger) checkRecorded(table string, rows int) error {
	if rows > 0 || !copymark.IsMarked(l.fsys, l.dir.Path) {
		return nil
	}
	return &juno.QueryError{
		Message: "the table " + table + " is not in this copy of the ledger: each node keeps " +
			"it for itself",
		Hint: "ask the ledger's operator to query a node", Offset: -1,
		Code: health.StateUnrecorded,
	}
}

// timeOf returns the time of an entry, or of the log's first entry if the log has dropped it. If
// that entry cannot be read, it returns the time of the genesis.
func (l *Ledger) timeOf(index juno.Index) juno.Millis {
	first := l.log.wal().FirstIndex()
	if e, err := l.log.Entry(max(index, first)); err == nil {
		return e.Time
	}
	return l.dir.Genesis.Created
}
