package store

import (
	"bytes"
	"crypto/sha256"

	"juno"
)

// These bytes name the secondary indexes, which find pending entries, reversed entries, changes of
// accounts, events, commands that name a caller, and cosigned commands, which several clients have
// signed. Package views computes their records. The comment of each constant gives the rest of its
// keys, in which account stands for the hash of an account's name.
//
// A key begins with H, 0 and one of these bytes. In the key of a spilled change, H is followed by a
// length that is never 0. Earlier releases neither read nor compare keys with H and 0, so they can
// still open and verify the store, and it needs no newer version. IndexCalled and IndexEvents
// have records only under juno.RulesShares, so no release without them writes to such a store.
const (
	IndexAltered  = 'a' // account | index (8): the entry may have changed that existing account
	IndexCalled   = 'b' // index (8): the entry is a command that names a caller
	IndexCosigned = 'c' // index (8): the entry is a command with cosigners
	IndexEvents   = 'e' // index (8): the events of the entry
	indexComplete = 'i' // the others are complete, at sync points
	IndexCreated  = 'n' // index (8): the entry made an account
	IndexOpen     = 'o' // level (1) | number (8): counts of open pending entries
	IndexPlaced   = 'p' // account | index (8) | reference | 0 | client: a pending entry
	IndexReversed = 'r' // index (8): a journal entry or the group of the entry was reversed
)

// AnyAccount is the name under which an index by account repeats the records of all accounts.
const AnyAccount = ""

// accountDigestBytes is the number of bytes of an account's hash in a key. Readers compare the
// names themselves, so a collision only costs time.
const accountDigestBytes = 8

var secondaryPrefix = []byte{spaceSpill, 0}

// IndexPrefix returns the common prefix of the keys of a secondary index.
func IndexPrefix(index byte) []byte { return []byte{spaceSpill, 0, index} }

// AccountPrefixBytes is the length of an AccountPrefix.
const AccountPrefixBytes = 3 + accountDigestBytes

// AccountPrefix returns the common prefix of one account's keys in a secondary index.
func AccountPrefix(index byte, account string) []byte {
	return AppendAccountPrefix(nil, index, account)
}

// AppendAccountPrefix appends an AccountPrefix.
func AppendAccountPrefix(b []byte, index byte, account string) []byte {
	sum := sha256.Sum256([]byte(account))
	return append(append(b, spaceSpill, 0, index), sum[:accountDigestBytes]...)
}

// SecondaryIndexOf returns the secondary index that a key belongs to, or 0 if it belongs to none.
func SecondaryIndexOf(key []byte) byte {
	if len(key) <= len(secondaryPrefix) || !bytes.HasPrefix(key, secondaryPrefix) {
		return 0
	}
	return key[len(secondaryPrefix)]
}

// IndexesCommands reports whether a key belongs to a secondary index that is computed from the
// commands in the log, and not from the state. Such a key ends with the index of its entry.
func IndexesCommands(key []byte) bool {
	switch SecondaryIndexOf(key) {
	case IndexAltered, IndexCalled, IndexCosigned, IndexEvents:
		return true
	}
	return false
}

// KeyComplete is the key of the record that says how far the secondary indexes reach.
var KeyComplete = IndexPrefix(indexComplete)

const completeVersion = 1

// CompleteRecord returns the record which says that the secondary indexes are complete up to the
// sync point at. Some indexes are computed from the commands in the log (see IndexesCommands),
// which may lack its early entries. So those are complete only from the entry first on. The bytes
// are the version (1) and first (8).
func CompleteRecord(first, at juno.Index) Record {
	return RecordAt(KeyComplete, juno.AppendU64([]byte{completeVersion}, uint64(first)), at)
}

// Complete returns the arguments of the newest CompleteRecord up to an entry, or zeros if there is
// none.
func (s *Store) Complete(upto juno.Index) (first, at juno.Index, _ error) {
	value, version, err := s.Get(KeyComplete, Version(upto))
	if err != nil || value == nil {
		return 0, 0, err
	}
	d := juno.NewDecoder(value)
	d.Version(completeVersion, "record of the secondary indexes")
	if first = juno.Index(d.U64()); first == 0 {
		d.Fail("the secondary indexes begin with entry 0")
	}
	if err := d.Done(); err != nil {
		return 0, 0, s.Damaged(err)
	}
	return first, IndexOf(version), nil
}
