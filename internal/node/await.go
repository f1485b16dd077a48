package node

import (
	"time"

	"juno/cluster/consensus"
)

const (
	// leadWithin limits how long Open waits for its node to become the leader, which takes two
	// syncs. A disk that needs longer is slow, but that is no reason for Open to fail.
	leadWithin    = 10 * time.Second
	leadPollEvery = time.Millisecond
)

// awaitLead waits until the only voter is the leader, has executed its whole log, and, unless the
// ledger is halted or deadlines are held or hidden (see dueBy), has ended the pending entries that
// were due at the time of the newest entry. After that, the ledger changes by itself only when it
// ends further pending entries.
//
// It does not wait if the ledger began with several voters or is halted permanently, and it gives
// up after leadWithin. It returns an error only if the node has stopped.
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
