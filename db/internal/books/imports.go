package books

import (
	"juno"
	"juno/internal/books/imports"
)

// ImportRecord is a record that juno import has left in the state.
type ImportRecord struct {
	imports.Record
	Signer      string
	LogIndex    juno.Index
	CommittedAt juno.Millis
}
