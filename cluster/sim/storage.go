package sim

// newDisk returns an empty disk for a node. It uses the real log, package wal, if the plan asks for
// that or damages logs, and otherwise the fast disk in memory.
func (w *World) newDisk(n *node) disk {
	if w.plan.WAL || w.plan.rots() {
		// The last argument seeds the disk's random generator. It is unique to the process, and bit
		// 32 sets it apart from the seed of the node's own generator.
		return newWALDisk(w, n.id, uint64(n.id)<<8|uint64(n.twin)|1<<32)
	}
	return newMemDisk(w.initial.pos.Hash)
}
