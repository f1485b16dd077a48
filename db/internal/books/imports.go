package books

import (
	"cmp"
	"slices"

	"juno"
	"juno/internal/command/imports"
)

// ImportRecord is a record that juno import has left in the state. One import may write several,
// which share its id.
type ImportRecord struct {
	imports.Record
	Signer      string
	LogIndex    juno.Index
	CommittedAt juno.Millis
}

// ImportRun is the records of one import, in the order of the log.
type ImportRun []ImportRecord

// UndoneBy returns the log entry that completed the undo of the import, or 0.
func (r ImportRun) UndoneBy() juno.Index {
	for i := range r {
		if r[i].Part == imports.UndoPart {
			return r[i].LogIndex
		}
	}
	return 0
}

// ImportRuns groups records into imports, by id and signer. Two signers may use the same id for
// different imports. Records with the same id must be consecutive.
func ImportRuns(records Cursor[ImportRecord]) Cursor[ImportRun] {
	return &importRuns{Cursor: records}
}

type importRuns struct {
	Cursor[ImportRecord]
	ready, ahead []ImportRecord // the records of the current id, and those read of the next id
}

// Next implements Cursor.
func (c *importRuns) Next() (*ImportRun, error) {
	// Read until the id changes or the records end. The records of the completed id then move from
	// ahead to ready, sorted by signer, and each call returns the records of one signer.
	for len(c.ready) == 0 {
		r, err := c.Cursor.Next()
		if err != nil || r == nil && c.ahead == nil {
			return nil, err
		}
		if r == nil || c.ahead != nil && r.ID != c.ahead[0].ID {
			c.ready, c.ahead = c.ahead, nil
			slices.SortFunc(c.ready, func(a, b ImportRecord) int {
				return cmp.Or(cmp.Compare(a.Signer, b.Signer), cmp.Compare(a.LogIndex, b.LogIndex))
			})
		}
		if r != nil {
			c.ahead = append(c.ahead, *r)
		}
	}
	n := 1
	for n < len(c.ready) && c.ready[n].Signer == c.ready[0].Signer {
		n++
	}
	run := ImportRun(c.ready[:n])
	c.ready = c.ready[n:]
	return &run, nil
}
