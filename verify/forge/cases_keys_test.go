package forge

import "juno"

// refound puts the forger into a ledger with the members and clients of its world, no entries, and
// the newest rules.
func (f *forger) refound(protect bool) {
	w := *f.w
	w.genesis = copyGenesis(w.genesis)
	w.genesis.Contracts = juno.RulesJournal
	w.genesis.ProtectClients = protect && w.genesis.Config.AdminThreshold > 0
	f.w = &w
	f.rename()
}

// rename gives the forger's ledger the identity of its genesis.
func (f *forger) rename() {
	f.w.cluster = f.w.genesis.ID()
	if f.options.Pinned != (juno.ClusterID{}) {
		f.options.Pinned = f.w.cluster
	}
}

// approveFirst has enough of the first administrators sign, or one too few and an outsider.
func (f *forger) approveFirst(enough bool, sign func(juno.PrivateKey, juno.ClusterID)) {
	config := &f.w.genesis.Config
	for i, a := range config.Admins[:config.AdminThreshold] {
		if i > 0 || enough {
			sign(f.w.keys[a.Public.ID()], f.w.cluster)
		} else {
			sign(f.outsider(1), f.w.cluster)
		}
	}
}

// enrolment returns the change that enrols a generation of a client's key, in place of old.
func enrolment(name string, role juno.Role, generation int, old juno.KeyID) juno.KeyOp {
	r := juno.KeyRequest{Name: name, Role: role}
	r.Sign(clientKey(name, generation))
	return juno.NewKeyOp(&r, old)
}

// oddKeyOp draws a key change of version 2.
func (f *forger) oddKeyOp(by juno.PrivateKey, request juno.RequestID) []byte {
	name, role := pick(f, bob, bob, carol, olga), pick(f, juno.RoleClient, juno.RoleOperator)
	old := clientKey(name, f.rng.IntN(3)).Public().ID()
	o := pick(f, enrolment(name, role, f.rng.IntN(3), juno.KeyID{}),
		enrolment(name, role, f.rng.IntN(4), old),
		juno.KeyOp{Action: juno.KeyRevoke, Subject: name, Role: role, Ends: old})
	if f.chance(5) && o.Action != juno.KeyRevoke {
		o.Possessed[0] ^= 1
	}
	if f.chance(50) {
		f.approveFirst(f.chance(80), o.Approve)
	}
	o.Request = request
	o.Sign(by, nil, f.w.cluster)
	return o.Payload()
}

// keyLog is a log of key and mode changes that a forger writes.
type keyLog struct {
	*forger
	entries []juno.Entry
}

func (l *keyLog) add(typ juno.EntryType, payload []byte) {
	l.entries = append(l.entries, juno.Entry{
		Index: juno.Index(len(l.entries) + 1), Time: l.w.genesis.Created, Type: typ,
		Payload: payload,
	})
}

// send adds a key change that the first key of a client sends.
func (l *keyLog) send(client string, o juno.KeyOp) {
	o.Request = juno.RequestID(len(l.entries) + 1)
	o.Sign(clientKey(client, 0), nil, l.w.cluster)
	l.add(juno.EntryKeyOp, o.Payload())
}

// atomic adds an atomic batch whose last command is so much newer than its head.
func (l *keyLog) atomic(later juno.Millis) {
	head, payloads := juno.SignAtomicBatch(clientKey(bob, 0), l.w.cluster, 1,
		[]juno.Command{{Text: "a"}, {Text: "b"}})
	l.add(juno.EntryBatchHead, head.Payload())
	for _, p := range payloads {
		l.add(juno.EntryCommand, p)
	}
	l.entries[len(l.entries)-1].Time += later
}

// replacement returns the change that replaces bob's first key; see approveFirst.
func (l *keyLog) replacement(generation int, enough bool) juno.KeyOp {
	o := enrolment(bob, juno.RoleClient, generation, clientKey(bob, 0).Public().ID())
	l.approveFirst(enough, o.Approve)
	return o
}

func (l *keyLog) protect(on, enough bool) {
	m := juno.ModeChange{ProtectClients: &on, Nonce: 1}
	l.approveFirst(enough, m.Approve)
	l.add(juno.EntryMode, m.Payload())
}

// The ledgers in which a keyLog is written.
const (
	earlierRules = iota
	unprotected
	protected
	atomicRules
)

// committedLog returns the forgery of an export in which a quorum has committed what write adds.
func committedLog(ledger int, write func(*keyLog)) func(*forger) bool {
	return func(f *forger) bool {
		if f.w.genesis.Config.AdminThreshold == 0 {
			return false
		}
		if ledger != earlierRules {
			f.refound(ledger == protected)
		}
		if ledger == atomicRules {
			f.w.genesis.Contracts = juno.RulesAtomic
			f.rename()
		}
		l := keyLog{forger: f}
		write(&l)
		p := &pieces{
			w: f.w, kind: anExport, genesis: copyGenesis(f.w.genesis), version: 2,
			entries: l.entries,
		}
		p.start.Hash = f.w.cluster
		proof := f.quorumOf(f.configOf(0), p.chain(), p.last(), juno.Commit)
		p.records = []record{{kind: juno.RecordProof, index: p.last(), proof: proof}}
		f.p, f.options.SkipReplay = p, true
		return true
	}
}

// keyForgeries are changes of keys and of client protection that lack an authority or a proof.
var keyForgeries = []ruleForgery{
	{"key-rules", anExport, committedLog(earlierRules, func(l *keyLog) {
		l.send(olga, enrolment(carol, juno.RoleClient, 0, juno.KeyID{}))
	})},
	{"key-first", anExport, committedLog(protected, func(l *keyLog) {
		o := enrolment(carol, juno.RoleClient, 1, juno.KeyID{})
		l.approveFirst(true, o.Approve) // and withheld, until carol had a key and lost it
		l.send(alice, enrolment(carol, juno.RoleClient, 0, juno.KeyID{}))
		l.send(olga, juno.KeyOp{
			Action: juno.KeyRevoke, Subject: carol, Role: juno.RoleClient,
			Ends: clientKey(carol, 0).Public().ID(),
		})
		l.send(mallory, o)
	})},
	{"key-stale", anExport, committedLog(protected, func(l *keyLog) {
		l.send(alice, l.replacement(1, true))
		l.send(mallory, l.replacement(2, true))
	})},
	{"key-replace-own", anExport, committedLog(protected, func(l *keyLog) {
		l.send(bob, l.replacement(1, true))
	})},
	{"key-approvals", anExport, committedLog(protected, func(l *keyLog) {
		l.send(olga, l.replacement(1, false))
	})},
	{"key-operator", anExport, committedLog(unprotected, func(l *keyLog) {
		l.send(mallory, enrolment(bob, juno.RoleClient, 1, clientKey(bob, 0).Public().ID()))
	})},
	{"key-protected", anExport, committedLog(protected, func(l *keyLog) {
		l.send(olga, enrolment(bob, juno.RoleClient, 1, clientKey(bob, 0).Public().ID()))
	})},
	{"key-possession", anExport, committedLog(protected, func(l *keyLog) {
		o := enrolment(carol, juno.RoleClient, 0, juno.KeyID{})
		o.Subject = eve // carol's request under another name
		l.send(olga, o)
	})},
	{"atomic-rules", anExport, committedLog(unprotected, func(l *keyLog) { l.atomic(0) })},
	{"atomic-time", anExport, committedLog(atomicRules, func(l *keyLog) { l.atomic(1) })},
	{"atomic-whole", anExport, committedLog(atomicRules, func(l *keyLog) {
		l.atomic(0)
		l.entries = l.entries[:len(l.entries)-1]
	})},
	{"protect-rules", anExport, committedLog(earlierRules, func(l *keyLog) {
		l.protect(true, true)
	})},
	{"mode-approved", anExport, committedLog(protected, func(l *keyLog) {
		l.protect(false, false)
		l.send(olga, enrolment(bob, juno.RoleClient, 1, clientKey(bob, 0).Public().ID()))
	})},
}
