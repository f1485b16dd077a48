package juno

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math"
	"math/big"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"juno/internal/test/testenv"
)

func TestUvarintIsMinimal(t *testing.T) {
	for _, v := range []uint64{0, 1, 127, 128, 255, 16383, 16384, math.MaxUint64} {
		b := AppendUvarint(nil, v)
		d := NewDecoder(b)
		if got := d.Uvarint(); got != v || d.Done() != nil {
			t.Errorf("%d comes back as %d, %v", v, got, d.Err())
		}
		if len(b) == 10 {
			continue // a longer form would overflow
		}
		longer := append(bytes.Clone(b), 0)
		longer[len(b)-1] |= 0x80
		if d = NewDecoder(longer); d.Uvarint() != 0 || d.Done() == nil {
			t.Errorf("%x is taken for %d", longer, v)
		}
	}
	for _, b := range [][]byte{
		{},
		{0x80},
		{0x80, 0x00},
		bytes.Repeat([]byte{0xff}, 9), bytes.Repeat([]byte{0xff}, 10),
		append(bytes.Repeat([]byte{0xff}, 9), 2), bytes.Repeat([]byte{0x80}, 11),
	} {
		if d := NewDecoder(b); d.Uvarint() != 0 || !errors.Is(d.Err(), ErrMalformed) {
			t.Errorf("%x: error %v", b, d.Err())
		}
	}
}

// TestDecoderLimits wants a length to be refused before anything of that length is made.
func TestDecoderLimits(t *testing.T) {
	huge := AppendUvarint(nil, math.MaxUint64)
	for name, read := range map[string]func(*Decoder){
		"bytes": func(d *Decoder) { d.Bytes(1 << 20) },
		"text":  func(d *Decoder) { d.Text(1 << 20) },
		"name":  func(d *Decoder) { d.Name() },
		"count": func(d *Decoder) { d.Count(1 << 20) },
	} {
		// One allocation for the error each of formatting, wrapping and the decoder; none of them
		// grows with the length.
		allocated := testing.AllocsPerRun(10, func() {
			d := NewDecoder(huge)
			if read(d); d.Err() == nil {
				t.Fatalf("%s of length 2^64-1 is taken", name)
			}
		})
		if allocated > 12 {
			t.Errorf("%s: %.0f allocations for an error", name, allocated)
		}
	}
	d := NewDecoder(append(AppendUvarint(nil, 5), "abcd"...))
	if d.Bytes(10) != nil || d.Err() == nil || !strings.Contains(d.Err().Error(), "at byte 1") {
		t.Errorf("five bytes of four: %v", d.Err())
	}
	for _, n := range []int{-1, math.MinInt, math.MaxInt} {
		if d := NewDecoder([]byte{1, 2}); d.Fixed(n) != nil || d.Err() == nil {
			t.Errorf("Fixed(%d) is taken", n)
		}
	}
}

// TestDecoderAfterError wants zeros, and the first error, from then on.
func TestDecoderAfterError(t *testing.T) {
	d := NewDecoder(bytes.Repeat([]byte{1}, 100))
	d.Fail("first")
	first := d.Err()
	d.Fail("second")
	if d.U8() != 0 || d.U32() != 0 || d.U64() != 0 || d.Uvarint() != 0 || d.Count(9) != 0 ||
		d.Bytes(9) != nil || d.Text(9) != "" || d.Name() != "" || d.Bool() || d.Fixed(1) != nil ||
		d.Hash() != (Hash{}) || d.Pos() != (Pos{}) || !d.Amount().Equal(Amount{}) {
		t.Error("a read after an error gave something")
	}
	if d.Version(9, "x"); d.Offset() != 0 || d.Rest() != 100 || d.Done() != first ||
		!errors.Is(first, ErrMalformed) {
		t.Errorf("offset %d, error %v, want the first, %v", d.Offset(), d.Done(), first)
	}
}

func TestDecoderSequence(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		u32, u64 := rapid.Uint32().Draw(t, "u32"), rapid.Uint64().Draw(t, "u64")
		text, raw := rapid.String().Draw(t, "text"), rapid.SliceOf(rapid.Byte()).Draw(t, "bytes")
		flag, v := rapid.Bool().Draw(t, "bool"), rapid.Uint64().Draw(t, "uvarint")
		p := Pos{Index(u64), Hash{byte(u32)}}
		b := AppendU64(AppendU32([]byte{3}, u32), u64)
		b = AppendPos(AppendUvarint(AppendBool(AppendBytes(AppendText(b, text), raw), flag), v), p)
		d := NewDecoder(b)
		d.Version(3, "sample")
		if d.U32() != u32 || d.U64() != u64 || d.Text(1<<20) != text ||
			!bytes.Equal(d.Bytes(1<<20), raw) || d.Bool() != flag || d.Uvarint() != v ||
			d.Pos() != p || d.Done() != nil || d.Rest() != 0 || d.Offset() != len(b) {
			t.Fatalf("%x does not come back: %v", b, d.Err())
		}
	})
}

func TestDecoderRefuses(t *testing.T) {
	for name, d := range map[string]*Decoder{
		"left over": NewDecoder([]byte{1, 1}),
		"bool 2":    NewDecoder([]byte{2}),
		"not UTF-8": NewDecoder([]byte{1, 0xff}),
		"version":   NewDecoder([]byte{9}),
	} {
		switch name {
		case "not UTF-8":
			d.Text(9)
		case "version":
			d.Version(1, "sample")
		default:
			d.Bool()
		}
		if err := d.Done(); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: error %v", name, err)
		}
	}
}

func TestCheckName(t *testing.T) {
	for _, s := range []string{
		"a", "foo bar", "zoë", "日本", strings.Repeat("x", NameBytesMax),
		"sys:fees", "a\u00a0b",
	} {
		if err := CheckName(s); err != nil {
			t.Errorf("%q: %v", s, err)
		}
	}
	for _, s := range []string{
		"", "a\n", "\x1b[31m", "a\x7f", "a\u0085b", "a\x00", "\xff",
		strings.Repeat("x", NameBytesMax+1),
	} {
		if err := CheckName(s); err == nil {
			t.Errorf("%q is a name", s)
		}
	}
}

// TestTexts wants String and Parse to agree, and Parse to take nothing else.
func TestTexts(t *testing.T) {
	again := map[string]func(string) (string, error){
		"node": func(s string) (string, error) { v, err := ParseNodeID(s); return v.String(), err },
		"term": func(s string) (string, error) { v, err := ParseTerm(s); return v.String(), err },
		"time": func(s string) (string, error) { v, err := ParseMillis(s); return v.String(), err },
		"hash": func(s string) (string, error) { v, err := ParseHash(s); return v.String(), err },
		"key":  func(s string) (string, error) { v, err := ParseKeyID(s); return v.String(), err },
		"public": func(s string) (string, error) {
			v, err := ParsePublicKey(s)
			return v.String(), err
		},
		"role": func(s string) (string, error) { v, err := ParseRole(s); return v.String(), err },
	}
	digits := strings.Repeat("0123456789abcdef", 4)
	for kind, good := range map[string][]string{
		"node": {"node1", "node4294967295"}, "term": {"0.0", "4294967295.4294967295"},
		"time": {
			"1970-01-01T00:00:00.000Z", "2026-03-31T23:59:59.007Z",
			"9999-12-31T23:59:59.999Z",
		},
		"hash": {digits}, "public": {digits}, "key": {digits[:16]},
		"role": {"client", "operator", "node", "admin"},
	} {
		for _, s := range good {
			if got, err := again[kind](s); err != nil || got != s {
				t.Errorf("%s %q is read as %q, %v", kind, s, got, err)
			}
		}
	}
	for kind, bad := range map[string][]string{
		"node": {
			"", "node", "node0", "node01", "node-1", "node+1", "node4294967296", "1",
			"nodeé",
		},
		"term": {"", "0", ".", "0.", ".0", "00.1", "0.0.0", "-1.0", "4294967296.0", "0.+1"},
		"time": {
			"", "2026-03-31", "2026-03-31T23:59:59Z", "2026-03-31T23:59:59.0000Z",
			"2026-02-30T00:00:00.000Z", "2026-03-31T23:59:59.000+01:00",
			"2026-03-31T24:00:00.000Z",
		},
		"hash":   {"", digits[1:], digits + "0", strings.ToUpper(digits), "g" + digits[1:]},
		"public": {"", digits[1:], strings.ToUpper(digits), " " + digits[1:]},
		"key":    {"", digits, strings.ToUpper(digits[:16]), "é" + digits[:14]},
		"role":   {"", "Client", "root", "role(0)", "client "},
	} {
		for _, s := range bad {
			if got, err := again[kind](s); err == nil {
				t.Errorf("%s %q is read as %q", kind, s, got)
			}
		}
	}
	rapid.Check(t, func(t *rapid.T) {
		m := Millis(rapid.Int64Range(-62167219200000, 253402300799999).Draw(t, "millis"))
		if got, err := ParseMillis(m.String()); err != nil || got != m {
			t.Fatalf("%d is printed as %s and read as %d, %v", m, m, got, err)
		}
		term := Term(rapid.Uint64().Draw(t, "term"))
		if got, err := ParseTerm(term.String()); err != nil || got != term ||
			TermOf(term.Epoch(), term.Round()) != term {
			t.Fatalf("%d is printed as %s and read as %d, %v", uint64(term), term, got, err)
		}
	})
}

var rewrite = flag.Bool("rewrite", false, "write the golden bytes anew")

// format is one canonical encoding: a sample of it, and how it is read and written back.
type format struct {
	name   string
	sample []byte
	again  again
}

// again decodes b and encodes what it got; an error if b is refused.
type again func(b []byte) ([]byte, error)

// decoded makes a format's again from a reader that does not look at the end.
func decoded[T any](read func(*Decoder) T, write func([]byte, T) []byte) again {
	return func(b []byte) ([]byte, error) {
		d := NewDecoder(b)
		v := read(d)
		if err := d.Done(); err != nil {
			return nil, err
		}
		return write(nil, v), nil
	}
}

// parsed makes a format's again from a parser of whole payloads.
func parsed[T any](parse func([]byte) (T, error), write func(T) []byte) again {
	return func(b []byte) ([]byte, error) {
		v, err := parse(b)
		if err != nil {
			return nil, err
		}
		return write(v), nil
	}
}

var (
	commandAgain = parsed(ParseCommand, func(c Command) []byte { return c.Payload() })
	batchAgain   = parsed(ParseBatchHead, func(h BatchHead) []byte { return h.Payload() })
	keyOpAgain   = parsed(ParseKeyOp, func(o KeyOp) []byte { return o.Payload() })
	configAgain  = parsed(ParseConfigChange, (*ConfigChange).Payload)
	modeAgain    = parsed(ParseModeChange, (*ModeChange).Payload)
	genesisAgain = parsed(ParseGenesis, func(g *Genesis) []byte { return AppendGenesis(nil, g) })
	amountAgain  = decoded((*Decoder).Amount, AppendAmount)
	entryAgain   = decoded((*Decoder).Entry, func(b []byte, e Entry) []byte {
		return AppendEntry(b, &e)
	})
	linkAgain        = decoded((*Decoder).EntryHeader, AppendEntryHeader)
	keyRecordAgain   = decoded((*Decoder).KeyRecord, AppendKeyRecord)
	membershipAgain  = decoded((*Decoder).Config, AppendConfig)
	certificateAgain = decoded((*Decoder).Certificate, AppendCertificate)
	voteAgain        = decoded((*Decoder).SignedVote, func(b []byte, c SignedVote) []byte {
		return AppendSignedVote(b, &c)
	})
	answerAgain = decoded((*Decoder).Answer, func(b []byte, a Answer) []byte {
		return AppendAnswer(b, &a)
	})
	resultAgain = decoded((*Decoder).Result, func(b []byte, r Result) []byte {
		return AppendResult(b, &r)
	})
	answersAgain = decoded((*Decoder).AnswerSheet, AppendAnswerSheet)
	readingAgain = decoded((*Decoder).Reading, func(b []byte, r Reading) []byte {
		return AppendReading(b, &r)
	})
	epochAgain = decoded((*Decoder).EpochChange, func(b []byte, e EpochChange) []byte {
		return AppendEpochChange(b, &e)
	})
)

// formats returns a sample of every format. Everything in them is fixed, signatures included:
// ed25519 signs without randomness.
func formats(t testing.TB) []format {
	scene := newScene(t, 4)
	revoke := &KeyOp{
		Action: KeyRevoke, Request: 4, Subject: "carol", Role: RoleClient,
		Ends: testKey(21).Public().ID(),
	}
	revoke.Sign(testKey(1), nil, scene.cluster)
	mode := &ModeChange{Halted: true, Nonce: 1, Reason: "audit"}
	mode.Approve(testKey(90), scene.cluster)
	protect := &ModeChange{ProtectClients: new(true), Nonce: 1}
	protect.Approve(testKey(90), scene.cluster)
	request := KeyRequest{Name: "bob", Role: RoleClient}
	request.Sign(testKey(22))
	replace := NewKeyOp(&request, testKey(2).Public().ID())
	replace.Approve(testKey(90), scene.cluster)
	replace.Request = 5
	replace.Sign(testKey(1), nil, scene.cluster)
	limited := &KeyOp{Action: KeyRegister, Request: 6, Subject: "dan", Role: RoleClient}
	limits := ClientLimits{Scope: []string{"dan"}, Quota: new(uint64(0))}
	if err := limited.Limit(limits); err != nil {
		t.Fatal(err)
	}
	limited.Sign(testKey(1), new(testKey(23)), scene.cluster)
	held := scene.certificate(Commit, 5)
	detached := scene.detached(Commit, 5, 7)
	entry := *scene.entry(2)
	vote := scene.vote(1, 0, Commit, 5)
	refused := Result{Status: StatusRefused, Code: CodeFunds, Message: "alice has 3, needs 5"}
	observed := Result{Status: StatusOK, Value: "alice 12.5"}
	answer := scene.answer(2, 2, refused)
	record := KeyRecord{
		Subject: "bob", Role: RoleClient, Public: testKey(2).Public(), From: 12,
		Until: 300, IntroducedBy: testKey(1).Public().ID(), RevokedBy: testKey(2).Public().ID(),
	}
	record.ID = record.Public.ID()
	epoch := EpochChange{
		Prev: scene.hashes[7], Entry: *scene.entry(8), Certificate: scene.detached(Commit, 8, 8),
	}
	recovered := newScene(t, 1).recovered()
	atomic, _, _ := testBatch(t, 1)
	atomic.Atomic, atomic.Count = true, BatchCommandsMax+1
	all := []format{
		{"command", scene.entries[1].Payload, commandAgain},
		{"command batched", scene.entries[4].Payload, commandAgain},
		{"batch head", scene.entries[3].Payload, batchAgain},
		{"batch head atomic", atomic.Payload(), batchAgain},
		{"key register", scene.entries[2].Payload, keyOpAgain},
		{"key revoke", revoke.Payload(), keyOpAgain},
		{"key replace", replace.Payload(), keyOpAgain},
		{"key with limits", limited.Payload(), keyOpAgain},
		{"mode change", mode.Payload(), modeAgain},
		{"mode protect", protect.Payload(), modeAgain},
		{"membership change", scene.entries[7].Payload, configAgain},
		{"entry", AppendEntry(nil, &entry), entryAgain},
		{"link", AppendEntryHeader(nil, entry.Header()), linkAgain},
		{"key record", AppendKeyRecord(nil, record), keyRecordAgain},
		{"membership", AppendConfig(nil, &scene.genesis.Config), membershipAgain},
		{"genesis", AppendGenesis(nil, scene.genesis), genesisAgain},
		{"signed vote", AppendSignedVote(nil, &vote), voteAgain},
		{"certificate", AppendCertificate(nil, held), certificateAgain},
		{"certificate detached", AppendCertificate(nil, detached), certificateAgain},
		{"result refused", AppendResult(nil, &refused), resultAgain},
		{"result observed", AppendResult(nil, &observed), resultAgain},
		{"answer", AppendAnswer(nil, &answer), answerAgain},
		{"answers", AppendAnswerSheet(nil, scene.sheets()[1]), answersAgain},
		{"reading", AppendReading(nil, scene.reading()), readingAgain},
		{"epoch change", AppendEpochChange(nil, &epoch), epochAgain},
		{"membership change of a recovery", recovered.Recoveries[0].Change.Payload(), configAgain},
		{"genesis recovered", AppendGenesis(nil, recovered), genesisAgain},
	}
	for _, s := range []string{
		"0", "1", "-1", "255", "256", "12.5", "-1%3", "9223372036854775807",
		"-9223372036854775808", "1%18446744073709551616", strings.Repeat("9", 154),
	} {
		all = append(all, format{"amount " + s, AppendAmount(nil, amount(t, s)), amountAgain})
	}
	return all
}

func goldenText(all []format) string {
	var b strings.Builder
	b.WriteString("# One sample of every format: its name, its length, its bytes.\n")
	for _, f := range all {
		fmt.Fprintf(&b, "\n%s: %d bytes\n", f.name, len(f.sample))
		for chunk := range slices.Chunk(f.sample, 40) {
			fmt.Fprintf(&b, "\t%s\n", hex.EncodeToString(chunk))
		}
	}
	return b.String()
}

// TestGolden holds every format to the bytes it had when it was released. A difference is a new
// version of the format, never a new golden file.
func TestGolden(t *testing.T) {
	file := filepath.Join("testdata", "formats.txt")
	got := goldenText(formats(t))
	if *rewrite {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if got == string(want) {
		return
	}
	g, w := strings.Split(got, "\n\n"), strings.Split(string(want), "\n\n")
	for i := range min(len(g), len(w)) {
		if g[i] != w[i] {
			t.Errorf("got\n%s\nwant\n%s", g[i], w[i])
		}
	}
	if len(g) != len(w) {
		t.Errorf("%d formats, want %d", len(g), len(w))
	}
}

// TestHashes fixes the hashes that name things, under their domain tags. The wanted values were
// computed from testdata/formats.txt by another program.
func TestHashes(t *testing.T) {
	genesis := testGenesis(4)
	entry := newScene(t, 4).entry(1)
	result := Result{Status: StatusOK, Value: "x"}
	for name, h := range map[string][2]string{
		"genesis": {
			genesis.ID().String(),
			"9285c7c50cb542697a9e850926fda42bcf1c80e8f36fada8edd2c40de3bd93b8",
		},
		"membership": {
			genesis.Config.Hash().String(),
			"624484d67c4b3b9b3c1bf5c6c060efe901b161b5bd4658f09910c9a6159b01b3",
		},
		"chain": {
			entry.ChainHash(genesis.ID()).String(),
			"7b34d3930333856193c71b2d0a672338c1dee4d3c4207b6ae81dad2e2293ff6c",
		},
		"result": {
			result.Hash().String(),
			"e33f713452832bcdf9de09e28dadfd533d2e9a5650c4754916cdf43613406aa6",
		},
		"leaf": {
			MerkleLeaf([]byte("x")).String(),
			"3c7e9bc930dc93f01fa69985ef242d9f9e861f3c5355aa24ce5ef4b4b8a70ccb",
		},
	} {
		if h[0] != h[1] {
			t.Errorf("%s: hash %s, want %s", name, h[0], h[1])
		}
	}
	// The message does not count: its words may get better.
	loud := result
	loud.Message = "fine"
	if loud.Hash() != result.Hash() {
		t.Error("the message of a result changes its hash")
	}
}

// TestStrict wants every decoder to refuse all bytes but those that it would write itself: every
// truncation, every extension, every flipped bit.
func TestStrict(t *testing.T) {
	testenv.Slow(t)
	for _, f := range formats(t) {
		t.Run(f.name, func(t *testing.T) {
			again, err := f.again(f.sample)
			if err != nil {
				t.Fatalf("its own bytes are refused: %v", err)
			}
			if !bytes.Equal(again, f.sample) {
				t.Fatalf("written again\n%x\nwas\n%x", again, f.sample)
			}
			for n := range f.sample {
				if _, err := f.again(f.sample[:n]); err == nil {
					t.Errorf("the first %d of %d bytes are taken for all", n, len(f.sample))
				}
			}
			for c := range 256 {
				if _, err := f.again(append(bytes.Clone(f.sample), byte(c))); err == nil {
					t.Errorf("a byte %02x too many is taken", c)
				}
			}
			strictBits(t, f)
		})
	}
}

func strictBits(t *testing.T, f format) {
	step := 1
	if len(f.sample) > 1200 {
		step = 3 // odd, so that all bits of a byte get their turn
	}
	for bit := 0; bit < 8*len(f.sample); bit += step {
		b := bytes.Clone(f.sample)
		b[bit/8] ^= 1 << (bit % 8)
		again, err := f.again(b)
		if err == nil && !bytes.Equal(again, b) {
			t.Errorf("bit %d: %x is read as %x", bit, b, again)
		}
		if err != nil && !strings.Contains(err.Error(), "malformed") {
			t.Errorf("bit %d: error %q is not ErrMalformed", bit, err)
		}
	}
}

// fuzzAgain feeds a decoder with anything: it must not panic, and what it accepts must be exactly
// what it would write.
func fuzzAgain(f *testing.F, prefix string, again again) {
	for _, sample := range formats(f) {
		if strings.HasPrefix(sample.name, prefix) {
			f.Add(sample.sample)
		}
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		before := bytes.Clone(b)
		got, err := again(b)
		if !bytes.Equal(b, before) {
			t.Fatal("the input was changed")
		}
		switch {
		case err == nil && !bytes.Equal(got, b):
			t.Fatalf("%x is read as %x", b, got)
		case err != nil && !errors.Is(err, ErrMalformed):
			t.Fatalf("error %v is not ErrMalformed", err)
		}
	})
}

func FuzzAmount(f *testing.F)       { fuzzAgain(f, "amount", amountAgain) }
func FuzzCommand(f *testing.F)      { fuzzAgain(f, "command", commandAgain) }
func FuzzBatchHead(f *testing.F)    { fuzzAgain(f, "batch", batchAgain) }
func FuzzGenesis(f *testing.F)      { fuzzAgain(f, "genesis", genesisAgain) }
func FuzzKeyOp(f *testing.F)        { fuzzAgain(f, "key re", keyOpAgain) }
func FuzzResult(f *testing.F)       { fuzzAgain(f, "result", resultAgain) }
func FuzzConfigChange(f *testing.F) { fuzzAgain(f, "membership change", configAgain) }
func FuzzModeChange(f *testing.F)   { fuzzAgain(f, "mode", modeAgain) }
func FuzzAnswer(f *testing.F)       { fuzzAgain(f, "answer", answerAgain) }
func FuzzAnswerSheet(f *testing.F)  { fuzzAgain(f, "answers", answersAgain) }
func FuzzReading(f *testing.F)      { fuzzAgain(f, "reading", readingAgain) }
func FuzzEpochChange(f *testing.F)  { fuzzAgain(f, "epoch change", epochAgain) }

// FuzzDecodeEntry decodes entries, and the payload as what the type says it is.
func FuzzDecodeEntry(f *testing.F) {
	for _, e := range newScene(f, 4).entries {
		f.Add(AppendEntry(nil, &e))
	}
	payloads := map[EntryType]again{
		EntryCommand:   commandAgain,
		EntryBatchHead: batchAgain, EntryConfig: configAgain, EntryKeyOp: keyOpAgain,
		EntryMode: modeAgain,
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		again, err := entryAgain(b)
		if err != nil {
			return
		}
		if !bytes.Equal(again, b) {
			t.Fatalf("%x is read as %x", b, again)
		}
		e := NewDecoder(b).Entry()
		if parse := payloads[e.Type]; parse != nil {
			if again, err := parse(e.Payload); err == nil && !bytes.Equal(again, e.Payload) {
				t.Fatalf("payload %x is read as %x", e.Payload, again)
			}
		}
	})
}

// FuzzCertificate decodes certificates and judges them. Whatever is made of the samples, it must
// not be believed unless it says what they say.
func FuzzCertificate(f *testing.F) {
	s := newScene(f, 4)
	f.Add(AppendCertificate(nil, s.certificate(Commit, 5)))
	f.Add(AppendCertificate(nil, s.certificate(Prepare, 8)))
	f.Add(AppendCertificate(nil, s.detached(Commit, 5, 6)))
	f.Fuzz(func(t *testing.T, b []byte) {
		again, err := certificateAgain(b)
		if err != nil {
			return
		}
		if !bytes.Equal(again, b) {
			t.Fatalf("%x is read as %x", b, again)
		}
		c := NewDecoder(b).Certificate()
		if c.Verify(&s.configs[0], s.rings[0], s) == nil && s.hashes[c.Pos.Index] != c.Pos.Hash {
			t.Fatalf("a certificate for %s, which is not in the log, was believed", c.Pos)
		}
	})
}

// FuzzParts decodes what stands inside other formats.
func FuzzParts(f *testing.F) {
	parts := []struct {
		name  string
		again again
	}{
		{"link", linkAgain},
		{"key record", keyRecordAgain},
		{"membership", membershipAgain},
		{"signed vote", voteAgain},
	}
	for _, sample := range formats(f) {
		for i, p := range parts {
			if sample.name == p.name {
				f.Add(byte(i), sample.sample)
			}
		}
	}
	f.Fuzz(func(t *testing.T, which byte, b []byte) {
		p := parts[int(which)%len(parts)]
		if again, err := p.again(b); err == nil && !bytes.Equal(again, b) {
			t.Fatalf("%s: %x is read as %x", p.name, b, again)
		}
	})
}

var amountSpelling = regexp.MustCompile(`^[+-]?[0-9]{1,155}([.%][0-9]{1,155})?$`)

// FuzzParseAmount compares with spelledRat.
func FuzzParseAmount(f *testing.F) {
	for _, s := range []string{
		"3", "-3", "12.50", "1%3", "-10%1", "1%0", "+7", "007.70", "0.000",
		"9223372036854775808", "-9223372036854775808%2", "", "-", ".5", "5.", "1%-3", "1e5",
		"0x10", "1_000", "１", strings.Repeat("9", 155), "0." + strings.Repeat("3", 155),
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		a, err := ParseAmount(s)
		if !amountSpelling.MatchString(s) {
			if err == nil {
				t.Fatalf("%q is read as %s", s, a)
			}
			return
		}
		want := spelledRat(s)
		switch {
		case want == nil:
			if !errors.Is(err, ErrDivideByZero) {
				t.Fatalf("%q: error %v, want ErrDivideByZero", s, err)
			}
		case tooLarge(want):
			if !errors.Is(err, ErrAmountRange) {
				t.Fatalf("%q: error %v, want ErrAmountRange", s, err)
			}
		case err != nil:
			t.Fatalf("%q: %v", s, err)
		case a.Rat().Cmp(want) != 0:
			t.Fatalf("%q is read as %s, want %s", s, a, want)
		default:
			checkAmountText(t, a)
		}
	})
}

// spelledRat reads a well-formed spelling; nil for the denominator zero. (big.Rat's own reader
// takes digits after a leading zero for octal in fractions.)
func spelledRat(s string) *big.Rat {
	whole, rest, _ := strings.Cut(strings.Replace(s, ".", "%", 1), "%")
	num, _ := new(big.Int).SetString(whole, 10)
	den := big.NewInt(1)
	switch {
	case strings.Contains(s, "%"):
		den.SetString(rest, 10)
	case rest != "":
		num.SetString(whole+rest, 10)
		den.Exp(big.NewInt(10), big.NewInt(int64(len(rest))), nil)
	}
	if den.Sign() == 0 {
		return nil
	}
	return new(big.Rat).SetFrac(num, den)
}

// fatal is what tests of all kinds have in common.
type fatal interface {
	Helper()
	Fatalf(string, ...any)
}

// checkAmountText wants text and bytes to bring back the same amount.
func checkAmountText(t fatal, a Amount) {
	t.Helper()
	for _, s := range []string{a.String(), a.Ratio()} {
		if again, err := ParseAmount(s); err != nil || !again.Equal(a) {
			t.Fatalf("%s is printed as %q and read as %s, %v", a.Rat(), s, again, err)
		}
	}
	d := NewDecoder(AppendAmount(nil, a))
	if again := d.Amount(); d.Done() != nil || !again.Equal(a) || again.Cmp(a) != 0 {
		t.Fatalf("%s comes back as %s, %v", a, again, d.Err())
	}
}

// TestBoundaries tries each limit at its documented value and one above.
func TestBoundaries(t *testing.T) {
	members := func(first, n int) (all []Member) {
		for i := first; i < first+n; i++ {
			key := testKey(1000 + i).Public()
			all = append(all, Member{NodeID(i), fmt.Sprint("127.0.0.1:", i), key})
		}
		return all
	}
	config := func(change func(c *EpochConfig)) error {
		c := testGenesis(4).Config
		change(&c)
		return c.Check()
	}
	value := func(text string) error {
		_, err := entryReceiptSyntax.values([]byte(text))
		return err
	}
	for _, c := range []struct {
		name  string
		limit int
		try   func(n int) error
	}{
		{"command text", 64 << 10, func(n int) error {
			return (&Command{Request: 1, Text: strings.Repeat("x", n)}).Check()
		}},
		{"batch", 4095, func(n int) error {
			head, _, _ := testBatch(t, 1)
			head.Count = n
			_, err := ParseBatchHead(head.Payload())
			return err
		}},
		{"cosigners", 63, func(n int) error {
			others := make([]KeyID, n)
			for i := range others {
				others[i][0] = byte(i + 2)
			}
			return new(Command).NameCosigners(KeyID{1}, others...)
		}},
		{"voters", 100, func(n int) error {
			return config(func(c *EpochConfig) { c.Voters, c.Observers = members(1, n), nil })
		}},
		{"observers", 1000, func(n int) error {
			return config(func(c *EpochConfig) { c.Observers = members(1000, n) })
		}},
		{"administrators", 100, func(n int) error {
			return config(func(c *EpochConfig) {
				c.Admins = nil
				for _, m := range members(1000, n) {
					c.Admins = append(c.Admins, Admin{fmt.Sprint("a", m.ID), m.Public})
				}
			})
		}},
		{"receipt nesting", 4, func(n int) error {
			return value(strings.Repeat("[", n) + strings.Repeat("]", n))
		}},
		{"receipt number", 100, func(n int) error {
			return value("1." + strings.Repeat("0", n-2))
		}},
	} {
		if at, above := c.try(c.limit), c.try(c.limit+1); at != nil || above == nil {
			t.Errorf("%s: at %d: %v; above: %v", c.name, c.limit, at, above)
		}
	}
}

// The clients have no names, which is checked after their number.
func TestGenesisClientsBoundary(t *testing.T) {
	for n, want := range map[int]string{10_000: "genesis: client: ", 10_001: "at most 10000"} {
		g := testGenesis(1)
		g.Clients = make([]ClientKey, n)
		if err := g.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%d clients: got %v, want %q", n, err, want)
		}
	}
}

// fullReport has another value in every field, which a report that loses one does not have.
func fullReport(t *testing.T) *NodeReport {
	t.Helper()
	r := &NodeReport{Peers: make([]PeerReport, 2), Alarms: make([]AlarmReport, 2)}
	n := 0
	var fill func(reflect.Value)
	fill = func(v reflect.Value) {
		for i := range v.NumField() {
			n++
			switch f := v.Field(i); f.Kind() {
			case reflect.Bool:
				f.SetBool(true)
			case reflect.String:
				f.SetString("text " + strings.Repeat("x", n))
			case reflect.Int, reflect.Int64:
				f.SetInt(int64(n))
			case reflect.Uint32, reflect.Uint64:
				f.SetUint(uint64(n))
			case reflect.Array:
				f.Index(0).SetUint(uint64(n))
			case reflect.Struct:
				fill(f)
			case reflect.Slice:
			default:
				t.Fatalf("a field of kind %s", f.Kind())
			}
		}
	}
	fill(reflect.ValueOf(r).Elem())
	for i := range 2 {
		fill(reflect.ValueOf(&r.Peers[i]).Elem())
		fill(reflect.ValueOf(&r.Alarms[i]).Elem())
	}
	return r
}

// TestNodeReport wants every field to arrive.
func TestNodeReport(t *testing.T) {
	r := fullReport(t)
	if got := ReadNodeReport(r.Facts()); !reflect.DeepEqual(got, r) {
		t.Errorf("read %+v\nwant %+v", got, r)
	}
	text, err := json.Marshal(r)
	if err != nil {
		t.Fatal(err)
	}
	var object map[string]any
	if err := json.Unmarshal(text, &object); err != nil {
		t.Fatal(err)
	}
	parts := reflect.TypeFor[InboundReport]().NumField() +
		reflect.TypeFor[WorkReport]().NumField() + reflect.TypeFor[StorageReport]().NumField() +
		reflect.TypeFor[HistoryReport]().NumField()
	want := reflect.TypeFor[NodeReport]().NumField() - 4 + parts
	if got := len(object); got != want {
		t.Errorf("%d members in JSON, want %d: %s", got, want, text)
	}
	if object["halted"] != true || object["node"] != "node1" || object["epoch"] != 7.0 {
		t.Errorf("%s", text)
	}
}

// TestNodeReportOfStrangers reads what other versions and liars say.
func TestNodeReportOfStrangers(t *testing.T) {
	r := ReadNodeReport([]Fact{
		TextFact("invented later", "x"), TextFact("role", "leader\x1b[31m"),
		TextFact("term", "no term"), IntegerFact("node", 7), TextFact("peer", "x"),
		TextFact("peer node2", "heard 3 ms ago"), TextFact("peer 1 node", "node2"),
		TextFact("guest 1 node", "node3"), TextFact("peer 2 node", "node4"),
		TextFact("alarm 2026-03-31T23:59:59.000Z", "of an older version"),
	})
	if strings.ContainsRune(r.Role, '\x1b') || r.Term != 0 || r.Node != 0 || len(r.Peers) != 2 ||
		r.Peers[0].Node != 2 || r.Peers[1].Node != 4 || r.Peers[0].HeardMillis != -1 ||
		r.DiskFreeBytes != -1 {
		t.Errorf("%+v", r)
	}
}
