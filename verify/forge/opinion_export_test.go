package forge

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/db/state"
	"juno/verify"
	"juno/verify/files"
)

// TestOpinionsOnExports wants the verifiers in clients to judge sound and forged exports as package
// verify does where it executes nothing.
func TestOpinionsOnExports(t *testing.T) {
	others := newOpinions(t)
	verified, refused, differ := 0, 0, 0
	for seed := range opinionSeeds(*opinionsFlag / 2) {
		f := newForger(seed, anExport)
		switch seed % 4 {
		case 0: // it stays sound
		case 1:
			if f.w.predecessor == nil {
				f.p = oddExport(f)
			}
		default:
			f.forge()
		}
		if f.p.base != nil {
			continue // they verify whole ledgers only
		}
		f.options = files.Options{Pinned: f.options.Pinned, SkipReplay: true}
		b := f.p.exportFile()
		out := guarded(func() *outcome { return judgeExport(b, f.options) })
		if out.verified {
			verified++
		} else {
			refused++
		}
		last := "proven: the chain hash of the last one is " + out.head.Hash.String()
		for _, said := range others.on(t, "export/"+pinned(f), b) {
			if out.crash == nil && out.verified == (said.Refused == "") &&
				(!out.verified || slices.Contains(said.Proven, last) &&
					strings.Contains(strings.Join(said.Proven, "\n"), out.recoveries.String()) &&
					slices.Contains(said.Proven, "assumed: "+verify.Assumption)) {
				continue
			}
			if differ++; differ <= foundMax {
				t.Errorf("seed %d: %s\n\tGo: %s; %s: %q, %q", seed, f, out, said.Language,
					said.Refused, said.Proven)
			}
		}
	}
	t.Logf("%d exports verified and %d refused by all, %d judged differently", verified, refused,
		differ)
	if verified < int(*opinionsFlag/32) || refused < int(*opinionsFlag/32) {
		t.Errorf("%d verified, %d refused: too few of one kind", verified, refused)
	}
}

// oddRequests are how far a client's next request lies from the highest one so far.
var oddRequests = []int64{1, 1, 1, 1, 2, 9, 4095, 4096, 5000, 0, -1, -2, -4094, -4095, -4096, -4097}

// oddExport is a log that clients and administrators sign and a quorum commits. Its last entry may
// be one that must not stand there.
func oddExport(f *forger) *pieces {
	if f.chance(70) {
		f.refound(f.chance(70))
	}
	w, config := f.w, f.configOf(0)
	p := &pieces{w: w, kind: anExport, genesis: copyGenesis(w.genesis), version: 2}
	p.start.Hash = w.cluster
	prefix, err := state.NewPrefix(w.genesis)
	if err != nil {
		panic(err)
	}
	highest := make(map[string]juno.RequestID)
	for len(p.entries) < 15 {
		client := pick(f, alice, alice, bob, olga, carol)
		request := max(1, int64(highest[client])+pick(f, oddRequests...))
		e := juno.Entry{Index: prefix.Last() + 1, Time: w.genesis.Created}
		e.Type, e.Payload = f.oddPayload(client, juno.RequestID(request), config)
		err := prefix.Verify([]juno.Entry{e})
		if err == nil {
			err = prefix.Append(&e)
		}
		if errors.Is(err, juno.ErrUnknownKey) || err != nil && f.chance(98) {
			continue
		}
		p.entries = append(p.entries, e)
		if err != nil {
			break
		}
		highest[client] = max(highest[client], juno.RequestID(request))
	}
	at := p.last()
	proof := f.quorumOf(config, p.chain(), at, juno.Commit)
	p.records = []record{{kind: juno.RecordProof, index: at, proof: proof}}
	return p
}

// oddPayload draws what somebody signs.
func (f *forger) oddPayload(
	client string, request juno.RequestID, config *juno.EpochConfig,
) (juno.EntryType, []byte) {
	key := clientKey(client, f.rng.IntN(3))
	switch f.rng.IntN(13) {
	case 8, 9, 10, 11:
		return juno.EntryKeyOp, f.oddKeyOp(key, request)
	case 12:
		m := pick(f, juno.ModeChange{ProtectClients: new(f.chance(70))},
			juno.ModeChange{Rules: juno.RulesJournal})
		m.Nonce = f.rng.Uint64N(9)
		f.approveFirst(f.chance(80), m.Approve)
		return juno.EntryMode, m.Payload()
	case 0, 1:
		c := juno.Command{Request: request, Text: "a", Expires: juno.Index(f.rng.IntN(40))}
		c.Sign(key, f.w.cluster)
		return juno.EntryCommand, c.Payload()
	case 2:
		head, _ := juno.SignBatch(key, f.w.cluster, request, make([]juno.Command, 1+f.rng.IntN(3)))
		return juno.EntryBatchHead, head.Payload()
	case 3, 4:
		_, payloads := juno.SignBatch(key, f.w.cluster, request, make([]juno.Command, 1))
		return juno.EntryCommand, payloads[0]
	case 5:
		m := juno.ModeChange{Halted: f.chance(20), Nonce: f.rng.Uint64N(9)}
		for _, a := range config.Admins[f.rng.IntN(2):] {
			m.Approve(f.w.keys[a.Public.ID()], f.w.cluster)
		}
		return juno.EntryMode, m.Payload()
	}
	o := juno.KeyOp{
		Action: pick(f, juno.KeyRegister, juno.KeyRotate, juno.KeyRotate, juno.KeyRevoke),
		Role:   pick(f, juno.RoleClient, juno.RoleOperator), Request: request,
		Subject: pick(f, client, client, bob, carol),
	}
	fresh := clientKey(o.Subject, f.rng.IntN(3))
	if o.Action != juno.KeyRegister {
		o.Ends = pick(f, key, clientKey(o.Subject, f.rng.IntN(3))).Public().ID()
	}
	if o.Action == juno.KeyRevoke {
		o.Sign(key, nil, f.w.cluster)
	} else {
		o.Sign(key, &fresh, f.w.cluster)
	}
	return juno.EntryKeyOp, o.Payload()
}
