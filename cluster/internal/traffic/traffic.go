// Package traffic measures the size of consensus messages, in the same way for a node and for the
// simulator.
//
// A node uses these sizes to limit how much it gives the core in one step, and the simulator uses
// them to count how much a node has fetched. Only entries count, because the rest of a message is
// usually small. The package encodes nothing. Package consensus has the wire format.
package traffic

import (
	"juno"
	"juno/cluster/consensus"
)

// EntryBytes returns the encoded size of the entries in an append or a sync reply, or up to four
// bytes more for each entry. It returns 0 for other messages.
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
