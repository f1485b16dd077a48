package node

import (
	"juno"
	"juno/cluster/consensus"
	"juno/internal/recovery/salvage"
)

// Acknowledged returns the newest entry that the only voter may have acknowledged, even without a
// certificate. For any other node it is the newest certified entry.
//
// A node delays writing certificates, so after a crash the last acknowledged entries may have none.
// This file lets a reader certify them, so that exports and archives can include them.
func (i internals) Acknowledged() juno.Index {
	l := i.l
	record, found := l.log.wal().Newest(juno.RecordHighQC)
	high, err := consensus.ParseHighQC(record.Bytes)
	if !l.log.ownEngine || !found || err != nil {
		return l.proven()
	}
	// The only voter stores a position in the record RecordHighQC before it acknowledges the entry
	// there. When it starts again, it continues from that position, and replaces any later entries
	// of its log. So a certificate for one of those would fork the ledger.
	return salvage.CommittedAlone(l.dir, l.log.wal(), l.proven(), high.Pos.Index)
}

// CertifyTail signs a certificate for a reader's acknowledged entries, and reports whether it
// could. Certified, Proof and ExportPart then use it. An encrypted key without its passphrase is an
// error.
//
// The certificate is not stored, because a reader writes nothing to the log. The node keeps the
// same entries when it starts again, and then certifies them itself.
func (i internals) CertifyTail() (signed bool, _ error) {
	l := i.l
	c, err := salvage.CertifyTail(l.dir, l.log.wal(), l.proven(), i.Acknowledged())
	if c != nil {
		l.reader.tail.Store(c)
	}
	return c != nil, err
}

// tailProof returns the certificate of CertifyTail while it is newer than every certificate in the
// log, and else nil.
func (l *Ledger) tailProof() *juno.QuorumCertificate {
	if l.reader == nil {
		return nil
	}
	if c := l.reader.tail.Load(); c != nil && c.Pos.Index > l.proven() {
		return c
	}
	return nil
}
