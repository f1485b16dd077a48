package rpc

import (
	"fmt"
	"slices"
	"testing"

	"juno"
	"juno/internal/query"
)

// notedRows is a result that has nothing but warnings.
type notedRows struct {
	juno.Rows
	notes []query.Note
}

func (r notedRows) Warnings() []string         { return query.Texts(r.notes) }
func (r notedRows) WarningNotes() []query.Note { return r.notes }

func TestHarmlessWarningsNeverDisplaceOthers(t *testing.T) {
	var harmless []query.Note
	for i := range warningsMax {
		harmless = append(harmless, query.HarmlessWarnings(fmt.Sprint("restated ", i))...)
	}
	doubts := query.Warnings("a", "b", "c")
	end := &End{Reading: testReading()}
	end.Notes = notesOf(notedRows{notes: slices.Concat(harmless, doubts)})
	_, read, err := ParseResponse(AppendResponse(nil, Header{Number: 1}, end))
	if err != nil {
		t.Fatal(err)
	}
	got, want := read.(*End).Notes.Warnings, slices.Concat(doubts, harmless[:6])
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
