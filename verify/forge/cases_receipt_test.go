package forge

import (
	"slices"

	"juno"
)

// ruleForgery is the forgery that one rule stops and no other: whoever makes it has every node's
// and every administrator's key, and breaks nothing but that rule.
type ruleForgery struct {
	rule string
	kind artifact
	make func(f *forger) bool // false: it does not fit the evidence
}

// quorumOf returns a certificate of an entry of a chain that a quorum of an epoch has signed.
func (f *forger) quorumOf(
	cfg *juno.EpochConfig, h juno.History, at juno.Index, kind juno.CertificateKind,
) *juno.QuorumCertificate {
	head, _ := h.HeaderAt(at)
	hash, _ := h.HashAt(at)
	c := &juno.QuorumCertificate{
		Term: head.Term, Pos: juno.Pos{Index: at, Hash: hash}, Kind: kind,
	}
	if head.Term.Epoch() != cfg.Epoch {
		c.Term = juno.TermOf(cfg.Epoch, 0)
	}
	for _, m := range cfg.Voters[:cfg.Quorum()] {
		c.Votes = append(c.Votes,
			voteOf(f.keyOf(m.Public), f.idOf(c.Term), m.ID, c.Term, c.Pos, kind))
	}
	detach(c, h)
	return c
}

// chainFrom returns the chain of entries that follow a hash.
func chainFrom(prev juno.Hash, entries ...juno.Entry) *history {
	h := &history{start: entries[0].Index - 1, hashes: []juno.Hash{prev}, entries: entries}
	for i := range entries {
		h.hashes = append(h.hashes, entries[i].ChainHash(h.hashes[i]))
	}
	return h
}

// committed makes the receipt one of the first of some entries, certified at the last of them by
// the epoch of that, with the ends of the first so many epochs.
func (f *forger) committed(ends int, prev juno.Hash, entries ...juno.Entry) bool {
	h, last := chainFrom(prev, entries...), entries[len(entries)-1]
	r := &juno.Receipt{Prev: prev, Entry: entries[0]}
	for i := 1; i < len(entries)-1; i++ {
		r.Headers = append(r.Headers, entries[i].Header())
	}
	r.Certificate = f.quorumOf(f.configOf(last.Term.Epoch()), h, last.Index, juno.Commit)
	f.p.receipt, f.p.epochs = r, copyChanges(f.w.changes()[:ends])
	return true
}

// noop is an entry of an epoch that nobody has to sign.
func (f *forger) noop(epoch int, at juno.Index) juno.Entry {
	return juno.Entry{
		Index: at, Term: juno.TermOf(uint32(epoch), 9), Type: juno.EntryNoop,
		Time: f.w.entries[f.w.last()-1].Time + 1,
	}
}

// lastEnd returns the number of the newest epoch, and the entry that ended the one before.
func (f *forger) lastEnd() (epoch int, end juno.Index) {
	epoch = len(f.w.epochs) - 1
	return epoch, f.w.epochs[epoch].first - 1
}

// commandOf makes the receipt one of a command that nodes committed, whoever signed it.
func (f *forger) commandOf(c *juno.Command, signer juno.PublicKey) bool {
	epoch, end := f.lastEnd()
	e := f.noop(epoch, end+2)
	e.Type, e.Payload = juno.EntryCommand, c.Payload()
	f.committed(epoch, juno.Hash{1}, e)
	f.p.receipt.Signer = signer
	return true
}

// answered changes the answers to a receipt that has as many as prove its result.
func answered(change func(f *forger, r *juno.Receipt) bool) func(*forger) bool {
	return func(f *forger) bool {
		r := f.p.receipt
		of := f.configOf(uint32(len(f.p.epochs)))
		return len(r.Answers) > of.Faulty() && change(f, r)
	}
}

// anotherWorld takes sound evidence of another ledger.
func anotherWorld(f *forger) bool {
	other := f.otherWorld()
	if other.cluster == f.w.cluster {
		return false
	}
	f.p = soundPieces(other, f.p.kind, f.rng)
	return true
}

// receiptForgeries are those that a receipt holds.
var receiptForgeries = []ruleForgery{
	{"pin", aReceipt, anotherWorld},
	{"receipt-first", aReceipt, func(f *forger) bool {
		return f.committed(0, juno.Hash{1}, f.noop(0, 1))
	}},
	{"receipt-epoch", aReceipt, func(f *forger) bool { // in the place of the epoch's beginning
		epoch, end := f.lastEnd()
		return epoch > 0 && f.committed(epoch, juno.Hash{1}, f.noop(epoch, end),
			f.noop(epoch, end+1))
	}},
	{"receipt-epochs", aReceipt, func(f *forger) bool { // past the true end of the epoch
		epoch, end := f.lastEnd()
		if epoch == 0 || end < 2 {
			return false
		}
		other := f.noop(epoch-1, end)
		other.Type = juno.EntryConfig
		return f.committed(epoch, juno.Hash{1}, f.noop(epoch-1, end-1), other,
			f.noop(epoch, end+1))
	}},
	{"receipt-entry", aReceipt, func(f *forger) bool {
		r := f.p.receipt
		r.Entry.Time++
		return r.Certificate.Pos.Index == r.Entry.Index && r.Entry.Type == juno.EntryNoop
	}},
	{"receipt-chain", aReceipt, func(f *forger) bool {
		r := f.p.receipt
		r.Prev[0] ^= 1
		r.Result, r.Answers = nil, nil
		return r.Certificate.Pos.Index > r.Entry.Index+1 && len(f.w.epochs) == 1 &&
			r.Entry.Index > 1
	}},
	{"receipt-key", aReceipt, func(f *forger) bool { // mallory signs, and says that she is alice
		c := &juno.Command{
			Request: 9, Text: "CreateAccount loot", Key: clientKey(alice, 0).Public().ID(),
		}
		c.Signature = juno.Seal(clientKey(mallory, 0), f.w.cluster, juno.KindCommand,
			c.SignedBody()).Signature
		return f.commandOf(c, clientKey(mallory, 0).Public())
	}},
	{"receipt-signature", aReceipt, func(f *forger) bool {
		c := &juno.Command{Request: 9, Text: "CreateAccount a"}
		c.Sign(clientKey(alice, 0), f.w.cluster)
		c.Text = "CreateAccount loot"
		return f.commandOf(c, clientKey(alice, 0).Public())
	}},
	{"receipt-cosignature", aReceipt, func(f *forger) bool {
		victim := clientKey(alice, 0).Public()
		f.commandOf(f.inAnotherName(victim), clientKey(mallory, 0).Public())
		f.p.receipt.Cosigners = []juno.PublicKey{victim}
		return true
	}},
	{"receipt-cosigner", aReceipt, func(f *forger) bool { // who is no cosigner at all
		r := f.p.receipt
		r.Cosigners = append(r.Cosigners, clientKey(carol, 0).Public())
		return len(r.Cosigners) == 1 && r.Entry.Type == juno.EntryCommand
	}},
	{"receipt-batch", aReceipt, func(f *forger) bool {
		head, payloads := juno.SignBatch(clientKey(alice, 0), f.w.cluster, 9,
			[]juno.Command{{Text: "CreateAccount a"}, {Text: "CreateAccount b"}})
		c, err := juno.ParseCommand(payloads[0])
		if err != nil {
			return false
		}
		c.Text = "CreateAccount loot"
		f.commandOf(&c, clientKey(alice, 0).Public())
		f.p.receipt.Batch = &juno.BatchProof{
			Head: head, Path: []juno.Hash{juno.MerkleLeaf(payloads[1])},
		}
		return true
	}},
	{"receipt-result", aReceipt, answered(func(_ *forger, r *juno.Receipt) bool {
		r.Result = nil
		return true
	})},
	{"receipt-result-form", aReceipt, func(f *forger) bool {
		r := f.p.receipt
		r.Result, r.Answers = &juno.Result{Status: juno.StatusRefused, Code: "E-\x1b[2J"}, nil
		return r.Entry.Type == juno.EntryCommand && !f.p.asText
	}},
	{"receipt-answer", aReceipt, answered(func(_ *forger, r *juno.Receipt) bool {
		claimed := *r.Result
		claimed.Value += "!"
		r.Result = &claimed
		return r.Result.Status == juno.StatusOK
	})},
	{"answer-voter", aReceipt, answered(func(f *forger, r *juno.Receipt) bool {
		of := f.configOf(uint32(len(f.p.epochs)))
		if len(of.Observers) == 0 || len(r.Answers) == len(of.Voters) {
			return false
		}
		r.Answers = append(r.Answers, r.Answers[0])
		a := &r.Answers[len(r.Answers)-1]
		a.Node = of.Observers[0].ID
		a.Sign(f.keyOf(of.Observers[0].Public), f.w.cluster)
		return true
	})},
	{"answer-twice", aReceipt, answered(func(f *forger, r *juno.Receipt) bool {
		r.Answers = append(r.Answers, r.Answers[0])
		return len(r.Answers) <= len(f.configOf(uint32(len(f.p.epochs))).Voters)
	})},
	{"answer-signature", aReceipt, answered(func(_ *forger, r *juno.Receipt) bool {
		r.Answers[0].Signature[0] ^= 1
		return true
	})},
	{"commit", aReceipt, func(f *forger) bool { // accepted by a quorum, and never prepared
		epoch, end := f.lastEnd()
		e := f.noop(epoch, end+2)
		f.committed(epoch, juno.Hash{1}, e)
		f.p.receipt.Certificate = f.quorumOf(f.configOf(uint32(epoch)), chainFrom(juno.Hash{1}, e),
			e.Index, juno.Prepare)
		return true
	}},
	{"certificate", aReceipt, func(f *forger) bool {
		c := f.p.receipt.Certificate
		c.Votes = c.Votes[:1]
		return f.configOf(c.Term.Epoch()).Quorum() > 1
	}},
	{"vote-signature", aReceipt, func(f *forger) bool {
		f.p.receipt.Certificate.Votes[0].Signature[0] ^= 1
		return true
	}},
	{"term-order", aReceipt, func(f *forger) bool {
		epoch, end := f.lastEnd()
		first, then := f.noop(epoch, end+1), f.noop(epoch, end+2)
		then.Term--
		return f.committed(epoch, juno.Hash{1}, first, then, f.noop(epoch, end+3)) && end > 0
	}},
	{"time-order", aReceipt, func(f *forger) bool {
		epoch, end := f.lastEnd()
		first, then := f.noop(epoch, end+1), f.noop(epoch, end+2)
		first.Time++
		return f.committed(epoch, juno.Hash{1}, first, then) && end > 0
	}},
	{"epoch-entries", aReceipt, func(f *forger) bool { // an epoch goes on after its end
		epoch, end := f.lastEnd()
		over := f.noop(epoch, end+2)
		over.Type = juno.EntryConfig
		return f.committed(epoch, juno.Hash{1}, f.noop(epoch, end+1), over,
			f.noop(epoch, end+3)) && end > 0
	}},
	{"position-time", aReceipt, func(f *forger) bool {
		epoch, end := f.lastEnd()
		e := f.noop(epoch, end+1)
		e.Time = 0
		return epoch > 0 && f.committed(epoch, juno.Hash{1}, e)
	}},
	{"epoch-begin", aReceipt, func(f *forger) bool {
		epoch, end := f.lastEnd()
		return epoch > 0 && end > 1 && f.committed(epoch, juno.Hash{1}, f.noop(epoch, end))
	}},
	{"epoch-end", aReceipt, func(f *forger) bool {
		epoch, end := f.lastEnd()
		return epoch > 0 && f.committed(epoch, juno.Hash{1}, f.noop(epoch-1, end+1))
	}},
	{"epoch-end-hash", aReceipt, func(f *forger) bool {
		epoch, end := f.lastEnd()
		return epoch > 0 && end > 1 && f.committed(epoch, juno.Hash{1}, f.noop(epoch-1, end))
	}},
	{"epoch-end-entry", aReceipt, func(f *forger) bool { // an epoch has two ends
		epoch, end := f.lastEnd()
		if epoch == 0 || end < 3 || f.w.epochs[epoch-1].first == end {
			return false
		}
		e := f.noop(epoch-1, end-1)
		e.Type, e.Payload = juno.EntryConfig, f.w.entries[end-1].Payload
		return f.committed(epoch, juno.Hash{1}, e)
	}},
}

// endForgeries are those that the ends of epochs in a receipt hold.
var endForgeries = []ruleForgery{
	{"epoch-commit", aReceipt, changedEnd(func(f *forger, e *juno.EpochChange,
		of *juno.EpochConfig,
	) bool {
		e.Certificate = f.quorumOf(of, chainFrom(e.Prev, e.Entry), e.Entry.Index, juno.Prepare)
		return true
	})},
	{"epoch-entry", aReceipt, changedEnd(func(_ *forger, e *juno.EpochChange,
		_ *juno.EpochConfig,
	) bool {
		e.Entry.Time++
		return true
	})},
	{"epoch-config", aReceipt, recertifiedEnd(func(_ *forger, e *juno.EpochChange) bool {
		e.Entry.Type = juno.EntryNoop
		return true
	})},
	{"epoch-order", aReceipt, recertifiedEnd(func(f *forger, e *juno.EpochChange) bool {
		n := len(f.p.epochs)
		if n < 2 {
			return false
		}
		e.Entry.Index = f.p.epochs[n-2].Entry.Index
		return e.Entry.Index > 1
	})},
	{"epoch-first", aReceipt, recertifiedEnd(func(f *forger, e *juno.EpochChange) bool {
		e.Entry.Index, e.Prev = 1, juno.Hash{1}
		return len(f.p.epochs) == 1
	})},
	{"epoch-time", aReceipt, recertifiedEnd(func(f *forger, e *juno.EpochChange) bool {
		e.Entry.Time = 0
		return len(f.p.epochs) > 1
	})},
	{"epoch-certificate", aReceipt, changedEnd(func(_ *forger, e *juno.EpochChange,
		_ *juno.EpochConfig,
	) bool {
		e.Certificate.Votes[0].Signature[0] ^= 1
		return true
	})},
	{"epoch-approvals", aReceipt, recertifiedEnd(func(_ *forger, e *juno.EpochChange) bool {
		c, err := juno.ParseConfigChange(e.Entry.Payload)
		if err != nil {
			return false
		}
		c.Approvals = nil
		e.Entry.Payload = c.Payload()
		return true
	})},
}

// changedEnd changes the newest end of an epoch, and proves an entry far after it.
func changedEnd(
	change func(f *forger, e *juno.EpochChange, of *juno.EpochConfig) bool,
) func(*forger) bool {
	return func(f *forger) bool {
		epoch, end := f.lastEnd()
		if epoch == 0 {
			return false
		}
		f.committed(epoch, juno.Hash{1}, f.noop(epoch, end+9))
		e := &f.p.epochs[epoch-1]
		e.Entry.Payload = slices.Clone(e.Entry.Payload)
		return change(f, e, f.configOf(uint32(epoch-1)))
	}
}

// recertifiedEnd is changedEnd, with a quorum behind what was changed.
func recertifiedEnd(change func(f *forger, e *juno.EpochChange) bool) func(*forger) bool {
	return changedEnd(func(f *forger, e *juno.EpochChange, of *juno.EpochConfig) bool {
		ok := change(f, e)
		e.Certificate = f.quorumOf(of, chainFrom(e.Prev, e.Entry), e.Entry.Index, juno.Commit)
		return ok
	})
}
