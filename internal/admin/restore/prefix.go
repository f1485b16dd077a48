package restore

import (
	"cmp"
	"errors"
	"fmt"

	"juno"
	"juno/datadir"
	"juno/internal/directory/recovery"
	"juno/internal/directory/walport"
	"juno/internal/recovery/salvage"
	"juno/snapshot"
	"juno/verify"
)

// errPrefixComplete stops the reading of a source, whose rest may be large or damaged.
var errPrefixComplete = errors.New("the point is reached")

// headersMax is how many entry headers a detached certificate can carry after its own entry.
const headersMax = 65536

// prefix is a receiver that passes a history on up to a point, and ends it with a certificate of
// its last entry. A vote for an entry also counts for the entries before it, so the next
// certificate of the source can prove that entry too, together with the headers in between.
type prefix struct {
	snapshot.Receiver
	point Point
	// note receives the warning that the point is inside a batch.
	note func(string)
	keys *datadir.Directory // may have the key of the only voter; may be nil

	genesis *juno.Genesis
	// members has the memberships that the ends of epochs have proven, as far as Epoch and
	// Manifest have passed those on.
	members *verify.Memberships
	later   []*juno.EpochChange // the ends of epochs after the point
	// last is the newest entry that was passed on, prev the chain hash before it, and time its
	// time.
	last juno.Pos
	prev juno.Hash
	time juno.Millis
	// batchEnd is the last entry of the newest batch of commands that was passed on.
	batchEnd juno.Index
	proven   juno.Index // the newest entry whose proof was handed on
	// headers has the header of last, unless last is the position of a snapshot, and then the
	// headers of the entries after the point. hashes has the chain hashes of the entries after the
	// point, so it is empty until the point is passed.
	headers []juno.EntryHeader
	hashes  []juno.Hash
}

// Genesis implements snapshot.Receiver.
func (p *prefix) Genesis(g *juno.Genesis) (err error) {
	if err := p.Receiver.Genesis(g); err != nil {
		return err
	}
	for i := range g.Recoveries {
		r := &g.Recoveries[i]
		if e := r.Entry(); !p.point.includes(e.Index, e.Time) {
			return fmt.Errorf("%s is before the recovery at entry %d of %s: restore a source of "+
				"the ledger before it, such as an archive with --ledger %s", p.point, e.Index,
				e.Time, r.Change.Predecessor)
		}
	}
	p.genesis, p.last = g, juno.Pos{Hash: g.Origin()}
	p.members, err = verify.FromGenesis(g, juno.ClusterID{})
	return err
}

// Epoch implements snapshot.Receiver. The ends of epochs after the point are held back in later,
// because Manifest may need them.
func (p *prefix) Epoch(e *juno.EpochChange) error {
	if !p.point.includes(e.Entry.Index, e.Entry.Time) {
		// The same end may come more than once, so only the next one in the sequence is kept.
		if int(e.Certificate.Term.Epoch()-p.members.Newest().Config().Epoch) == len(p.later) {
			p.later = append(p.later, e)
		}
		return nil
	}
	return p.passEpoch(e)
}

func (p *prefix) passEpoch(e *juno.EpochChange) error {
	_ = p.members.ExtendAll([]juno.EpochChange{*e}) // the receiver refuses a bad one
	return p.Receiver.Epoch(e)
}

// Manifest implements snapshot.Receiver.
func (p *prefix) Manifest(m *snapshot.Manifest) error {
	if !p.point.includes(m.Pos.Index, m.Time) {
		return fmt.Errorf("the source begins with the state at entry %d of %s, which is after %s: "+
			"restore an archive, an older backup, or an export that was made with --whole",
			m.Pos.Index, m.Time, p.point)
	}
	p.last, p.time, p.proven = m.Pos, m.Time, m.Pos.Index
	// A node also signs snapshots from before its admission, and the copy must know the signer.
	// So the ends of epochs after the point are passed on until the signer's key is among the
	// known ones.
	for _, e := range p.later {
		if ring, err := p.members.NodeKeys(); err != nil || m.Check(ring) == nil {
			break
		}
		if err := p.passEpoch(e); err != nil {
			return err
		}
	}
	return p.Receiver.Manifest(m)
}

// Entries implements snapshot.Receiver.
func (p *prefix) Entries(all []juno.Entry) error {
	kept := 0
	for ; kept < len(all) && len(p.hashes) == 0 && p.keeps(&all[kept]); kept++ {
		e := &all[kept]
		p.headers = append(p.headers[:0], e.Header())
		p.prev, p.time = p.last.Hash, e.Time
		p.last = juno.Pos{Index: e.Index, Hash: p.headers[0].Chain(p.prev, e.Index)}
	}
	if p.last.Index == 0 {
		return fmt.Errorf("%s is before the first entry, of %s: name a later time", p.point,
			all[0].Time)
	}
	// The entries after the point are not passed on. Their hashes and headers connect the last
	// entry to the next certificate.
	for _, e := range all[kept:] {
		before, _ := p.HashAt(e.Index - 1)
		p.hashes = append(p.hashes, e.ChainHash(before))
		if len(p.headers) <= headersMax {
			p.headers = append(p.headers, e.Header())
		}
	}
	if kept == 0 {
		return nil
	}
	return p.Receiver.Entries(all[:kept])
}

// keeps reports whether the next entry belongs to the prefix. A batch of commands is kept only
// if all of it belongs there: it has one signature, and no other entry can follow a part of it.
func (p *prefix) keeps(e *juno.Entry) bool {
	if e.Index <= p.batchEnd {
		return true
	}
	if included := p.point.includes(e.Index, e.Time); !included || e.Type != juno.EntryBatchHead {
		return included
	}
	head, _ := juno.ParseBatchHead(e.Payload) // the receiver refuses a malformed one
	end := e.Index + juno.Index(head.Count)
	if !p.point.includes(end, e.Time) {
		p.note(fmt.Sprintf("%s is inside the batch of entries %d to %d, so the restore ends "+
			"before that batch", p.point, e.Index, end))
		return false
	}
	p.batchEnd = end
	return true
}

// HashAt implements juno.History, from the entry before last on.
func (p *prefix) HashAt(index juno.Index) (juno.Hash, bool) {
	switch last := p.last.Index; {
	case index+1 == last:
		return p.prev, true
	case index == last:
		return p.last.Hash, true
	case index > last && index-last <= juno.Index(len(p.hashes)):
		return p.hashes[index-last-1], true
	}
	return juno.Hash{}, false
}

// HeaderAt implements juno.History, from last on.
func (p *prefix) HeaderAt(index juno.Index) (juno.EntryHeader, bool) {
	if index < p.last.Index || index-p.last.Index >= juno.Index(len(p.headers)) {
		return juno.EntryHeader{}, false
	}
	return p.headers[index-p.last.Index], true
}

// Record implements snapshot.Receiver.
func (p *prefix) Record(r juno.Record) error {
	if r.Index <= p.last.Index {
		if r.Kind == juno.RecordProof {
			p.proven = max(p.proven, r.Index)
		}
		return p.Receiver.Record(r)
	}
	// This is the first certificate after the point. Comparing its hash also confirms the time of
	// the entry that has ended the prefix.
	next, err := walport.CertificateOf(r)
	hash, _ := p.HashAt(r.Index)
	if err != nil || next.Pos != (juno.Pos{Index: r.Index, Hash: hash}) {
		return fmt.Errorf("%w: the entries up to %d are not those of their certificate",
			snapshot.ErrCorrupt, r.Index)
	}
	if p.proven == p.last.Index {
		return errPrefixComplete
	}
	proof, err := p.proveLast(next)
	if err != nil {
		return err
	}
	return cmp.Or(p.Record(proof.Record()), errPrefixComplete)
}

// proveLast returns a certificate of the prefix's last entry, given the source's next certificate.
// Either the only voter signs a new one, or the votes of next are reused with the headers in
// between.
func (p *prefix) proveLast(next *juno.QuorumCertificate) (*juno.QuorumCertificate, error) {
	between := int(next.Pos.Index - p.last.Index)
	// The votes of next cannot be reused if too many headers lie in between, or if the last entry
	// is of another term than the votes.
	outOfReach := between+len(next.Headers) > headersMax || !juno.TermMatch(p.headers[0], next.Term)
	// The only voter's own certificate is small, and exists for every entry.
	file := salvage.OnlyVoterKey(p.keys, p.members.Newest().Config())
	if file != nil && (recovery.Alone(p.genesis) || outOfReach) {
		if _, err := p.members.Position(next, p); err != nil {
			return nil, fmt.Errorf("%w: %w", snapshot.ErrCorrupt, err)
		}
		key, err := file.Key()
		if err != nil {
			return nil, err
		}
		return recovery.Certify(key, p.genesis.ID(), next.Votes[0].Node, p.last, p)
	}
	if outOfReach {
		remedy := ""
		if len(p.members.Newest().Config().Voters) == 1 {
			remedy = ", or add --keys DIR, so that the node's key certifies it"
		}
		return nil, fmt.Errorf("no certificate of the source can prove a history that ends with "+
			"entry %d: restore to entry %d or %d%s", p.last.Index, p.proven, next.Pos.Index,
			remedy)
	}
	// A detached certificate brings the headers from its own position up to the voted entries.
	if next.Detached {
		p.headers = append(p.headers[:between+1], next.Headers...)
	}
	moved := &juno.QuorumCertificate{
		Term: next.Term, Pos: p.last, Kind: next.Kind, Votes: next.Votes,
	}
	return moved.Detach(p)
}

// reached reports whether the source has come as far as the point: it has shown an entry after the
// point, or its last entry has the point's index, or a time that is not before the point's.
func (p *prefix) reached() bool {
	return len(p.hashes) > 0 || p.last.Index > 0 && !p.point.includes(p.last.Index+1, p.time+1)
}

// End implements snapshot.Receiver. It does nothing, because finish ends the history.
func (*prefix) End() error { return nil }

// finish ends the history, given the error with which the reading of the source has ended. It
// fails if the source does not reach the point.
func (p *prefix) finish(err error) error {
	// Damage after the point does not matter once the entry with the point's index has its
	// proof.
	whole := p.point.Index > 0 && p.reached() && p.proven == p.last.Index && len(p.headers) > 0
	switch {
	case errors.Is(err, errPrefixComplete), whole && errors.Is(err, snapshot.ErrCorrupt):
	case err != nil:
		return err
	case !p.reached():
		return fmt.Errorf("the source ends with entry %d of %s, and does not reach %s: use --to "+
			"%[1]d, or add a newer source with --from", p.last.Index, p.time, p.point)
	}
	return p.Receiver.End()
}
