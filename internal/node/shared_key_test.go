package node

import (
	"errors"
	"path/filepath"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/write/submit"
)

// A program with the same key hands in the same text under the number that a call has just taken.
// Its outcome is not the call's, with tags or without.
func TestNumberTakenBeforeSending(t *testing.T) {
	path := filepath.Join(t.TempDir(), "books")
	if _, err := datadir.Create(path, datadir.Options{Open: true}); err != nil {
		t.Fatal(err)
	}
	l, err := Open(path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	c, err := l.Client("operator")
	if err != nil {
		t.Fatal(err)
	}
	const text = "ObserveAccounts"
	ctx := submit.WithNumbered(t.Context(), func(_ int, first juno.RequestID, _ int) error {
		other := juno.Command{Request: first, Language: juno.CommandLanguage(text), Text: text}
		other.Sign(c.key, l.cluster)
		_, err := l.SubmitSigned(t.Context(), juno.EntryCommand, other.Payload())
		return err
	})
	for _, l.networked = range []bool{false, true} {
		o, err := c.SubmitEach(ctx, []string{text}, juno.Single, nil)
		if err != nil || !errors.Is(o[0].Err, juno.ErrReused) {
			t.Errorf("with tags: %t: %+v, %v; want ErrReused", l.networked, o, err)
		}
	}
}
