package hopper

import (
	"bytes"
	"encoding/hex"
	"math/big"
	"strings"
	"testing"

	"juno"
)

// goldenValues have the bytes that every node and every version agree on.
var goldenValues = []struct {
	value Value
	hex   string
}{
	{Unit{}, "00"},
	{Bool(false), "01"},
	{Bool(true), "02"},
	{NewInt(0), "030000"},
	{NewInt(-258), "0301020102"},
	{intOf(new(big.Int).Lsh(big.NewInt(1), 64)), "030009010000000000000000"},
	{Rat{num: 25, den: 2}, "040001190102"},
	{Rat{num: 3, den: 1}, "040001030101"},
	{Text("aé"), "050361c3a9"},
	{Bytes("\x00\xff"), "060200ff"},
	{Key{1}, "0701" + strings.Repeat("00", 31)},
	{Time(-1), "08ffffffffffffffff"},
	{List{NewInt(1), NewInt(2)}, "09020300010103000102"},
	{Tuple{Bool(true), Unit{}}, "0a020200"},
	{Option{}, "0b"},
	{Option{Some: Text("")}, "0c0500"},
	{
		&Record{Module: "m", Type: "T", Ctor: "C", Fields: []Value{Unit{}}},
		"0d016d015401430100",
	},
	{&Signed{Value: Unit{}, Key: Key{2}}, "0e0002" + strings.Repeat("00", 31+64)},
	{guardAlways, "0f00"},
	{guardNever, "0f01"},
	{&Guard{Kind: GuardKeys, N: 1, Keys: []Key{{3}}}, "0f02010103" + strings.Repeat("00", 31)},
	{&Guard{Kind: GuardRef, Name: "ops"}, "0f03036f7073"},
	{&Guard{Kind: GuardModule, Name: "m"}, "0f04016d"},
	{&Guard{Kind: GuardAfter, Time: 1}, "0f050000000000000001"},
	{&Guard{Kind: GuardBefore, Time: 1}, "0f060000000000000001"},
	{&Guard{Kind: GuardAll, Parts: []*Guard{guardAlways}}, "0f070100"},
	{&Guard{Kind: GuardAny, Parts: []*Guard{guardNever}}, "0f080101"},
	{&Guard{Kind: GuardClient, Name: "a"}, "0f090161"},
	{guardOps, "0f0a"},
}

func TestGoldenValues(t *testing.T) {
	for _, g := range goldenValues {
		b := AppendValue(nil, g.value)
		if got := hex.EncodeToString(b); got != g.hex {
			t.Errorf("%s is %s, want %s", Format(g.value), got, g.hex)
		}
		v, err := ParseValue(b)
		if err != nil || Format(v) != Format(g.value) {
			t.Errorf("%s reads as %v, %v", g.hex, v, err)
		}
	}
}

// TestGoldenModule: the hash of a module depends only on its forms. Comments, layout and how
// numbers are written do not matter, everything else does.
func TestGoldenModule(t *testing.T) {
	hash := func(text string) string {
		forms, err := Read("m", text)
		if err != nil {
			t.Fatal(err)
		}
		h := hashOf(forms[0])
		return hex.EncodeToString(h[:8])
	}
	const want = "8542fae9489d2004"
	if got := hash("(module m always (defconst a 12.50) (defpub f () Int 255))"); got != want {
		t.Errorf("%s, want %s", got, want)
	}
	other := "(module  m always ; why\n (defconst a 25%2) (defpub f () Int 0xff))"
	if got := hash(other); got != want {
		t.Errorf("another spelling: %s, want %s", got, want)
	}
	if got := hash("(module m always (defconst a 12.50) (defpub f {} Int 255))"); got == want {
		t.Error("braces are no parentheses")
	}
}

// TestValuesHaveOneEncoding: what could mean a value in a second way is refused.
func TestValuesHaveOneEncoding(t *testing.T) {
	for _, c := range []struct{ name, hex string }{
		{"a minus zero", "030100"},
		{"a leading zero", "0300020001"},
		{"a sign of 2", "03020101"},
		{"a long length", "05810061"},
		{"a ratio of 4 to 2", "040001040102"},
		{"a denominator of zero", "0400010100"},
		{"a text that is no UTF-8", "0501ff"},
		{"a time of the year 10000", "087fffffffffffffff"},
		{"keys of which nobody has to sign", "0f020001" + strings.Repeat("00", 32)},
		{"keys out of order", "0f02010203" + strings.Repeat("00", 31) + "02" + strings.Repeat("00",
			31)},
		{"a key twice", "0f020102" + strings.Repeat("00", 64)},
		{"a guard of no parts", "0f0700"},
		{"more bytes", "0000"},
		{"fewer bytes", "0902"},
		{"an unknown tag", "10"},
		{"values without end", strings.Repeat("0c", 1000)},
	} {
		b, err := hex.DecodeString(c.hex)
		if err != nil {
			t.Fatal(err)
		}
		if v, err := ParseValue(b); err == nil {
			t.Errorf("%s reads as %s", c.name, Format(v))
		}
	}
}

// FuzzParseValue: what can be read is written as it was, and can be printed.
func FuzzParseValue(f *testing.F) {
	for _, g := range goldenValues {
		f.Add(AppendValue(nil, g.value))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		v, err := ParseValue(b)
		if err != nil {
			return
		}
		if again := AppendValue(nil, v); !bytes.Equal(again, b) {
			t.Errorf("%x is %s, which is %x", b, Format(v), again)
		}
	})
}

// FuzzParseEffects does the same with what a command did.
func FuzzParseEffects(f *testing.F) {
	row := Item{Kind: ItemRow, Name: "m", Part: "t", Key: "k"}
	f.Add(AppendEffects(nil, &Effects{
		Ops: []Op{
			{Kind: OpTransfer, Account: "a", Target: "b", Currency: "USD", Amount: Rat{
				num: 1,
				den: 2,
			}},
			{Kind: OpPut, Item: row, Value: Option{Some: Unit{}}},
			{Kind: OpDeploy, Name: "m", Version: 3},
		},
		Diff: []Change{{Item: row, After: Unit{}}, {Item: row, Before: Unit{}}},
	}))
	f.Fuzz(func(t *testing.T, b []byte) {
		e, err := ParseEffects(b)
		if err != nil {
			return
		}
		for i := range e.Ops {
			_ = e.Ops[i].String()
		}
		for _, c := range e.Diff {
			_ = c.Item.String()
		}
		if again := AppendEffects(nil, e); !bytes.Equal(again, b) {
			t.Errorf("%x\nis written as\n%x", b, again)
		}
	})
}

// FuzzParseModule does the same with modules.
func FuzzParseModule(f *testing.F) {
	f.Add(AppendModule(nil, &Module{
		Name: "m", Version: 1, Source: "(module m always)", Guard: guardAlways,
		Uses: []Use{{Name: "n", Hash: juno.Hash{1}}},
	}))
	f.Fuzz(func(t *testing.T, b []byte) {
		if m, err := ParseModule(b); err == nil && !bytes.Equal(AppendModule(nil, m), b) {
			t.Errorf("%x\nis written as\n%x", b, AppendModule(nil, m))
		}
	})
}

// FuzzRead: what can be read can be laid out, means the same then, and stays so.
func FuzzRead(f *testing.F) {
	for _, text := range []string{
		"(let ((a 12.50) (b 0xff)) (+ a b)) ; why", "{a \"\\u{e9}\\n\"} k:00 0h00ff",
		"(% 1 3) 1%3 @2026-01-31",
		"((((", "(f ;\n)", "\"\n\"", "1.5e999999",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		before, err := Read("a", text)
		if err != nil {
			return
		}
		once, err := Layout("a", text)
		if err != nil {
			t.Fatal(err)
		}
		after, err := Read("a", once)
		if err != nil || len(after) != len(before) {
			t.Fatalf("%q became %q: %v", text, once, err)
		}
		for i := range before {
			if !bytes.Equal(appendForm(nil, before[i]), appendForm(nil, after[i])) {
				t.Errorf("%s became %s", before[i], after[i])
			}
		}
		if twice, err := Layout("a", once); err != nil || twice != once {
			t.Errorf("%q, laid out again, is %q", once, twice)
		}
	})
}
