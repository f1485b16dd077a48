package restore

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"juno/internal/archive"
)

// A standby needs no file with entries that it has. So the loss of one, as by an expiry rule, must
// not keep it from following. The loss of a file that it needs is still an error.
func TestUpdateNeedsNoFileOfItsOwnEntries(t *testing.T) {
	const had = 3 // the files whose entries the standby has
	for lost := range had + 1 {
		b, vault, standby := newBooks(t), t.TempDir(), filepath.Join(t.TempDir(), "standby")
		for round := range had + 2 {
			if round == had {
				must(update(t, vault, standby))
			}
			b.pay(2)
			b.archive(vault)
		}
		parts := must(filepath.Glob(filepath.Join(vault, "*", "*.juno")))
		if len(parts) != had+2 {
			t.Fatalf("the archive has the files %q, want %d", parts, had+2)
		}
		must(0, os.Remove(parts[lost]))
		switch got, err := update(t, vault, standby); {
		case lost == had && !errors.Is(err, archive.ErrGap):
			t.Errorf("without a needed file: got %s, %v; want a gap", got.Tip, err)
		case lost < had && (err != nil || got.Tip != b.Head().Pos):
			t.Errorf("without file %d: got %s, %v; want %s", lost, got.Tip, err, b.Head().Pos)
		}
	}
}
