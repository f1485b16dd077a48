package datadir

import (
	"errors"

	"juno"
)

// KeyPath returns the path of the key file for a role and a name or, if next is set, the path of
// its next key. The name is ignored for a node's key. Other names must pass [CheckClientName].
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

// BeginNode turns a directory from [Begin] into the directory of a node with an empty log. The key
// that the caller puts at [Directory.NodeKeyPath] must never have signed a vote in this ledger.
func (d *Directory) BeginNode(id juno.NodeID) error {
	if d.unfinished == nil || id == 0 {
		return errors.New("begin a node: want a directory from Begin, and a number above 0")
	}
	return d.beginNode(id)
}
