package diagnosis

// checkStorage shows damage to a node's files. Damage that has been repaired is only a note,
// because the operator needs to do no more than check the disk.
func (s *Cluster) checkStorage(n *Node) {
	storage := &n.Report.Storage
	if storage.Damage != "" {
		s.add(ExitWarning, n, "damaged: %s", storage.Damage)
	}
	if storage.Repaired > 0 {
		s.note(n, "repairs since its start: %d; the last: %s", storage.Repaired, storage.Repair)
	}
}
