package reading

import (
	"fmt"

	"juno"
)

const (
	// resultBytesMax bounds a result that a client holds whole until the voters agree on it.
	resultBytesMax = 256 << 20
	// cellBytes is the size that is counted for each cell, besides its text or blob.
	cellBytes = 64
)

// Size is the estimated size in bytes of a quorum read's result so far. In a quorum read, the
// client holds the rows and compares their hash with the hashes from other nodes. The client
// and those nodes count alike, so that all of them stop at the same row.
type Size int

// Add counts cells, and refuses a result that is too large.
func (s *Size) Add(cells []juno.Value) error {
	for i := range cells {
		*s += Size(cellBytes + len(cells[i].Text) + len(cells[i].Blob))
	}
	if *s <= resultBytesMax {
		return nil
	}
	return &juno.QueryError{
		Message: fmt.Sprintf("an answer of more than %d MiB cannot be compared",
			resultBytesMax>>20),
		Offset: -1, Code: "54000", Hint: "add a LIMIT, or read it locally",
	}
}
