package store

import (
	"fmt"

	"juno"
)

// Versions of a store. An older one is migrated when it is opened (migrate.go), and older programs
// refuse it from then on.
const (
	identityVersionFirst = 1
	IdentityVersion      = 4
	// IdentityVersionFenced is version 4 that may have chunks under ~, or rules that earlier
	// releases do not know. See Store.chunkMark and Ledger.fence.
	IdentityVersionFenced = 5
	// IdentityVersionReferences is version 5 with references, which are in files of their own. A
	// program that looked for them in badger would take each for unused.
	IdentityVersionReferences = 6
	// IdentityVersionHold is version 6 under juno.RulesHold (see Ledger.fence), or with pending
	// entries in files of their own.
	IdentityVersionHold = 7
	// IdentityVersionParties is version 7 under juno.RulesParties (see Ledger.fence).
	IdentityVersionParties = 8

	identityVersionNewest = IdentityVersionParties
)

// Identity says what ledger a store is of. Bytes: version (1), cluster (32), base position (40).
type Identity struct {
	Version byte
	Cluster juno.ClusterID
	Base    juno.Pos
}

// AppendIdentity appends the bytes of an identity.
func AppendIdentity(b []byte, id *Identity) []byte {
	return juno.AppendPos(append(append(b, id.Version), id.Cluster[:]...), id.Base)
}

// Identity returns what the store is of, nil if it is empty.
func (s *Store) Identity() (*Identity, error) {
	value, _, err := s.Get(KeyIdentity, 1)
	if err != nil || value == nil {
		return nil, err
	}
	d := juno.NewDecoder(value)
	id := &Identity{Version: d.U8()}
	if id.Version > identityVersionNewest {
		return nil, fmt.Errorf("%w: %s has version %d, this program knows %d to %d", ErrVersion,
			s.dir, id.Version, identityVersionFirst, identityVersionNewest)
	}
	id.Cluster, id.Base = d.Hash(), d.Pos()
	if id.Version < identityVersionFirst {
		d.Fail("store of version %d", id.Version)
	}
	if err := d.Done(); err != nil {
		return nil, s.Damaged(err)
	}
	return id, nil
}

// upgrade makes a store of an older version one of the newest. It is durable before anything is
// written in the newer form. A crash before leaves the older version, which is as good. Badger may
// show the older record again, after it has merged tables: then this is done again, and only an
// older program would be misled that is used on the store after that.
func (s *Store) upgrade(held *Identity) error { return s.Raise(held, IdentityVersion) }

// Raise makes a newer version of the identity durable, so that older programs refuse the store.
func (s *Store) Raise(held *Identity, version byte) error {
	s.raising.Lock()
	defer s.raising.Unlock()
	if held.Version >= version {
		return nil
	}
	if now, err := s.Identity(); err != nil || now != nil && now.Version >= version {
		return err // by another goroutine, perhaps further
	}
	held.Version = version
	if err := s.Write([]Record{{KeyIdentity, AppendIdentity(nil, held), 1}}); err != nil {
		return err
	}
	return s.Sync()
}

// Settle ends a creation: the identity and the first sync point appear when all else is durable.
func (s *Store) Settle(id *Identity, point Point) (*Identity, Point, error) {
	err := s.Sync()
	if err == nil {
		err = s.Write([]Record{{KeyIdentity, AppendIdentity(nil, id), 1}})
	}
	if err == nil {
		err = s.Write([]Record{{KeyPoint, AppendPoint(nil, &point), Version(point.Pos.Index)}})
	}
	if err == nil {
		err = s.Sync()
	}
	return id, point, err
}
