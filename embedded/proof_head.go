package embedded

import (
	"cmp"

	"juno"
	"juno/datadir"
	"juno/internal/recovery"
)

// certifyHead returns a commit certificate of the newest entry if the log has none yet, and this
// directory is that of the only voter; otherwise nil. A node writes certificates only when it is
// idle, so a backup or a crash can leave acknowledged entries without one. Starting the node to get
// it would append an entry, which forks a copy from its original. The certificate is not stored.
func (l *Ledger) certifyHead() (*juno.QuorumCertificate, error) {
	head := l.Head().Pos
	if l.node != nil || l.settings.Engine != datadir.OwnEngine || !l.alone() ||
		head.Index <= l.proven() {
		return nil, nil
	}
	key, votes, err := l.secret()
	if err != nil || !votes {
		return nil, err
	}
	log := &headers{history: l.queryHistory()}
	c, err := recovery.Certify(key, l.cluster, l.id, head, log)
	return c, cmp.Or(log.err, err)
}
