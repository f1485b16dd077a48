package juno

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestCommandRoundTrip(t *testing.T) {
	ring := testRing(t)
	rapid.Check(t, func(t *rapid.T) {
		c := Command{
			Request:  RequestID(rapid.Uint64Min(1).Draw(t, "request")),
			Expires:  Index(rapid.Uint64().Draw(t, "expires")),
			Language: Language(rapid.Byte().Draw(t, "language")),
			Text:     rapid.String().Draw(t, "text"),
		}
		if err := c.Check(); err != nil {
			t.Fatal(err)
		}
		c.Sign(testKey(1), ring.Cluster())
		got, err := ParseCommand(c.Payload())
		if err != nil || !reflect.DeepEqual(got, c) {
			t.Fatalf("%+v comes back as %+v, %v", c, got, err)
		}
		if v, err := ring.Open(got.Envelope(), 1); err != nil || v.Signer().Subject != "alice" ||
			got.Envelope().Kind != KindCommand {
			t.Fatalf("%+v is signed by %+v, %v", c, v.Signer(), err)
		}
		other := got
		other.Text += "!"
		if _, err := ring.Open(other.Envelope(), 1); !errors.Is(err, ErrBadSignature) {
			t.Fatalf("another text under the same signature: %v", err)
		}
	})
}

func TestCommandCheck(t *testing.T) {
	for want, c := range map[string]Command{
		"":             {Request: 1, Text: strings.Repeat("x", CommandTextBytesMax)},
		"request id 0": {Text: "x"},
		"at most":      {Request: 1, Text: strings.Repeat("x", CommandTextBytesMax+1)},
		"not UTF-8":    {Request: 1, Text: "\xff"},
	} {
		err := c.Check()
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got error %v", want, err)
		}
		if _, parseErr := ParseCommand(c.Payload()); (parseErr == nil) != (err == nil) {
			t.Errorf("check says %v, parse says %v", err, parseErr)
		}
	}
}

func TestSameRequest(t *testing.T) {
	_, payloads, cluster := testBatch(t, 2)
	first := Entry{Type: EntryCommand, Payload: payloads[1]}
	text, err := ParseCommand(payloads[1])
	if err != nil {
		t.Fatal(err)
	}
	for name, row := range map[string]struct {
		change func(c *Command, again *Entry)
		want   bool
	}{
		"sent again by itself": {func(*Command, *Entry) {}, true},
		"until another time":   {func(c *Command, _ *Entry) { c.Expires = 99 }, true},
		"another request":      {func(c *Command, _ *Entry) { c.Request++ }, false},
		"another text":         {func(c *Command, _ *Entry) { c.Text += " " }, false},
		"another language":     {func(c *Command, _ *Entry) { c.Language++ }, false},
		"another type": {
			func(_ *Command, again *Entry) { again.Type = EntryKeyOp }, false,
		},
		"no command": {
			func(_ *Command, again *Entry) { again.Payload = []byte{1} }, false,
		},
	} {
		c, again := text, Entry{Type: EntryCommand}
		row.change(&c, &again)
		c.Sign(testKey(2), cluster) // a later key of the client
		if again.Payload == nil {
			again.Payload = c.Payload()
		}
		if got := SameRequest(&first, &again); got != row.want {
			t.Errorf("%s: %v, want %v", name, got, row.want)
		}
	}
	change := Entry{Type: EntryKeyOp, Payload: []byte("a change of keys")}
	other := Entry{Type: EntryKeyOp, Payload: []byte("another one")}
	if !SameRequest(&change, &change) || SameRequest(&change, &other) {
		t.Error("changes of keys are the same exactly where their bytes are")
	}
}

func testBatch(t testing.TB, n int) (BatchHead, [][]byte, ClusterID) {
	t.Helper()
	commands := make([]Command, n)
	for i := range commands {
		commands[i].Language = LanguageHoplite
		commands[i].Text = fmt.Sprintf("transfer(a->b, %d%%1)", i)
	}
	cluster := testGenesis(4).ID()
	head, payloads := SignBatch(testKey(2), cluster, 100, commands)
	return head, payloads, cluster
}

func TestBatch(t *testing.T) {
	for _, n := range []int{1, 2, 3, 7, 8, 100, BatchCommandsMax} {
		head, payloads, _ := testBatch(t, n)
		parsed, err := ParseBatchHead(head.Payload())
		if err != nil || parsed != head {
			t.Fatalf("head of %d comes back as %+v, %v", n, parsed, err)
		}
		if err := parsed.CheckBatch(payloads); err != nil {
			t.Errorf("batch of %d: %v", n, err)
		}
		v, err := testRing(t).Open(parsed.Envelope(), 1)
		if err != nil || v.Signer().Subject != "bob" {
			t.Errorf("batch of %d: %v", n, err)
		}
	}
}

func TestBatchRefused(t *testing.T) {
	head, payloads, cluster := testBatch(t, 5)
	resign := func(h *BatchHead, p [][]byte) { // the client signs whatever the commands are
		leaves := make([]Hash, len(p))
		for i := range p {
			leaves[i] = MerkleLeaf(p[i])
		}
		h.Root, h.Count = MerkleRoot(leaves), len(p)
		h.Signature = Seal(testKey(2), cluster, KindBatch, h.signedBody()).Signature
	}
	remake := func(p []byte, change func(*Command)) []byte {
		c, err := ParseCommand(p)
		if err != nil {
			t.Fatal(err)
		}
		change(&c)
		return c.Payload()
	}
	for name, change := range map[string]func(*BatchHead, [][]byte) [][]byte{
		"one less": func(_ *BatchHead, p [][]byte) [][]byte { return p[:4] },
		"one more": func(_ *BatchHead, p [][]byte) [][]byte { return append(p, p[0]) },
		"none":     func(*BatchHead, [][]byte) [][]byte { return nil },
		"swapped": func(_ *BatchHead, p [][]byte) [][]byte {
			p[0], p[1] = p[1], p[0]
			return p
		},
		"root":        func(h *BatchHead, p [][]byte) [][]byte { h.Root[0] ^= 1; return p },
		"changed bit": func(_ *BatchHead, p [][]byte) [][]byte { p[2][20] ^= 1; return p },
		"numbered wrong": func(h *BatchHead, p [][]byte) [][]byte {
			p[2] = remake(p[2], func(c *Command) { c.Request++ })
			resign(h, p)
			return p
		},
		"of another key": func(h *BatchHead, p [][]byte) [][]byte {
			p[2] = remake(p[2], func(c *Command) { c.Key[0] ^= 1 })
			resign(h, p)
			return p
		},
		"single inside": func(h *BatchHead, p [][]byte) [][]byte {
			p[2] = remake(p[2], func(c *Command) { c.Batched = false })
			resign(h, p)
			return p
		},
		"no command inside": func(h *BatchHead, p [][]byte) [][]byte {
			p[2] = []byte("nonsense")
			resign(h, p)
			return p
		},
		"numbers moved": func(h *BatchHead, p [][]byte) [][]byte {
			h.FirstRequest++
			resign(h, p)
			return p
		},
	} {
		h, p := head, make([][]byte, 0, 6)
		for _, b := range payloads {
			p = append(p, slices.Clone(b))
		}
		if err := h.CheckBatch(change(&h, p)); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
}

func TestSignBatchPanics(t *testing.T) {
	for name, c := range map[string]struct {
		first RequestID
		n     int
	}{
		"nothing":         {1, 0},
		"too many":        {1, BatchCommandsMax + 1},
		"request id 0":    {0, 1},
		"ids overflowing": {math.MaxUint64, 2},
	} {
		func() {
			defer func() {
				if recover() == nil {
					t.Errorf("%s: no panic", name)
				}
			}()
			SignBatch(testKey(1), Hash{}, c.first, make([]Command, c.n))
		}()
	}
}

// TestKindsSeparate wants a signature of one kind never to be one of another, nor in another
// cluster.
func TestKindsSeparate(t *testing.T) {
	key, body := testKey(1), []byte("the same body")
	for kind := KindCommand; kind <= KindProof; kind++ {
		e := Seal(key, Hash{1}, kind, body)
		for other := KindCommand; other <= KindProof; other++ {
			for _, cluster := range []ClusterID{{1}, {2}} {
				message := AppendSigningBytes(nil, other, cluster, body)
				ok := VerifySignature(key.Public(), message, e.Signature)
				if want := other == kind && cluster == (ClusterID{1}); ok != want {
					t.Errorf("kind %d as kind %d in cluster %d: %t", kind, other, cluster[0], ok)
				}
			}
		}
	}
}

// TestAllocations holds the hot paths to what they cost.
func TestAllocations(t *testing.T) {
	// Each row has variables of its own: the rows of a map come in any order.
	command := benchCommand()
	payload := command.Payload()
	head, payloads, _ := testBatch(t, 64)
	hashed := &Entry{Index: 1, Type: EntryCommand, Payload: make([]byte, 100)}
	encoded := AppendEntry(nil, hashed)
	var parsed Command
	var decoded Entry
	var made []byte
	for name, f := range map[string]struct {
		most float64
		f    func()
	}{
		"ParseCommand":    {1, func() { parsed, _ = ParseCommand(payload) }},
		"Command.Payload": {1, func() { made = command.Payload() }},
		"ChainHash":       {0, func() { hashed.ChainHash(Hash{}) }},
		"Decoder.Entry":   {0, func() { d := NewDecoder(encoded); decoded = d.Entry() }},
		"CheckBatch":      {1, func() { _ = head.CheckBatch(payloads) }},
	} {
		// The count is the whole process's, so the best of a few runs is what f itself needs.
		got := testing.AllocsPerRun(100, f.f)
		for try := 0; try < 5 && got > f.most; try++ {
			got = min(got, testing.AllocsPerRun(100, f.f))
		}
		if got > f.most {
			t.Errorf("%s: %.0f allocations, at most %.0f", name, got, f.most)
		}
	}
	if parsed.Text != command.Text || decoded.Index != 1 || !bytes.Equal(made, payload) {
		t.Error("what was measured did nothing")
	}
}

// TestSpoiltCosignature spoils what another one signed, as any node could do on the way: then the
// sender has not signed the command either, and it gets into no log. It must not be refused there
// as if the sender had sent it so.
func TestSpoiltCosignature(t *testing.T) {
	s := newScene(t, 4)
	alice, bob := testKey(1), testKey(2)
	c := Command{Request: 9, Language: LanguageHopper, Text: "(f)"}
	if err := c.NameCosigners(alice.Public().ID(), bob.Public().ID()); err != nil {
		t.Fatal(err)
	}
	if err := c.Cosign(bob, s.cluster); err != nil {
		t.Fatal(err)
	}
	c.Sign(alice, s.cluster)
	open := func(payload []byte) error {
		t.Helper()
		c, err := ParseCommand(payload)
		if err != nil {
			t.Fatal(err)
		}
		e := c.Envelope()
		if !VerifySignature(alice.Public(), AppendSigningBytes(nil, e.Kind, s.cluster, e.Body),
			e.Signature) {
			return ErrBadSignature
		}
		if !c.CosignedBy(0, bob.Public(), s.cluster) {
			t.Error("bob did sign it")
		}
		return nil
	}
	payload := c.Payload()
	if err := open(payload); err != nil {
		t.Errorf("as it was signed: %v", err)
	}
	payload[len(payload)-1] ^= 1
	if err := open(payload); !errors.Is(err, ErrBadSignature) {
		t.Errorf("with another cosignature: %v, want %v", err, ErrBadSignature)
	}
}

func TestDetectLanguage(t *testing.T) {
	for _, row := range []struct {
		text string
		want Language
	}{
		{"CreateAccount a", LanguageAdmin},
		{"  AdjustAccount a 1%1", LanguageAdmin},
		{"ObserveAccounts", LanguageAdmin},
		{"ObserveAccount\ta", LanguageAdmin},
		{"CreateCurrency USD 2", LanguageAdmin},
		{"CommandInputQuery 7", LanguageAdmin},
		{"CreateAccount a##CODEtransfer(a->b, 1%1)", LanguageAdmin},
		{"CreateAccounts", LanguageHopper},
		{"createaccount a", LanguageHopper},
		{"transfer(", LanguageHoplite},
		{" \ttransfer(a->b, 1%1)", LanguageHoplite},
		{"data##CODEtransfer(a->b, 1%1)", LanguageHoplite},
		{"data##CODEanything", LanguageHoplite},
		{"transfer (a->b, 1%1)", LanguageHopper},
		{"transfer! (a->b, 1%1)", LanguageHopper},
		{`(#transfer "a" "b" (% 1 1) "x")`, LanguageHoplite},
		{`(let ((x ( #+ 1 2))) x)`, LanguageHoplite},
		{`(transfer! "a" "(#b" "USD" 1)`, LanguageHopper},
		{`(transfer! "a\"(#b" 1) (#+ 1 2)`, LanguageHoplite},
		{`(f "a\"" "(#b")`, LanguageHopper},
		{"; (#transfer\n(f 1)", LanguageHopper},
		{"; nothing\n(#transfer 1)", LanguageHoplite},
		{`(f "open`, LanguageHopper},
		{"SELECT 1", LanguageHopper},
		{"", LanguageHopper},
	} {
		if got := DetectLanguage(row.text); got != row.want {
			t.Errorf("%q is in language %d, want %d", row.text, got, row.want)
		}
	}
}

// The clients in other languages are tested with the same vectors.
func TestLanguageVectors(t *testing.T) {
	var vectors []struct {
		Text     string
		Language Language
	}
	data, err := os.ReadFile("testdata/languages.json")
	if err == nil {
		err = json.Unmarshal(data, &vectors)
	}
	if err != nil || len(vectors) == 0 {
		t.Fatalf("%d vectors, %v", len(vectors), err)
	}
	for _, v := range vectors {
		if got := CommandLanguage(v.Text); got != v.Language {
			t.Errorf("%q is in language %d, want %d", v.Text, got, v.Language)
		}
	}
}

func TestCommandLanguage(t *testing.T) {
	for text, want := range map[string]Language{
		`Post debit "a" 1 USD`:                        LanguageJournal,
		` Group{ Open "a" }`:                          LanguageJournal,
		`Post memo "##CODEtransfer(a->b, 1 USD)"`:     LanguageJournal,
		"Post run (f ; ##CODEtransfer(a->b, 1 USD\n)": LanguageJournal,
		`Post office##CODEtransfer(a->b, 1 USD)`:      LanguageHoplite,
		`Post "x##CODEtransfer("a b"->c, 1 USD)`:      LanguageHoplite,
		`Post "x##CODEtransfer("a\"b"->c, 1 USD)`:     LanguageHoplite,
		`Open; closed##CODEtransfer(a->b, 1 USD)`:     LanguageHoplite,
		`(March) rent##CODEtransfer(a->b, 1 USD)`:     LanguageHoplite,
		`(f) ; ##CODEtransfer(a->b, 1 USD)`:           LanguageHopper,
		`(f "##CODE")`:                                LanguageHopper,
		`Posted`:                                      LanguageHopper,
		`CreateAccount Post`:                          LanguageAdmin,
	} {
		if got := CommandLanguage(text); got != want {
			t.Errorf("%s: language %d, want %d", text, got, want)
		}
	}
}

func upgradeGenesis(admins int) (g *Genesis, node, admin PrivateKey) {
	node, admin = NewPrivateKey([SeedBytes]byte{1}), NewPrivateKey([SeedBytes]byte{2})
	return &Genesis{Nonce: Hash{31: 7}, Contracts: RulesJournal, Config: EpochConfig{
		Voters: []Member{{ID: 1, Public: node.Public()}}, FirstLeader: 1, CheckpointEvery: 1,
		Admins: []Admin{{Name: "a", Public: admin.Public()}}, AdminThreshold: admins,
	}}, node, admin
}

// The rules version is in the nonce, so the encoding is one that clients of ddd072e accept.
func TestGenesisWithRules(t *testing.T) {
	g, _, _ := upgradeGenesis(1)
	for _, g.Contracts = range []uint8{RulesJournal, RulesJournal + 1} {
		b := AppendGenesis(nil, g)
		if b[0] != 2 || b[len(b)-1] != 2 || !bytes.Contains(b,
			append([]byte("juno1/rules"), g.Contracts)) {
			t.Errorf("bytes %x", b)
		}
		back, err := ParseGenesis(b)
		if err != nil || back.Contracts != g.Contracts || back.ID() != g.ID() {
			t.Fatalf("read back: %+v, %v", back, err)
		}
		if back.Contracts = ContractsVersion; back.Check() == nil {
			t.Error("a genesis that would be read back with other rules passes")
		}
		b[len(b)-1] = g.Contracts
		if _, err := ParseGenesis(b); err == nil {
			t.Error("a second encoding of the rules version passes")
		}
	}
}

func TestUpgradeApprovals(t *testing.T) {
	for _, row := range []struct {
		name          string
		admins        int
		rules         uint8
		node, admin   bool
		approved, bad bool
	}{
		{name: "administrator", admins: 1, rules: RulesJournal, admin: true, approved: true},
		{name: "node in place of an administrator", admins: 1, rules: RulesJournal, node: true},
		{name: "node without administrators", rules: RulesJournal, node: true, approved: true},
		{name: "nobody", rules: RulesJournal},
		{name: "a stranger", rules: RulesJournal, admin: true},
		{name: "a stranger too", rules: RulesJournal, node: true, admin: true},
		{name: "a resume by the node", node: true, approved: true},
		{name: "unknown rules", admins: 1, rules: RulesVersion() + 1, admin: true, bad: true},
	} {
		g, node, admin := upgradeGenesis(row.admins)
		m := &ModeChange{Rules: row.rules, Nonce: 1}
		if row.node {
			m.Approve(node, g.ID())
		}
		if row.admin {
			m.Approve(admin, g.ID())
		}
		m, err := ParseModeChange(m.Payload())
		if err != nil || m.Rules != row.rules {
			t.Fatalf("%s: read back %+v, %v", row.name, m, err)
		}
		err = m.Verify(&g.Config, g.ID(), 0)
		if (err == nil) != row.approved || !row.approved &&
			errors.Is(err, ErrNotApproved) == row.bad {
			t.Errorf("%s: %v", row.name, err)
		}
		if m.Reason = "changed"; m.Verify(&g.Config, g.ID(), 0) == nil {
			t.Errorf("%s: passes with another body", row.name)
		}
	}
}

// sheets returns what node 2 says of the scene's commands to three clients.
func (s *scene) sheets() []*AnswerSheet {
	var all []*AnswerSheet
	for _, indices := range [][]Index{{2, 3}, {5, 6}, {10}} {
		sheet := &AnswerSheet{Node: 2, Term: TermOf(0, 1), Upto: Pos{8, s.hashes[8]}}
		for _, i := range indices {
			e := s.entry(i)
			ask, ok := AskOf(e)
			if !ok {
				s.t.Fatalf("entry %d asks for nothing", i)
			}
			sheet.Client = ask.Key
			sheet.Items = append(sheet.Items, AnswerItem{
				Request: ask.Request, Asked: ask.Hash,
				Index: i, Time: e.Time, Result: Result{Status: StatusOK, Value: fmt.Sprint(i)},
			})
		}
		all = append(all, sheet)
	}
	last := &all[1].Items[1].Result
	*last = Result{Status: StatusRefused, Code: CodeFunds, Message: "alice has 3"}
	SignAnswers(testKey(52), s.cluster, all)
	return all
}

func (s *scene) reading() *Reading {
	r := &Reading{
		Node: 2, Term: TermOf(0, 1), Asked: repeated(3), At: Pos{8, s.hashes[8]},
		Answer: repeated(4),
	}
	r.Sign(testKey(52), s.cluster)
	return r
}

func TestAnswerSheets(t *testing.T) {
	s := newScene(t, 4)
	for i, sheet := range s.sheets() {
		d := NewDecoder(AppendAnswerSheet(nil, sheet))
		got := d.AnswerSheet()
		if err := d.Done(); err != nil {
			t.Fatal(err)
		}
		v, err := s.rings[0].Open(got.Envelope(), 0)
		if err != nil || v.Signer().Subject != "node2" {
			t.Errorf("sheet %d: signed by %q, %v", i, v.Signer().Subject, err)
		}
		for j := range got.Items {
			if !got.Items[j].Agrees(&sheet.Items[j]) {
				t.Errorf("sheet %d: item %d is %+v", i, j, got.Items[j])
			}
		}
	}
}

// TestAnswerSheetForged changes everything that a signature has to cover, and reads it again.
func TestAnswerSheetForged(t *testing.T) {
	s := newScene(t, 4)
	for name, change := range map[string]func(*AnswerSheet){
		"node":    func(a *AnswerSheet) { a.Node = 3 },
		"term":    func(a *AnswerSheet) { a.Term++ },
		"client":  func(a *AnswerSheet) { a.Client[0] ^= 1 },
		"head":    func(a *AnswerSheet) { a.Upto.Index++ },
		"request": func(a *AnswerSheet) { a.Items[0].Request++ },
		"asked":   func(a *AnswerSheet) { a.Items[0].Asked[0] ^= 1 },
		"index":   func(a *AnswerSheet) { a.Items[0].Index++ },
		"time":    func(a *AnswerSheet) { a.Items[0].Time++ },
		"value":   func(a *AnswerSheet) { a.Items[0].Result.Value = "7" },
		"message": func(a *AnswerSheet) { a.Items[1].Result.Message = "alice has 4" },
		"left":    func(a *AnswerSheet) { a.Items = a.Items[:1] },
		"place":   func(a *AnswerSheet) { a.leafIndex = 0 },
		"sheets":  func(a *AnswerSheet) { a.sheets = 4 },
		"path":    func(a *AnswerSheet) { a.path = a.path[:1] },
		"longer":  func(a *AnswerSheet) { a.path = append(a.path, Hash{}) },
	} {
		sheet := s.sheets()[1]
		change(sheet)
		d := NewDecoder(AppendAnswerSheet(nil, sheet))
		if got := d.AnswerSheet(); d.Done() == nil {
			if _, err := s.rings[0].Open(got.Envelope(), 0); err == nil {
				t.Errorf("%s: a forged sheet opens", name)
			}
		}
	}
}

// TestAnswerPaths signs every small number of sheets: each has its own path to the one root.
func TestAnswerPaths(t *testing.T) {
	ring, err := NewKeyring(repeated(1), []KeyRecord{{
		ID:      testKey(52).Public().ID(),
		Subject: "node2", Role: RoleNode, Public: testKey(52).Public(),
	}})
	if err != nil {
		t.Fatal(err)
	}
	for n := 1; n <= 17; n++ {
		sheets := make([]*AnswerSheet, n)
		for i := range sheets {
			sheets[i] = &AnswerSheet{Node: 2, Items: []AnswerItem{{
				Request: RequestID(i + 1), Index: 1, Result: Result{Status: StatusOK},
			}}}
		}
		SignAnswers(testKey(52), repeated(1), sheets)
		for i, s := range sheets {
			if _, err := ring.Open(s.Envelope(), 0); err != nil {
				t.Errorf("sheet %d of %d: %v", i, n, err)
			}
		}
	}
}

// TestAnswerRuns draws items that are often alike, and reads back the same. A run that was cut in
// two, or counts what is not there, is no sheet.
func TestAnswerRuns(t *testing.T) {
	results := []Result{
		{Status: StatusOK},
		{Status: StatusOK, Value: "7"},
		{Status: StatusRefused, Code: CodeFunds, Message: "alice has 3"},
		{Status: StatusOK, Gas: 292, Effects: repeated(7)},
		{Status: StatusOK, Gas: 292, Effects: repeated(8)},
		{Status: StatusRefused, Code: CodeFunds, Message: "alice has 3", Gas: 9, At: "cmd:1:1"},
		{Status: StatusRefused, Code: CodeFunds, Message: "alice has 3", Gas: 9, At: "cmd:1:2"},
	}
	rapid.Check(t, func(t *rapid.T) {
		sheet := &AnswerSheet{Node: 2}
		a := AnswerItem{Request: 1, Index: 1, Result: results[0]}
		for range rapid.IntRange(1, 40).Draw(t, "items") {
			switch rapid.IntRange(0, 9).Draw(t, "change") {
			case 0:
				a.Result = rapid.SampledFrom(results).Draw(t, "result")
			case 1:
				a.Request += 5
			case 2:
				a.Index++
			case 3:
				a.Time++
			}
			a.Asked[0]++
			sheet.Items = append(sheet.Items, a)
			if a.Result.Gas > 0 { // kept by the node, not a part of the answer
				sheet.Items[len(sheet.Items)-1].Result.Program = fmt.Sprint(a.Request)
			}
			a.Request++
			a.Index++
		}
		SignAnswers(testKey(52), repeated(1), []*AnswerSheet{sheet})
		d := NewDecoder(AppendAnswerSheet(nil, sheet))
		got := d.AnswerSheet()
		if err := d.Done(); err != nil {
			t.Fatal(err)
		}
		for i := range sheet.Items {
			sheet.Items[i].Result.Program = ""
		}
		if !slices.Equal(got.Items, sheet.Items) {
			t.Fatalf("read %+v, want %+v", got.Items, sheet.Items)
		}
	})
	head := (&AnswerSheet{Node: 2, Items: []AnswerItem{
		{Request: 1, Index: 1, Result: results[0]}, {Request: 2, Index: 2, Result: results[0]},
	}}).appendBody(nil)
	head = head[:len(head)-(4+5+2*HashBytes)] // without the run
	run := func(request, index, n byte) []byte {
		b := []byte{request, index, 0, n, resultVersion, byte(StatusOK), 0, 0, 0}
		return append(b, make([]byte, int(n)*HashBytes)...)
	}
	for name, runs := range map[string][]byte{
		"one run":     run(1, 1, 2),
		"two runs":    append(run(1, 1, 1), run(2, 3, 1)...),
		"cut":         append(run(1, 1, 1), run(2, 2, 1)...),
		"empty":       append(run(1, 1, 0), run(1, 1, 2)...),
		"more":        run(1, 1, 3),
		"not so many": run(1, 1, 2)[:9+HashBytes],
	} {
		d := NewDecoder(append(slices.Clone(head), runs...))
		d.answerSheetBody()
		if good := name == "one run" || name == "two runs"; (d.Done() == nil) != good {
			t.Errorf("%s: %v", name, d.Done())
		}
	}
}

// TestAskOf wants the hash of what is asked to be equal exactly for replays: however the command
// is signed, and under whichever key.
func TestAskOf(t *testing.T) {
	s := newScene(t, 4)
	entry := func(key byte, c Command) *Entry {
		c.Sign(testKey(int(key)), s.cluster)
		return &Entry{Type: EntryCommand, Payload: c.Payload()}
	}
	_, batched := SignBatch(testKey(2), s.cluster, 8, []Command{{Text: "CreateAccount zoë"}})
	original := &Entry{Type: EntryCommand, Payload: batched[0]}
	first, _ := AskOf(original)
	for _, c := range []struct {
		name string
		e    *Entry
		same bool
	}{
		{"by itself", entry(2, Command{Request: 8, Text: "CreateAccount zoë"}), true},
		{"other key", entry(21, Command{Request: 8, Text: "CreateAccount zoë"}), true},
		{"expires", entry(2, Command{Request: 8, Text: "CreateAccount zoë", Expires: 9}), true},
		{"other text", entry(2, Command{Request: 8, Text: "CreateAccount zoe"}), false},
		{"language", entry(2, Command{Request: 8, Text: "CreateAccount zoë", Language: 1}), false},
	} {
		got, ok := AskOf(c.e)
		if !ok || (got.Hash == first.Hash) != c.same {
			t.Errorf("%s: %v %s, the first is %s", c.name, ok, got.Hash, first.Hash)
		}
		if same := SameRequest(original, c.e); same != c.same {
			t.Errorf("%s: SameRequest is %v", c.name, same)
		}
	}
	if _, ok := AskOf(s.entry(4)); ok {
		t.Error("the head of a batch asks for something")
	}
}

func BenchmarkAnswerSheet(b *testing.B) {
	sheet := &AnswerSheet{Node: 2, Items: make([]AnswerItem, 1000)}
	for i := range sheet.Items {
		sheet.Items[i] = AnswerItem{
			Request: RequestID(i + 1000), Index: Index(i + 1_000_000),
			Time: 1_700_000_000_000, Result: Result{Status: StatusOK},
		}
	}
	SignAnswers(testKey(52), repeated(1), []*AnswerSheet{sheet})
	frame := AppendAnswerSheet(nil, sheet)
	b.Run("sign 1000", func(b *testing.B) {
		for b.Loop() {
			SignAnswers(testKey(52), repeated(1), []*AnswerSheet{sheet})
			frame = AppendAnswerSheet(frame[:0], sheet)
		}
	})
	b.Run("read 1000", func(b *testing.B) {
		for b.Loop() {
			NewDecoder(frame).AnswerSheet().Envelope()
		}
	})
}

func benchCommand() *Command {
	c := &Command{Request: 4711, Language: LanguageHoplite, Text: "transfer(alice->bob, 12.50)"}
	c.Sign(testKey(1), ClusterID{1})
	return c
}

func BenchmarkParseCommand(b *testing.B) {
	payload := benchCommand().Payload()
	var c Command
	var err error
	b.ReportAllocs()
	for b.Loop() {
		if c, err = ParseCommand(payload); err != nil {
			b.Fatal(err)
		}
	}
	if c.Text == "" {
		b.Fatal("no text")
	}
}

func BenchmarkCommandPayload(b *testing.B) {
	c := benchCommand()
	b.ReportAllocs()
	for b.Loop() {
		c.Payload()
	}
}

func BenchmarkChainHash(b *testing.B) {
	e := &Entry{Index: 1, Term: 1, Time: 1, Type: EntryCommand, Payload: make([]byte, 100)}
	h := Hash{}
	b.ReportAllocs()
	for b.Loop() {
		h = e.ChainHash(h)
	}
}

func BenchmarkDecodeEntry(b *testing.B) {
	e := &Entry{Index: 1, Term: 1, Time: 1, Type: EntryCommand, Payload: make([]byte, 100)}
	encoded := AppendEntry(nil, e)
	b.ReportAllocs()
	for b.Loop() {
		d := NewDecoder(encoded)
		if d.Entry(); d.Done() != nil {
			b.Fatal(d.Err())
		}
	}
}

// BenchmarkCheckBatch reports ns per command.
func BenchmarkCheckBatch(b *testing.B) {
	for _, n := range []int{16, 1000, BatchCommandsMax} {
		b.Run(fmt.Sprintf("commands=%d", n), func(b *testing.B) {
			commands := make([]Command, n)
			for i := range commands {
				commands[i].Text = fmt.Sprintf("transfer(alice->bob, %d%%1)", i)
			}
			head, payloads := SignBatch(testKey(1), ClusterID{1}, 1, commands)
			b.ReportAllocs()
			for b.Loop() {
				if err := head.CheckBatch(payloads); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*n), "ns/command")
		})
	}
}

func BenchmarkMerkleRoot(b *testing.B) {
	leaves := make([]Hash, 1024)
	b.ReportAllocs()
	for b.Loop() {
		MerkleRoot(leaves)
	}
}

func BenchmarkMerkleLeaf(b *testing.B) {
	for _, n := range []int{60, 400, 4000} {
		b.Run(fmt.Sprintf("bytes=%d", n), func(b *testing.B) {
			data := []byte(strings.Repeat("x", n))
			b.ReportAllocs()
			for b.Loop() {
				MerkleLeaf(data)
			}
		})
	}
}

func BenchmarkAmount(b *testing.B) {
	half, third := amount(b, "12.50"), amount(b, "1%3")
	large := amount(b, strings.Repeat("9", 40)+".25")
	for name, f := range map[string]func(){
		"add same scale": func() { _, _ = half.Add(half) },
		"add 1%3":        func() { _, _ = half.Add(third) },
		"add large":      func() { _, _ = large.Add(half) },
		"mul":            func() { _, _ = half.Mul(third) },
		"cmp":            func() { half.Cmp(third) },
		"string":         func() { _ = half.String() },
		"parse":          func() { _, _ = ParseAmount("12.50") },
		"minor":          func() { half.Minor(2) },
		"decode": func() {
			d := Decoder{b: []byte{1, 1, 25, 2}}
			d.Amount()
		},
	} {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				f()
			}
		})
	}
}

func amount(t testing.TB, s string) Amount {
	t.Helper()
	a, err := ParseAmount(s)
	if err != nil {
		t.Fatal(err)
	}
	return a
}
