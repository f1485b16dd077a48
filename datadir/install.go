package datadir

import (
	"errors"

	"juno"
)

// KeyPath returns where the directory keeps the key of that role and name, or with next the key
// that is to replace it. A node's key has no name. Other names must pass [CheckClientName].
func (d *Directory) KeyPath(role juno.Role, name string, next bool) string {
	suffix := keySuffix
	switch role {
	case juno.RoleNode:
		name = nodeKeyName
	case juno.RoleAdmin:
		suffix = adminSuffix
	}
	if next {
		name += nextSuffix
	}
	return keyPath(d.Path, name, suffix)
}

// BeginNode makes a directory from [Begin] that of a node with an empty log. The key that the
// caller puts at [Directory.NodeKeyPath] must never have signed a vote of this ledger.
func (d *Directory) BeginNode(id juno.NodeID) error {
	if d.unfinished == nil || id == 0 {
		return errors.New("begin a node: want a directory from Begin, and a number above 0")
	}
	return d.beginNode(id)
}
