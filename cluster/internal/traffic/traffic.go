// Package traffic measures consensus messages, alike for a node and for the simulator.
//
// A node bounds by these sizes how much it gives the core in one step, and the simulator counts by
// them what a node has fetched. Only entries count: the rest of a message is small. The package
// encodes nothing; package consensus has the wire format.
package traffic

import (
	"juno"
	"juno/cluster/consensus"
)

// EntryBytes returns the bytes of the entries that a message brings.
func EntryBytes(m consensus.Message) (size int) {
	var entries []juno.Entry
	switch m := m.(type) {
	case *consensus.Append:
		entries = m.Entries
	case *consensus.SyncReply:
		entries = m.Entries
	}
	for i := range entries {
		size += juno.EntryBytes(&entries[i])
	}
	return size
}
