//go:build mutant

//lint:file-ignore U1000 The lines of testdata/mutants.edits call these functions.

package consensus

import (
	"fmt"

	"juno"
)

// Mutant breaks one rule of the protocol on purpose, so that a test can show that the rule is
// needed, and that breaking it is noticed (docs/internals/SPECIFICATION.md §4.2). The production
// files do not mention mutants. This file exists only in builds with the tag mutant. For such a
// build, internal/test/mutate also applies the edits of testdata/mutants.edits to the source, which
// make the core call the functions below.
type Mutant uint8

// The mutants. Each comment says what a node with that mutant does wrong.
const (
	NoMutant              Mutant = iota
	MutantOneRound               // commit after one round of votes, like Tangaroa
	MutantAnyTerm                // votes of all terms count together, like the prototype of 2016
	MutantAmnesia                // forget term, vote and certificate at a restart
	MutantNaiveQuorum            // use a quorum of 2f+1 also where n is not 3f+1
	MutantNoTermMatch            // votes count at entries of older terms
	MutantAfterConfig            // go on after the entry that ends the epoch
	MutantNoSeal                 // never certify the end of an epoch in a later term
	MutantCountMessages          // count votes by message, not by signer
	MutantNoElection             // trust the leader's base without a proof
	MutantLosePrepare            // do not store the prepare certificate
	MutantVoteAfterLeave         // go on voting in a term after leaving it
	MutantUnverifiedClaim        // trust a new-term message without its certificate
	MutantMaxByIndex             // rank certificates by index instead of by term first
	MutantKeepHighQC             // keep a certificate whose chain was dropped
	MutantVoteEarly              // send votes before they are on disk
	MutantAdoptUnchecked         // adopt a commit certificate without checking it
	MutantForgetMuted            // accept again after the accepted chain was dropped
	MutantAcceptAfter            // as a follower, accept entries after the end of the epoch
	MutantAnyBase                // accept a term from any entry on, not from its base
	MutantLeadTwice              // lead a term again after a restart
	MutantOverwrite              // replace committed entries
	MutantLeaveAlone             // leave the term without a quorum
	MutantNewestOnly             // keep only the newest vote of each voter
	MutantUnthrottled            // ask and answer for missing entries without pause
	MutantOpenGate               // send in a new epoch before its record is on disk
	MutantStay                   // go on although a quorum has another history
	MutantAskHolders             // ask for a base only the nodes that claim to have it
	MutantKeepStale              // keep a fragment that its peer does not continue
	MutantBaseOnly               // never join a term after entries that it has committed
	MutantNewTermEarly           // build a new-term message at once, not in Ready
	MutantAccuseAgain            // keep new evidence in every term, not once in an epoch
	MutantClockAlone             // let entries wait although they do not advance the time
	MutantTrustLog               // assume that the log is the newest copy
	MutantLeadBehind             // lead although the others must wait for it to catch up
	MutantClockRunaway           // let each append advance the time, whatever the clock says
	MutantClockLag               // accept entries whose time is far behind the clock
	MutantClockStubborn          // trust the own clock against the votes of the others
	MutantDropPrepared           // install a state below the highest certificate
	MutantTrustOldKeys           // trust a certificate of an inherited epoch without its links
	MutantAnyEnd                 // let an inherited epoch end wherever a certificate says
	MutantVoteInherited          // vote in an inherited epoch if an old voter had this id
	MutantForgetMode             // ignore the mode of a log or a state that the node was given
	MutantGoOn                   // obey the permanent halt like any other
	MutantDamageDiffers          // treat an unreadable hash as a contradiction
	MutantOnePeer                // ask only one peer for a repair
	MutantServeNothing           // serve nothing while the own start waits for a repair
	MutantTrustProof             // store a fetched certificate without checking it
	MutantForgetTail             // accept again in a term whose accepted entries are damaged
	MutantDropTail               // give up a damaged tail for any commit certificate
	MutantInstallOverTail        // give up a damaged tail for a state below its end
	MutantTrustTail              // vote although the end of the log is lost
	MutantFirstOffer             // take a state without asking the other peers for entries
	mutants
)

var mutantNames = [...]string{
	NoMutant: "none", MutantOneRound: "one-round", MutantAnyTerm: "any-term",
	MutantAmnesia: "amnesia", MutantNaiveQuorum: "naive-quorum",
	MutantNoTermMatch: "no-term-match", MutantAfterConfig: "after-config",
	MutantNoSeal: "no-seal", MutantCountMessages: "count-messages",
	MutantNoElection: "no-election", MutantLosePrepare: "lose-prepare",
	MutantVoteAfterLeave: "vote-after-leave", MutantUnverifiedClaim: "unverified-claim",
	MutantMaxByIndex: "max-by-index", MutantKeepHighQC: "keep-high-qc",
	MutantVoteEarly: "vote-early", MutantAdoptUnchecked: "adopt-unchecked",
	MutantForgetMuted: "forget-muted", MutantAcceptAfter: "accept-after",
	MutantAnyBase: "any-base", MutantLeadTwice: "lead-twice", MutantOverwrite: "overwrite",
	MutantLeaveAlone: "leave-alone", MutantNewestOnly: "newest-only",
	MutantUnthrottled: "unthrottled", MutantOpenGate: "open-gate", MutantStay: "stay",
	MutantAskHolders: "ask-holders", MutantKeepStale: "keep-stale", MutantBaseOnly: "base-only",
	MutantNewTermEarly: "new-term-early", MutantAccuseAgain: "accuse-again",
	MutantClockAlone: "clock-alone", MutantClockRunaway: "clock-runaway",
	MutantClockLag: "clock-lag", MutantClockStubborn: "clock-stubborn",
	MutantTrustLog: "trust-log", MutantLeadBehind: "lead-behind",
	MutantDropPrepared: "drop-prepared",
	MutantTrustOldKeys: "trust-old-keys", MutantAnyEnd: "any-end",
	MutantVoteInherited: "vote-inherited", MutantForgetMode: "forget-mode", MutantGoOn: "go-on",
	MutantDamageDiffers: "damage-differs", MutantOnePeer: "one-peer",
	MutantServeNothing: "serve-nothing", MutantTrustProof: "trust-proof",
	MutantForgetTail: "forget-tail", MutantDropTail: "drop-tail",
	MutantInstallOverTail: "install-over-tail", MutantTrustTail: "trust-tail",
	MutantFirstOffer: "first-offer",
}

// String returns the name of the mutant.
func (m Mutant) String() string {
	if int(m) < len(mutantNames) {
		return mutantNames[m]
	}
	return fmt.Sprintf("mutant(%d)", uint8(m))
}

// ParseMutant reads what Mutant.String prints.
func ParseMutant(s string) (Mutant, error) {
	for m, name := range mutantNames {
		if name == s {
			return Mutant(m), nil
		}
	}
	return NoMutant, fmt.Errorf("mutant %.40q: unknown", s)
}

// Mutants returns all mutants.
func Mutants() []Mutant {
	all := make([]Mutant, 0, mutants-1)
	for m := NoMutant + 1; m < mutants; m++ {
		all = append(all, m)
	}
	return all
}

// NewMutant is New with one rule broken.
func NewMutant(m Mutant, cfg Config, st *Stored, ports Ports, now juno.Millis) (*Core, error) {
	ports.Rand = mutantRand{ports.Rand, m}
	if m == MutantTrustTail {
		st.TailLost = false
	}
	return New(cfg, st, ports, now)
}

// differs reports whether the log contradicts a committed position. Only MutantDamageDiffers treats
// an unreadable hash as a contradiction, which rule X1 forbids.
func (c *Core) differs(p juno.Pos) bool {
	return c.log.differs(p) || c.broken(MutantDamageDiffers) && !c.log.has(p)
}

// mutantRand carries the mutant into a core, which has no field for it.
type mutantRand struct {
	Rand
	mutant Mutant
}

// broken reports whether this core is the mutant.
func (c *Core) broken(m Mutant) bool { return c.mutant() == m }

func (c *Core) mutant() Mutant {
	if r, ok := c.rand.(mutantRand); ok {
		return r.mutant
	}
	return NoMutant
}

// rankLess compares two certificates (F2).
func (c *Core) rankLess(a, b juno.Rank) bool {
	if c.broken(MutantMaxByIndex) {
		return a.Index < b.Index || (a.Index == b.Index && a.Term < b.Term)
	}
	return a.Less(b)
}

// topOf returns the highest new-term message of an election certificate.
func (c *Core) topOf(e *ElectionCertificate) *NewTerm {
	top := e.NewTerms[0]
	for _, r := range e.NewTerms[1:] {
		if c.rankLess(top.Rank, r.Rank) {
			top = r
		}
	}
	return top
}

// ringVotes returns how many votes of a voter and term are kept.
func (c *Core) ringVotes() int {
	if c.broken(MutantNewestOnly) {
		return 1
	}
	return c.limits.RingVotes
}

// matches reports whether votes of a term count at an index (F1).
func (c *Core) matches(index juno.Index, t juno.Term) bool {
	if c.broken(MutantNoTermMatch) || c.broken(MutantAnyTerm) {
		return true
	}
	return c.log.matches(index, t)
}

// checkLoosely checks a certificate. The mutants that form invalid certificates need a weaker
// check, which accepts those. All other cores use juno.QuorumCertificate.Check.
func (c *Core) checkLoosely(cert *juno.QuorumCertificate) error {
	switch c.mutant() {
	// These mutants get the weaker check below.
	case MutantNoTermMatch, MutantAnyTerm, MutantCountMessages, MutantOneRound, MutantNaiveQuorum:
	default:
		return cert.Check(c.epoch.config, nil)
	}
	hash := cert.Head.Chain(cert.PrevHash, cert.Pos.Index)
	if hash != cert.Pos.Hash || len(cert.Votes) < c.epoch.quorum {
		return fmt.Errorf("certificate at %s: it proves nothing", cert.Pos)
	}
	hashes := map[juno.Index]juno.Hash{cert.Pos.Index: hash}
	for i, l := range cert.Headers {
		index := cert.Pos.Index + juno.Index(i) + 1
		hash = l.Chain(hash, index)
		hashes[index] = hash
	}
	voters := make(map[juno.NodeID]bool)
	for i := range cert.Votes {
		v := &cert.Votes[i]
		on := func(p *juno.Pos) bool { return p != nil && hashes[p.Index] == p.Hash }
		if voters[v.Node] && !c.broken(MutantCountMessages) || c.epoch.voter(v.Node) < 0 ||
			(v.Term != cert.Term && !c.broken(MutantAnyTerm)) ||
			(!on(v.Accepted) && !on(v.Prepared)) {
			return fmt.Errorf("certificate at %s: the vote of %s does not count", cert.Pos, v.Node)
		}
		voters[v.Node] = true
	}
	return nil
}

// evaluateOldTerm is what MutantVoteAfterLeave adds to evaluatePrepare. The node goes on preparing
// the positions that a quorum accepted in an earlier term, although it has entered a later one.
func (c *Core) evaluateOldTerm() {
	term := c.accepted.Term
	if c.hasAccepted() || !c.everAccepted || term.Epoch() != c.epoch.config.Epoch ||
		!c.log.has(c.accepted.Pos) {
		return
	}
	index, ok := c.quorumIndex(term, juno.Prepare)
	rank := juno.Rank{Term: term, Index: index}
	if !ok || !c.rankLess(c.highQC.Rank, rank) {
		return
	}
	cert := c.certificate(term, index, juno.Prepare)
	c.raise(HighQC{Rank: rank, Pos: cert.Pos, Certificate: cert})
	old, accepted := &Vote{}, c.accepted.Pos
	old.Term, old.Node, old.Committed = term, c.id, c.commit
	old.Accepted, old.Prepared = &accepted, &cert.Pos
	c.sendAfter(c.epoch.peers, old, true)
}

// admitBlindly is how MutantNoElection admits a leader that has no election certificate.
func (c *Core) admitBlindly(ae *Append) error {
	if ae.Term > c.hard.Term {
		c.enterTerm(ae.Term)
	}
	c.setBase(ae.Prev, nil)
	return nil
}

// misdeed returns the kind of misbehaviour that a node is accused of. For MutantAccuseAgain the
// kind differs in every term, so that the evidence of every term is kept.
func (c *Core) misdeed(e *Evidence) EvidenceKind {
	_, term := e.Accused()
	if c.broken(MutantAccuseAgain) {
		// The real kinds are 1 to 3, so steps of 4 keep them apart.
		return e.What + EvidenceKind(4*term.Round())
	}
	return e.What
}

// leeway returns how much newer than its predecessor an entry may be, if it is far ahead of the
// clock. Without a mutant that is 0 (N12).
func (c *Core) leeway() juno.Millis {
	switch c.mutant() {
	case MutantClockAlone:
		// No entry is exempt, not even one that is older than its predecessor.
		return -1 << 60
	case MutantClockRunaway:
		return c.limits.ClockAheadMax
	}
	return 0
}
