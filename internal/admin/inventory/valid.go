package inventory

import (
	"context"
	"errors"
	"slices"

	"juno"
	"juno/datadir"
	"juno/db/state"
	"juno/internal/directory/walport"
	"juno/internal/recovery/salvage"
	"juno/internal/sys/vfs"
	"juno/snapshot"
	"juno/wal"
)

// Valid are the keys in force at the end of a log, such as the key that alice has rotated to.
type Valid struct {
	Clients map[string]juno.ClientKey // by name
	Members *juno.EpochConfig
}

// Of returns the valid keys of a state.
func Of(prefix *state.Prefix) *Valid {
	v := &Valid{Clients: map[string]juno.ClientKey{}, Members: prefix.Config()}
	for _, r := range prefix.Keyring().Records() {
		v.addIfValid(r)
	}
	return v
}

func (v *Valid) addIfValid(r juno.KeyRecord) {
	if r.Until == 0 {
		v.Clients[r.Subject] = juno.ClientKey{Name: r.Subject, Role: r.Role, Public: r.Public}
	}
}

// Read follows the changes of keys in the log of a directory, without executing or verifying it.
func Read(ctx context.Context, dir *datadir.Directory) (*Valid, error) {
	log, err := walport.OpenUnverified(vfs.OS{}, dir.LogPath(), dir.Genesis)
	if err != nil {
		return nil, err
	}
	defer log.Close()
	v := &Valid{Clients: map[string]juno.ClientKey{}, Members: &dir.Genesis.Config}
	// If the log has all entries, the clients of the genesis are the starting point. A shortened
	// log needs the keys of a snapshot instead.
	var after juno.Index
	if log.Start().Index == 0 {
		v.replaceClients(dir.Genesis.Clients)
	} else if after, err = v.readSnapshot(ctx, dir, log); err != nil {
		return nil, err
	}
	for e, err := range log.Entries(after+1, log.LastIndex()+1) {
		if err == nil {
			err = v.Apply(&e)
		}
		if err != nil {
			return nil, err
		}
	}
	return v, nil
}

func (v *Valid) replaceClients(all []juno.ClientKey) {
	clear(v.Clients)
	for _, c := range all {
		v.Clients[c.Name] = c
	}
}

// Apply updates the valid keys with one entry. It relies on a client having at most one valid key.
func (v *Valid) Apply(e *juno.Entry) error {
	switch e.Type {
	case juno.EntryKeyOp:
		o, err := juno.ParseKeyOp(e.Payload)
		if err != nil {
			return err
		}
		delete(v.Clients, o.Subject)
		if o.Action != juno.KeyRevoke {
			v.Clients[o.Subject] = juno.ClientKey{Name: o.Subject, Role: o.Role, Public: o.Public}
		}
	case juno.EntryConfig:
		c, err := juno.ParseConfigChange(e.Payload)
		if err != nil {
			return err
		}
		v.Members = &c.Next
		// A sandbox is a copy for tests, whose first entry gives every client a new key.
		if c.Sandbox {
			v.replaceClients(c.Clients)
		}
	}
	return nil
}

// readSnapshot reads the keys from an intact snapshot that the log continues, and returns the
// snapshot's index. Any such snapshot will do, because Read applies the later entries.
func (v *Valid) readSnapshot(
	ctx context.Context, dir *datadir.Directory, log *wal.Log,
) (juno.Index, error) {
	all, err := salvage.Bases(dir, log, dir.SnapshotsPath(), nil)
	if err != nil {
		return 0, err
	}
	for _, base := range slices.Backward(all) {
		if s, err := snapshot.Open(ctx, base.Listed, nil); err == nil {
			return base.Index, errors.Join(v.readElements(s), s.Close())
		}
	}
	return 0, errors.New("the log is shortened, and no intact snapshot leads into it")
}

// readElements takes the membership and the valid keys from a snapshot. The snapshot also has the
// records of keys that have ended, whose Until is not 0.
func (v *Valid) readElements(s *snapshot.Snapshot) error {
	for e, err := range s.Elements() {
		switch {
		case err != nil || len(e.Key) == 0:
		case state.Kind(e.Key[0]) == state.KindConfig:
			v.Members, err = state.ParseConfig(e.Value)
		case state.Kind(e.Key[0]) == state.KindKey:
			var r juno.KeyRecord
			r, err = state.ParseKeyRecord(e.Value)
			v.addIfValid(r)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
