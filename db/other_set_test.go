package db

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"juno"
	"juno/db/internal/store"
)

// The footer of a file does not name its set. The last entry here changes every set, so all four
// files have the same range and the same footer's positions, and only their keys tell them apart.
func TestAFileOfAnotherSetIsRefused(t *testing.T) {
	t.Parallel()
	w := newAtomicWriter()
	// The index of tags gets its records when a block is complete.
	for w.log.LastIndex()+2 < store.BlockStart(1) {
		w.log.append(w.entry(juno.EntryNoop, nil))
	}
	w.text(`Group { Post ref "p" pending debit "bank" 1 USD, credit "a" 1 USD; ` +
		`Post ref "q" date 2020-02-01 tag "k" "v" debit "bank" 1 USD, credit "b" 1 USD }`)
	sound := w.options(t.TempDir())
	if err := applyAll(t, mustOpen(t, sound)).Close(); err != nil {
		t.Fatal(err)
	}
	for _, source := range fileSets {
		names := baseNames(sound.Dir, "*"+source.suffix)
		if len(names) != 1 {
			t.Fatalf("the files of %s are %q, want one", source.suffix, names)
		}
		for _, target := range fileSets {
			name := strings.TrimSuffix(names[0], source.suffix) + target.suffix
			if len(baseNames(sound.Dir, name)) == 0 {
				t.Fatalf("there is no file %s beside %s", name, names[0])
			}
			o := w.options(t.TempDir())
			copyFiles(t, sound.Dir, o.Dir)
			writeFile(t, filepath.Join(o.Dir, name), readFile(t, filepath.Join(o.Dir, names[0])))
			l, err := Open(o)
			if err == nil {
				err = l.Close()
			}
			refused := errors.Is(err, ErrDamaged) && strings.Contains(err.Error(), name)
			if same := source.suffix == target.suffix; same && err != nil || !same && !refused {
				t.Errorf("%s under the name %s: %v", names[0], name, err)
			}
		}
	}
}
