package audit

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"juno"
	"juno/verify"
)

// CheckProofs is the name of the check of commit certificates and ends of epochs.
const CheckProofs = "proofs"

const (
	// windowEntries is the number of the newest entries that a certificate may refer to. It is
	// twice the number of uncommitted entries that consensus allows by default. The window
	// (window.go) takes 88 bytes for each on a 64-bit machine.
	windowEntries = 128 << 10
	// waitingMax bounds the votes and headers, of some 200 bytes each, in the certificates that
	// wait for entries or for a membership. An honest node has only a few such certificates, but a
	// forged file may have millions.
	waitingMax = 1 << 20
	// jobAttestations is how many certificates are proven in one batch.
	jobAttestations = 256
)

// proofs checks commit certificates against the entries, under memberships that package verify has
// proven. The entries say where epochs end, but never who votes in the next one.
type proofs struct {
	finding juno.Finding
	pool    *pool
	members *verify.Memberships
	window  *window
	// ends are the Config entries on the chain, by the epoch that they end.
	ends    map[uint32]juno.Pos
	waiting []*juno.QuorumCertificate // certificates whose entries or epochs have not come yet
	weight  int                       // the sum of weightOf over waiting
	// wake is the earliest entry that a waiting certificate with a proven membership waits for; 0
	// if there is none.
	wake    juno.Index
	dropped int                       // certificates that were dropped because of waitingMax
	filling []*verify.Attestation     // certificates whose signatures are still to be checked
	unknown map[uint32]*unprovenEpoch // epochs whose membership is not proven, at the end

	// newest is the newest proven position. pool.mu guards it.
	newest *verify.ProvenPosition
}

// unprovenEpoch summarizes the certificates that claim an epoch whose membership is not proven.
type unprovenEpoch struct {
	certificates int
	first        juno.Index
	nodes        map[juno.NodeID]bool
}

func newProofs(pool *pool, o *Options) *proofs {
	return &proofs{
		finding: juno.Finding{Check: CheckProofs, From: o.From, OK: true}, pool: pool,
		members: o.Members, window: newWindow(o.Start), ends: make(map[uint32]juno.Pos),
		unknown: make(map[uint32]*unprovenEpoch),
	}
}

// fail notes a fault. The workers of the pool may do so at the same time.
func (p *proofs) fail(at juno.Index, expected string, err error) {
	p.pool.keep(&p.finding, fault{at, expected, "one that is not", err.Error()})
}

// entry notes the next entry, and checks what waited for it.
func (p *proofs) entry(e *juno.Chained, header juno.EntryHeader) {
	p.window.add(e, header)
	if e.Type == juno.EntryConfig {
		// Only the first Config entry of an epoch ends it.
		if _, twice := p.ends[e.Term.Epoch()]; !twice {
			p.ends[e.Term.Epoch()] = e.Pos()
		}
	}
	if p.wake != 0 && e.Index >= p.wake {
		p.retry()
	}
}

// wait keeps a certificate until its entries and its membership are there.
func (p *proofs) wait(c *juno.QuorumCertificate) {
	if p.weight+weightOf(c) > waitingMax {
		p.dropped++
		return
	}
	p.waiting, p.weight = append(p.waiting, c), p.weight+weightOf(c)
	p.wakeFor(c)
}

// weightOf returns how many votes and headers a certificate has, and one for itself.
func weightOf(c *juno.QuorumCertificate) int { return 1 + len(c.Votes) + len(c.Headers) }

// wakeFor arranges for retry to be called once the entries that a certificate refers to have come.
// A certificate whose membership is not proven waits for the end of the previous epoch instead.
func (p *proofs) wakeFor(c *juno.QuorumCertificate) {
	at := furthest(c)
	if p.members.Of(c.Term.Epoch()) != nil && (p.wake == 0 || at < p.wake) {
		p.wake = at
	}
}

// retry checks the waiting certificates whose entries and membership have arrived in the meantime.
func (p *proofs) retry() {
	p.wake = 0
	p.waiting = slices.DeleteFunc(p.waiting, func(c *juno.QuorumCertificate) bool {
		ready := p.ready(c)
		if ready {
			p.weight -= weightOf(c)
			p.check(c)
		} else {
			p.wakeFor(c)
		}
		return ready
	})
}

func (p *proofs) ready(c *juno.QuorumCertificate) bool {
	return furthest(c) <= p.window.last && p.members.Of(c.Term.Epoch()) != nil
}

// furthest returns the newest entry that a certificate refers to. Besides the certificate's
// position, each vote may name a position that its node has prepared.
func furthest(c *juno.QuorumCertificate) juno.Index {
	most := c.Pos.Index
	for i := range c.Votes {
		if v := &c.Votes[i]; v.Prepared != nil {
			most = max(most, v.Prepared.Index)
		}
	}
	return most
}

// certificate checks a certificate, or lets it wait.
func (p *proofs) certificate(c *juno.QuorumCertificate) {
	switch {
	case c.Pos.Index < p.finding.From:
		// It proves only entries before the reported range.
	case p.ready(c):
		p.check(c)
	default:
		p.wait(c)
	}
}

// epoch notes the end of an epoch, and proves the membership of the next one if all before are
// proven.
func (p *proofs) epoch(e *juno.EpochChange) {
	if err := p.members.ExtendAll([]juno.EpochChange{*e}); err != nil {
		p.fail(e.Entry.Index, "the proven end of an epoch", err)
		return
	}
	p.retry()
}

// check checks a certificate against the entries, and queues its signatures for verification if
// nothing is wrong with it.
func (p *proofs) check(c *juno.QuorumCertificate) {
	const expected = "a valid commit certificate"
	// The window no longer has the entry, so the certificate cannot be compared with the chain.
	// That is no fault, because newer certificates also prove the entries before them.
	if _, held := p.window.HashAt(c.Pos.Index); !held &&
		c.Pos.Index+windowEntries <= p.window.last {
		return
	}
	a, err := p.members.Attest(c, p.window)
	if err != nil {
		p.fail(c.Pos.Index, expected, err)
		return
	}
	if p.filling = append(p.filling, a); len(p.filling) == jobAttestations {
		p.send()
	}
}

// send has the signatures of some certificates checked.
func (p *proofs) send() {
	if len(p.filling) > 0 {
		p.pool.jobs <- &job{attestations: p.filling, proofs: p}
		p.filling = nil
	}
}

// proven records the outcomes of some certificates. A worker of the pool calls it.
func (p *proofs) proven(all []verify.Outcome, of []*verify.Attestation) {
	p.pool.mu.Lock()
	defer p.pool.mu.Unlock()
	for i, o := range all {
		if o.Err != nil {
			keep(&p.finding, fault{
				of[i].Pos().Index, "a valid commit certificate", "one that is not", o.Err.Error(),
			})
			continue
		}
		p.finding.Items++
		if p.newest == nil || p.newest.Pos().Index < o.Position.Pos().Index {
			p.newest = o.Position
		}
	}
}

// finish checks what still waits, and that the chain goes through every end of an epoch.
func (p *proofs) finish() {
	for _, c := range p.waiting {
		if epoch := c.Term.Epoch(); p.members.Of(epoch) == nil {
			p.claim(epoch, c)
		} else {
			p.check(c)
		}
	}
	p.waiting = nil
	p.send()
	for epoch := uint32(1); p.members.Of(epoch) != nil; epoch++ {
		at := p.members.Of(epoch).Begin()
		// at is where the proven memberships say that the previous epoch ended, and on is where the
		// log ends it. If the log has shown no Config entry of that epoch, the log's entry with the
		// same index is compared, as long as the window still has it.
		on, held := p.ends[epoch-1]
		if h, near := p.window.HashAt(at.Index); near && !held {
			on, held = juno.Pos{Index: at.Index, Hash: h}, true
		}
		if held && on != at { // rule: epoch-on-chain
			p.fail(on.Index, "the entry that a quorum of its epoch committed", fmt.Errorf(
				"epoch %d ended at %s, the log has %s", epoch-1, at, on))
		}
	}
}

// claim notes a certificate of an epoch whose membership is not proven. conclude reports it as a
// fault.
func (p *proofs) claim(epoch uint32, c *juno.QuorumCertificate) {
	u := p.unknown[epoch]
	if u == nil {
		u = &unprovenEpoch{first: c.Pos.Index, nodes: make(map[juno.NodeID]bool)}
		p.unknown[epoch] = u
	}
	u.certificates++
	u.first = min(u.first, c.Pos.Index)
	for i := range c.Votes {
		u.nodes[c.Votes[i].Node] = true
	}
}

// conclude completes the finding with how far the log is proven. It is called when all signatures
// are verified.
func (p *proofs) conclude() {
	for _, epoch := range slices.Sorted(maps.Keys(p.unknown)) {
		u := p.unknown[epoch]
		at := u.first
		why := fmt.Sprintf("nothing proves that epoch %d ended", epoch-1)
		if end, held := p.ends[epoch-1]; held {
			at = min(at, end.Index+1)
			why = fmt.Sprintf("no quorum of epoch %d committed entry %d, which names its voters",
				epoch-1, end.Index)
		}
		// The fault is placed at the first entry that is known to belong to the unproven epoch.
		keep(&p.finding, fault{
			at, fmt.Sprintf("a proven membership of epoch %d", epoch),
			fmt.Sprintf("only the word of %s, in %d certificates",
				juno.NodeNames(slices.Sorted(maps.Keys(u.nodes))), u.certificates), why,
		})
	}
	if p.dropped > 0 {
		keep(&p.finding, fault{
			p.window.last + 1, fmt.Sprintf("at most %d votes ahead of the log", waitingMax),
			fmt.Sprintf("%d certificates more", p.dropped),
			"they speak of entries that are not held",
		})
	}
	if open := p.open(); p.finding.OK && open > 0 {
		p.finding.Detail = fmt.Sprintf("the last %d entries are not proven to be committed", open)
	}
}

// open returns how many entries at the end no certificate proves.
func (p *proofs) open() juno.Index {
	covered := p.finding.From - 1
	if p.newest != nil {
		covered = max(covered, p.newest.Pos().Index)
	}
	return p.window.last - min(covered, p.window.last)
}

var errNoMembers = errors.New("audit: certificates need the memberships that verify proves")
