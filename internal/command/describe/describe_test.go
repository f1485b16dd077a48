package describe_test

import (
	"strings"
	"testing"

	"juno"
	"juno/internal/command/describe"
	"juno/internal/command/journal"
)

func key(seed byte) juno.PrivateKey { return juno.NewPrivateKey([juno.SeedBytes]byte{seed}) }

// loggedAt is the time of every entry, one second after the year 2026 has begun.
const loggedAt = 1_767_225_601_000

// sample is an entry, with the facts that its description must have.
type sample struct {
	kind    juno.EntryType
	payload []byte
	ended   []describe.Ended
	want    []string
}

// TestEveryKindOfEntry wants each description to have what was signed, and by whom.
func TestEveryKindOfEntry(t *testing.T) {
	c, samples := signedSamples(t)
	rent := journal.Name{Reference: "rent", Client: "bank"}
	expired := []describe.Ended{{Name: rent}}
	nine, _ := juno.ParseAmount("9.5")
	paid := []journal.Posting{
		{Account: "a", Debit: true, Amount: nine, Currency: "USD"},
		{Account: "b", Amount: nine, Currency: "USD"},
	}
	samples = append(samples,
		sample{juno.EntryTermStart, nil, nil, []string{"leader"}},
		sample{juno.EntryTermStart, nil, expired, []string{"leader", "rent"}},
		sample{juno.EntryNoop, nil, nil, []string{"time"}},
		sample{juno.EntryNoop, nil, expired, []string{`"rent" of bank expires`}},
		sample{
			juno.EntryNoop, nil,
			[]describe.Ended{{Name: rent, Paid: paid}},
			[]string{`"rent" of bank`, `debit "a" 9.5 USD, credit "b" 9.5 USD`},
		},
		sample{juno.EntryMode, []byte{0xff}, nil, []string{"cannot read"}})
	described := map[juno.EntryType]bool{}
	for _, s := range samples {
		c.Ended, described[s.kind] = s.ended, true
		got := describe.Entry(&juno.Entry{Type: s.kind, Time: loggedAt, Payload: s.payload}, c)
		for _, want := range s.want {
			if !strings.Contains(got, want) {
				t.Errorf("%s: %q lacks %q", s.kind, got, want)
			}
		}
	}
	for kind := juno.EntryTermStart; kind.Valid(); kind++ {
		if !described[kind] {
			t.Errorf("no entry of the kind %s is tested", kind)
		}
	}
}

// signedSamples returns a ledger with the clients bank and shop and the administrators ann and ben,
// and entries that they have signed.
func signedSamples(t *testing.T) (describe.Context, []sample) {
	var id juno.ClusterID
	bank, shop, ann, ben, fresh := key(1), key(2), key(3), key(4), key(5)
	freshID, shopID := fresh.Public().ID().String(), shop.Public().ID().String()
	g := &juno.Genesis{
		Clients: []juno.ClientKey{
			{Name: "bank", Public: bank.Public()}, {Name: "shop", Public: shop.Public()},
		},
		Config: juno.EpochConfig{
			Voters: []juno.Member{{ID: 1, Public: key(6).Public(), Address: "one:1"}},
			Admins: []juno.Admin{
				{Name: "ann", Public: ann.Public()}, {Name: "ben", Public: ben.Public()},
			},
			FirstLeader: 1, AdminThreshold: 2, CheckpointEvery: 1000,
		},
	}
	const approved = "approved by administrator ann, administrator ben"
	type approvable interface {
		Approve(juno.PrivateKey, juno.ClusterID)
		Payload() []byte
	}
	approve := func(kind juno.EntryType, change approvable, want ...string) sample {
		change.Approve(ann, id)
		change.Approve(ben, id)
		return sample{kind, change.Payload(), nil, append(want, approved)}
	}
	command := juno.Command{Request: 7, Language: juno.LanguageJournal, Text: `Open "x"`, Gas: 900}
	if err := command.NameCosigners(bank.Public().ID(), shop.Public().ID()); err != nil {
		t.Fatal(err)
	}
	command.Sign(bank, id)
	batch := juno.BatchHead{Key: bank.Public().ID(), FirstRequest: 8, Count: 3, Atomic: true}
	keyOp := func(action juno.KeyAction, public juno.PublicKey, ends juno.KeyID) *juno.KeyOp {
		request := juno.KeyRequest{Name: "shop", Role: juno.RoleClient, Public: public}
		if action != juno.KeyRevoke {
			request.Proof = juno.Signature{1}
		}
		op := juno.NewKeyOp(&request, ends)
		op.Action, op.Key, op.Request = action, bank.Public().ID(), 11
		return &op
	}
	next := g.Config
	next.Epoch, next.Observers = 1, []juno.Member{{ID: 2, Public: fresh.Public(), Address: "two:2"}}
	recovered := juno.ConfigChange{
		Next: next, Predecessor: juno.ClusterID{9}, Head: juno.Pos{Index: 40}, Halted: true,
	}
	approvals := &juno.ModeChange{}
	approvals.Approve(ann, id)
	g.Recoveries = []juno.Recovery{{Change: recovered, Approvals: approvals.Approvals}}
	c := describe.Context{Genesis: g, Members: &g.Config, Client: describe.GenesisClients(g)}
	return c, []sample{
		{juno.EntryCommand, command.Payload(), nil, []string{"7 of bank", "shop", "900", "Open"}},
		{juno.EntryBatchHead, batch.Payload(), nil, []string{"bank", "atomic", "8 to 10"}},
		approve(juno.EntryKeyOp, keyOp(juno.KeyRegister, fresh.Public(), juno.KeyID{}),
			"request 11 of bank", "enrol the client shop", freshID),
		approve(juno.EntryKeyOp, keyOp(juno.KeyReplace, fresh.Public(), shop.Public().ID()),
			"replace key "+shopID, "shop", freshID),
		approve(juno.EntryKeyOp, keyOp(juno.KeyRevoke, juno.PublicKey{}, shop.Public().ID()),
			"revoke key "+shopID, "shop"),
		approve(juno.EntryConfig, &juno.ConfigChange{Next: next},
			"node2 joins as an observer at two:2", freshID),
		{
			juno.EntryConfig, recovered.Payload(), nil,
			[]string{recovered.Predecessor.String(), "entry 40", "halted", "node2", "ann"},
		},
		approve(juno.EntryMode, &juno.ModeChange{Halted: true, Reason: "stolen"}, "halt", "stolen"),
		approve(juno.EntryMode, &juno.ModeChange{Halted: true, Nonce: 7}, "order number 7"),
		approve(juno.EntryMode, &juno.ModeChange{Halted: true, Nonce: loggedAt - 1000},
			"dated 2026-01-01T00:00:00"),
		approve(juno.EntryMode, &juno.ModeChange{Halted: true, Nonce: 2 * loggedAt}, "number"),
		approve(juno.EntryMode, &juno.ModeChange{Reason: "key replaced"}, "resume", "key replaced"),
		approve(juno.EntryMode, &juno.ModeChange{HoldDeadlines: true}, "hold the deadlines"),
		approve(juno.EntryMode, &juno.ModeChange{Rules: 7}, "rules version 7"),
		approve(juno.EntryMode, &juno.ModeChange{ProtectClients: new(true)}, "protection on"),
		approve(juno.EntryMode, &juno.ModeChange{ProtectClients: new(false)}, "protection off"),
	}
}
