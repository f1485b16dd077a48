package node

import (
	"fmt"
	"path/filepath"
	"slices"

	"juno"
	"juno/datadir"
	"juno/db/state"
	"juno/internal/keys/keyfile"
)

// refreshKeys copies the keys of another directory into an updated copy, because the new entries
// may have replaced some keys. It refuses to overwrite a valid key of a client or a voter with
// another one, because the copy may have the last file of that key.
func (l *Ledger) refreshKeys(from *datadir.Directory) error {
	valid, err := l.validKeys()
	if err != nil {
		return err
	}
	own, other := filepath.Dir(l.dir.NodeKeyPath()), filepath.Dir(from.NodeKeyPath())
	names, _ := l.fsys.List(own) // a copy without keys has no such folder
	for _, name := range names {
		// has is the key in the copy's file, and gets is the key that would replace it.
		has, _ := keyfile.Public(l.fsys, filepath.Join(own, name))
		gets, err := keyfile.Public(l.fsys, filepath.Join(other, name))
		if err == nil && gets != has && slices.Contains(valid, has) {
			return fmt.Errorf("%s is up to date, and keeps its keys: its %s is valid, and that "+
				"of %s is not", l.dir.Path, name, from.Path)
		}
	}
	_, err = l.dir.CopyKeys(from)
	return err
}

// validKeys returns the keys of clients, voters and administrators at the head.
func (l *Ledger) validKeys() (all []juno.PublicKey, _ error) {
	prefix, err := state.LoadPrefix(l.db().State())
	if err != nil {
		return nil, err
	}
	clientKeys(func(keys []juno.PublicKey) { all = keys })(prefix.Keyring())
	for _, m := range prefix.Config().Voters {
		all = append(all, m.Public)
	}
	for _, a := range prefix.Config().Admins {
		all = append(all, a.Public)
	}
	return all, nil
}
