package embedded

import (
	"time"

	"juno/cluster/consensus"
)

const (
	// leadWithin bounds how long Open waits for its node to lead. That takes two syncs; a disk
	// that needs longer is slow, and no reason to refuse to open.
	leadWithin    = 10 * time.Second
	leadPollEvery = time.Millisecond
)

// awaitLead waits until the only voter leads its term and has executed the term's first entry,
// and has worked off the deadlines up to then. From then on only new deadlines change the ledger by
// themselves. The error is why the node stopped instead.
func (l *Ledger) awaitLead() error {
	if len(l.dir.Genesis.FirstConfig().Voters) > 1 || l.node.Status().Superseded {
		return nil
	}
	ticker := time.NewTicker(leadPollEvery)
	defer ticker.Stop()
	for end := time.Now().Add(leadWithin); time.Now().Before(end); {
		s := l.node.Status()
		if s.Role == consensus.Leader && s.Applied.Index == s.Last.Index &&
			(s.Halted || !l.dueBy(l.Head().Time)) {
			return nil
		}
		select {
		case <-ticker.C:
		case <-l.node.Failed():
			return l.node.Stop()
		}
	}
	if l.dueBy(l.Head().Time) {
		l.warn("pending entries are still being expired; their holds are released meanwhile")
	}
	return nil
}
