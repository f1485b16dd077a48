package successor

import (
	"context"

	"juno"
	"juno/internal/storage/relay"
	"juno/snapshot"
)

// walk visits the entries of a source, each with its chain hash.
func (s *Source) walk(ctx context.Context, visit func(*juno.Entry, juno.Hash)) error {
	return s.history.ReadOwn(ctx, &walker{visit: visit})
}

type walker struct {
	relay.Discard
	tip   juno.Hash
	visit func(*juno.Entry, juno.Hash)
}

// Genesis implements snapshot.Receiver.
func (w *walker) Genesis(g *juno.Genesis) error {
	w.tip = g.Origin()
	return nil
}

// Manifest implements snapshot.Receiver.
func (w *walker) Manifest(m *snapshot.Manifest) error {
	w.tip = m.Pos.Hash
	return nil
}

// Entries implements snapshot.Receiver.
func (w *walker) Entries(all []juno.Entry) error {
	for i := range all {
		w.tip = all[i].ChainHash(w.tip)
		w.visit(&all[i], w.tip)
	}
	return nil
}
