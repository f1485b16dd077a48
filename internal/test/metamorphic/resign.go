package metamorphic

import "juno/internal/serve/backend"

// restartAndResign restarts a node, and makes the leader hand over. Other engines choose their
// leaders by themselves.
func restartAndResign(w *world, n *instance) {
	restart(w, n)
	if w.engine != nil {
		return
	}
	var leader *instance
	await("a leader with a quorum", func() bool {
		for _, n := range w.running() {
			if s := n.Status(); s.TermKnown && s.Leader == s.ID && s.Reachable {
				leader = n
			}
		}
		return leader != nil
	})
	defer must(backend.Share(leader.Ledger, func(error) {}))()
	w.juno("node", "resign", leader.path)
}
