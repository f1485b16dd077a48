package journal

import (
	"bytes"
	"encoding/hex"
	"strings"
	"testing"

	"juno"
)

func TestWordsOfRules5(t *testing.T) {
	for _, text := range []string{
		`Reverse "a" of "ann" ref "r" amount 20 USD`, `Reverse id "7" of "ann" id "8"`,
		`Post ref "x" force debit "a" 1 USD, credit "b" 1 USD`,
		`Capture "a" ref "c" amount 58 USD keep force`,
	} {
		if c, err := Parse(text); err != nil || c.String() != text {
			t.Errorf("%s: read as %v, %v", text, c, err)
		}
		err := new(Command).ParseUnder(juno.RulesAtomic, text)
		if err == nil || err.Code != juno.CodeSyntax || !strings.Contains(err.Cause, "version 5") {
			t.Errorf("%s under rules version 4: %v", text, err)
		}
	}
}

func TestWordsOfRules6(t *testing.T) {
	for _, text := range []string{
		`Reverse "a" of "ann" ref "r" amount 20 USD force`, `Reverse "a" index 7 ref "r"`,
		`Void "a" index 7 memo "m"`, `Open "a" kind asset currencies USD if not exists`,
	} {
		if c, err := Parse(text); err != nil || c.String() != text {
			t.Errorf("%s: read as %v, %v", text, c, err)
		}
		err := new(Command).ParseUnder(juno.RulesHold, text)
		if err == nil || err.Code != juno.CodeSyntax || !strings.Contains(err.Cause, "version 6") {
			t.Errorf("%s under rules version 5: %v", text, err)
		}
	}
	const golden = IDMark + "iWzhGy7k96Goa1WRDjVjfTrbYVo#7#1"
	if got := CaptureName(Name{"r", "c"}, 7, 1); got != golden || CheckID(got[1:]) == nil {
		t.Errorf("the name of a capture is %q, want %q, which is no id", got, golden)
	}
}

// checkElement compares an element with its golden bytes, and requires that no damaged form of
// them is read in a way that is written differently.
func checkElement[T any](
	t *testing.T, v T, write func([]byte, *T) []byte, parse func([]byte) (T, error), golden string,
) {
	b := write(nil, &v)
	if _, err := parse(b); err != nil || hex.EncodeToString(b) != golden {
		t.Errorf("%T is %x, want %s; %v", v, b, golden, err)
	}
	for bit := range 8 * len(b) {
		damaged := bytes.Clone(b)
		damaged[bit/8] ^= 1 << (bit % 8)
		if v, err := parse(damaged); err == nil && !bytes.Equal(write(nil, &v), damaged) {
			t.Errorf("%x is not canonical", damaged)
		}
	}
}

func TestElementsOfRules5(t *testing.T) {
	lines := []Posting{{Account: "a", Debit: true, Amount: juno.NewAmount(1), Currency: "X"}}
	checkElement(t, IDUse{7, 1, Name{"r", "c"}},
		func(b []byte, u *IDUse) []byte { return AppendIDUse(b, *u) }, ParseIDUse, "02016301720701")
	checkElement(t, Reference{
		Index: 7, Unnamed: lines, Refunds: []Refund{{Name{IDMark + "i", "c"}, 0, 1}},
	}, AppendReference, ParseReference,
		"0301016101010001015801020269016300010000000000000700"+
			"00000000000000000000000000000000000000000000000000")
	checkElement(t, Pending{
		State: StatePending, Holder: "c", Postings: lines, Captured: make([]juno.Amount, 1),
		Lines: lines, Unfunded: []int{0},
	}, AppendPending, ParsePending,
		"02010001630000000000000001016101010001015800000101610101000101580100")
}

func TestElementsOfRules8(t *testing.T) {
	lines := []Posting{{Account: "a", Debit: true, Amount: juno.NewAmount(1), Currency: "X"}}
	three, two := []juno.Amount{juno.NewAmount(3)}, []juno.Amount{juno.NewAmount(2)}
	checkElement(t, Reference{Index: 7, Weights: three}, AppendReference, ParseReference,
		"04"+"01010003"+"0000"+"000000000000"+"07000000"+strings.Repeat("00", 20)+"000000")
	checkElement(t, Pending{
		State: StatePending, Holder: "c", Postings: lines, Captured: two,
		Weights: three, Shared: two,
	}, AppendPending, ParsePending,
		"040100016300000000000000"+"010161010100010158"+"010002"+"0000"+"000000"+
			"01010003"+"01010002")
}
