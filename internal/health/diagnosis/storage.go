package diagnosis

// judgeStorage shows damage to a node's files. What is repaired needs nothing but a look at the
// disk, so it is a note.
func (s *Cluster) judgeStorage(n *Node) {
	storage := &n.Report.Storage
	if storage.Damage != "" {
		s.add(ExitWarning, n, "damaged: %s", storage.Damage)
	}
	if storage.Repaired > 0 {
		s.note(n, "repairs since its start: %d; the last: %s", storage.Repaired, storage.Repair)
	}
}
