package bookfile

import (
	"slices"
	"testing"

	"juno/internal/books/bookfile/plaintext"
)

// An export escapes the first letter of a user's tag that is named like one of its own.
func TestExportKeepsAUsersTagNamedActor(t *testing.T) {
	x := plaintext.Transaction{Comments: []string{
		"log_index: 7", "actor: bank", "called_by: ben", "%61ctor: Garbo",
	}}
	_, _, got := decodeExported(&x)
	if want := []Tag{{"actor", "Garbo"}}; !slices.Equal(got, want) {
		t.Errorf("got the tags %v, want %v", got, want)
	}
}
