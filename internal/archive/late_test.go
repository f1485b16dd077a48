package archive

import (
	"context"
	"errors"
	"slices"
	"testing"

	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
)

// listedEarlier is a store whose listing is from before some uploads.
type listedEarlier struct {
	objects.Store
	names []string
}

func (s listedEarlier) List(context.Context) ([]string, error) { return s.names, nil }

// The upload of another history takes the name of a part between a round's listing and its upload.
func TestPartOfAnotherHistoryHasTheName(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	b.update(to)
	names, err := to.List(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	former, primary := b.restored(to), b.restored(to)
	former.submit("CreateAccount late")
	primary.submit("CreateAccount new")
	// A part ends at a certificate, and timing decides which entries have one. So the two histories
	// are sure to use the same name only if each writes all its new entries as one part.
	first, second := former.options(to), primary.options(listedEarlier{to, names})
	first.PartEntries, second.PartEntries = PartEntriesDefault, PartEntriesDefault
	if _, err := Update(t.Context(), first); err != nil {
		t.Fatal(err)
	}
	_, err = Update(t.Context(), second)
	if !errors.Is(err, ErrConflict) {
		t.Errorf("got %v, want ErrConflict", err)
	}
}

func TestOverlapping(t *testing.T) {
	all := []Part{
		{From: 1, To: 3},
		{Name: "snapshot", From: 1, To: 9, State: true},
		{Name: "before", From: 3, To: 4},
		{Name: "long", From: 4, To: 8},
		{Name: "inside", From: 5, To: 6},
		{Name: "also inside", From: 7, To: 8},
		{Name: "after", From: 8, To: 9},
	}
	if got, want := overlapping(all), all[3:6]; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
