package views

import (
	"juno"
	"juno/db/state"
)

// Load reads what views keep in memory, as of a sync point.
func (l *Ledger) Load(at juno.Index) error {
	l.balances = newBalanceCache(at)
	l.annotated.Store(uint64(at))
	if err := l.loadSigners(at); err != nil {
		return err
	}
	if err := l.loadEpochs(at); err != nil {
		return err
	}
	return l.features.load(l.store, at)
}

// loadSigners reads whose key is whose. Keys never go away and never change hands.
func (l *Ledger) loadSigners(at juno.Index) error {
	keys, err := l.store.KeyRecords(at)
	if err != nil {
		return err
	}
	signers := make(map[juno.KeyID]string, len(keys))
	for _, k := range keys {
		signers[k.ID] = k.Subject
	}
	l.signers.Store(&signers)
	return nil
}

// loadEpochs reads all memberships that the history holds.
func (l *Ledger) loadEpochs(at juno.Index) error {
	versions, err := l.store.Versions(nil, state.ConfigKey(), l.base, at+1, nil)
	if err != nil {
		return err
	}
	var epochs []epoch
	for i := len(versions) - 1; i >= 0; i-- {
		c, err := state.ParseConfig(versions[i].Value)
		if err != nil {
			return l.store.Damaged(err)
		}
		epochs = append(epochs, epoch{versions[i].Index + 1, c})
	}
	if len(epochs) > 0 && epochs[0].from == l.base+1 {
		if epochs[0].from, err = l.beginOf(epochs[0]); err != nil {
			return err
		}
	}
	l.epochs.Store(&epochs)
	return nil
}

// beginOf returns the first entry of an epoch. History that begins with a state holds the
// membership there, and not since when it was in force.
func (l *Ledger) beginOf(e epoch) (juno.Index, error) {
	if e.config.Epoch == 0 {
		return 1, nil
	}
	ends, err := l.options.Log.Epochs()
	if err != nil || int(e.config.Epoch) > len(ends) {
		return e.from, err
	}
	return ends[e.config.Epoch-1].Entry.Index + 1, nil
}
