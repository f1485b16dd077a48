package cluster

import (
	"runtime"
	"sync/atomic"

	"juno"
)

// verifyBatchMax is how many signatures admission verifies together. A larger batch is no cheaper
// per signature, and would delay its first proposals.
const verifyBatchMax = 512

// admission checks the signatures of proposals, outside the loop. While it verifies one batch the
// next one collects, so batches grow with the load.
type admission struct {
	in  chan *Proposal
	out chan<- []*Proposal
	// batch verifies signatures, and caches the public keys that it has used. Only the goroutine of
	// run uses it.
	batch *juno.BatchVerifier
	// ring is a recent copy of the client keyring, and is immutable. It may be out of date. That is
	// safe, because the core's validator checks every entry again, against the keyring at the
	// entry's index.
	ring atomic.Pointer[juno.Keyring]
	// tip is a recent index of the end of the log.
	tip atomic.Uint64
	// config is a recent membership.
	config   atomic.Pointer[juno.EpochConfig]
	denied   func(client string, command []byte, reason error) // see Config.Denied; may be nil
	verified *atomic.Uint64                                    // counts signatures
	// seen, if not nil, stores good signatures, so that they are not verified again when they come
	// back in the leader's entries.
	seen *seen
}

// run works until stop is closed. Proposals that still wait then are refused, with the reason for
// which the node stops.
func (a *admission) run(stop <-chan struct{}, reason func() error) {
	waiting := make([]*Proposal, 0, verifyBatchMax)
	for {
		select {
		case p := <-a.in:
			waiting = append(waiting[:0], p)
		case <-stop:
			a.drain(reason())
			return
		}
		waiting = a.gather(waiting)
		if good := a.verify(waiting); len(good) > 0 {
			select {
			case a.out <- good:
			case <-stop:
				refuseAll(good, reason())
				a.drain(reason())
				return
			}
		}
	}
}

// gather appends to waiting the proposals that are available without blocking. In a batch of
// sixteen, a signature costs a third of what it costs alone. So gather yields the CPU once before
// it gives up: goroutines that are about to submit, such as clients that were just answered, can
// then join the batch. If there are none, yielding takes no time.
func (a *admission) gather(waiting []*Proposal) []*Proposal {
	for yielded := false; len(waiting) < verifyBatchMax; {
		select {
		case p := <-a.in:
			waiting = append(waiting, p)
			yielded = false
		default:
			if yielded {
				return waiting
			}
			runtime.Gosched()
			yielded = true
		}
	}
	return waiting
}

// verify returns the proposals with good signatures, and refuses the others.
func (a *admission) verify(waiting []*Proposal) []*Proposal {
	// signed has the proposals whose signatures must be verified. envelopes and hashes have their
	// statements and their keys in the cache seen, at the same positions.
	good := make([]*Proposal, 0, len(waiting))
	signed := make([]*Proposal, 0, len(waiting))
	envelopes := make([]juno.Envelope, 0, len(waiting))
	hashes := make([]juno.Hash, 0, len(waiting))
	ring, at := a.ring.Load(), juno.Index(a.tip.Load()+1)
	for _, p := range waiting {
		if p.byAdmins() {
			if err := a.approve(p); err != nil {
				p.ticket.finish(nil, err)
				continue
			}
			good = append(good, p)
			continue
		}
		hash, known := a.known(&p.envelope, ring, at)
		if known {
			good = append(good, p)
			continue
		}
		signed, envelopes = append(signed, p), append(envelopes, p.envelope)
		hashes = append(hashes, hash)
	}
	a.verified.Add(uint64(len(envelopes)))
	for i, o := range ring.OpenAllWith(a.batch, envelopes, at) {
		if o.Err != nil {
			if e := &envelopes[i]; a.denied != nil {
				signer, _ := ring.Lookup(e.Key)
				a.denied(signer.Subject, e.Body, o.Err)
			}
			signed[i].ticket.finish(nil, o.Err)
			continue
		}
		if a.seen != nil {
			a.seen.add(hashes[i])
		}
		good = append(good, signed[i])
	}
	return good
}

// known reports whether a client's signature was verified before, and its key is still valid at the
// index at. That happens when a command arrives twice, from the client or through other nodes. hash
// is the key of the signature in the cache seen.
func (a *admission) known(
	e *juno.Envelope, ring *juno.Keyring, at juno.Index,
) (hash juno.Hash, known bool) {
	if a.seen == nil {
		return hash, false
	}
	signer, err := ring.Signer(e.Key, at)
	if err != nil {
		return hash, false // OpenAllWith returns the error again
	}
	message := juno.AppendSigningBytes(make([]byte, 0, 64+len(e.Body)), e.Kind, ring.Cluster(),
		e.Body)
	hash = signatureHash(signer.Public, message, e.Signature)
	return hash, a.seen.has(hash)
}

// approve checks the signatures of administrators against the membership in force. The log's
// Validator checks them again, at the index of the entry.
func (a *admission) approve(p *Proposal) error {
	config, cluster := a.config.Load(), a.ring.Load().Cluster()
	if p.membership != nil {
		return p.membership.Verify(config, cluster)
	}
	// The previous nonce is given as 0, which leaves the check of the nonce to the Validator.
	return p.mode.Verify(config, cluster, 0)
}

// drain refuses the proposals that are left in the queue.
func (a *admission) drain(reason error) {
	for {
		select {
		case p := <-a.in:
			p.ticket.finish(nil, reason)
		default:
			return
		}
	}
}

// refuseAll ends the tickets of proposals with an error.
func refuseAll(all []*Proposal, err error) {
	for _, p := range all {
		p.ticket.finish(nil, err)
	}
}
