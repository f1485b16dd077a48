package statecheck

import "juno"

const (
	// frameKind is the first byte of a report's frame, the message that carries it between
	// nodes. No frame of either consensus engine begins with it.
	frameKind     = 32
	reportVersion = 1
	// signedKind is the kind under which a report is signed. It differs from a checkpoint's
	// kind, so that the signatures of reports never add up to a checkpoint certificate.
	signedKind juno.Kind = 21
	// samplesSent is the most samples in a report. Each sample is thus sent in several reports,
	// because a frame may be lost.
	samplesSent = 4
	// frameBytes is the length of the longest frame.
	frameBytes = 7 + samplesSent*(8+2*juno.HashBytes) + juno.SignatureBytes
)

// Report is a voter's newest samples, such as node2's after entries 1180 and 1200.
//
// Canonical bytes, with sizes in parentheses: frame kind (1), the body, its signature (64). The
// body is version (1), node (4), count (uvarint), and for each sample the index (8), the chain
// hash (32) and the state hash (32).
type Report struct {
	Node    juno.NodeID
	Samples []Sample
}

// Seal returns the signed frame of a report.
func (r Report) Seal(key juno.PrivateKey, cluster juno.ClusterID) []byte {
	b := juno.AppendU32([]byte{frameKind, reportVersion}, uint32(r.Node))
	b = juno.AppendUvarint(b, uint64(len(r.Samples)))
	for _, s := range r.Samples {
		b = append(juno.AppendPos(b, s.Pos), s.State[:]...)
	}
	signature := juno.Seal(key, cluster, signedKind, b[1:]).Signature
	return append(b, signature[:]...)
}

// IsFrame reports whether a frame is meant for Open.
func IsFrame(frame []byte) bool {
	return len(frame) > juno.SignatureBytes && len(frame) <= frameBytes && frame[0] == frameKind
}

// Open returns the report in a frame, if it is well-formed and the member has signed it.
func Open(frame []byte, from juno.Member, cluster juno.ClusterID) (r Report, ok bool) {
	if !IsFrame(frame) {
		return r, false
	}
	end := len(frame) - juno.SignatureBytes
	d := juno.NewDecoder(frame[1:end])
	d.Version(reportVersion, "state report")
	r.Node = juno.NodeID(d.U32())
	for range d.Count(samplesSent) {
		r.Samples = append(r.Samples, Sample{d.Pos(), d.Hash()})
	}
	message := juno.AppendSigningBytes(nil, signedKind, cluster, frame[1:end])
	return r, d.Done() == nil && r.Node == from.ID &&
		juno.VerifySignature(from.Public, message, juno.Signature(frame[end:]))
}
