package tail

import (
	"bytes"
	"encoding/hex"
	"errors"
	"strings"
	"testing"

	"juno"
)

// examples returns the encodings of a claim and of an object with two entries.
func examples(t testing.TB) (claim, entries []byte) {
	m := newDirectory(nil).start().Member
	o := &Object{Kind: KindClaim, Number: 1, Session: Session{9}}
	o.Before = juno.Pos{Index: 4, Hash: juno.Hash{5}}
	claim, err := m.seal(o, testVoter)
	must(t, err)
	o.Kind, o.Number = KindEntries, 2
	o.Entries = []juno.Entry{
		{Index: 5, Term: 1, Time: 1000, Type: juno.EntryCommand, Payload: []byte("pay")},
		{Index: 6, Term: 1, Time: 1001, Type: juno.EntryNoop},
	}
	entries, err = m.seal(o, testVoter)
	must(t, err)
	return claim, entries
}

func TestGoldenBytes(t *testing.T) {
	claim, entries := examples(t)
	for got, want := range map[string]string{
		hex.EncodeToString(claim):   goldenClaim,
		hex.EncodeToString(entries): goldenEntries,
	} {
		if want = strings.Join(strings.Fields(want), ""); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestEveryFlippedBitIsFound(t *testing.T) {
	claim, entries := examples(t)
	for _, b := range [][]byte{claim, entries} {
		o, err := parseObject(b)
		must(t, err)
		if !o.isSignedBy(testVoter.Public, testLedger) ||
			o.isSignedBy(testVoter.Public, juno.Hash{}) {
			t.Fatal("the signature must count for its own ledger, and for no other")
		}
		for bit := range 8 * len(b) {
			flipped := bytes.Clone(b)
			flipped[bit/8] ^= 1 << (bit % 8)
			o, err := parseObject(flipped)
			if err == nil && o.isSignedBy(testVoter.Public, testLedger) {
				t.Errorf("bit %d is not protected", bit)
			}
		}
	}
}

// An operator may remove an invalid object, but not one with entries of a later release.
func TestNewerObjectIsNotCalledInvalid(t *testing.T) {
	d, _ := begin(t)
	d.link.files[nameOf(2)] = []byte{objectVersion + 1}
	_, err := d.start().Follow(t.Context())
	if !errors.Is(err, juno.ErrNewer) || errors.Is(err, ErrInvalid) {
		t.Errorf("got %v, want only juno.ErrNewer", err)
	}
}

func FuzzObject(f *testing.F) {
	claim, entries := examples(f)
	f.Add(claim)
	f.Add(entries)
	f.Fuzz(func(t *testing.T, b []byte) {
		o, err := parseObject(b)
		if err != nil {
			return
		}
		if again := append(o.appendBody(nil), o.Signature[:]...); !bytes.Equal(again, b) {
			t.Errorf("%x is read, and written as %x", b, again)
		}
		if o.Ends() && o.Kind != KindEnd && o.Kind != KindEntries {
			t.Errorf("an object of kind %d ends the tail", o.Kind)
		}
	})
}

const goldenClaim = `
	01 02 0000000000000001 09000000000000000000000000000000
	0000000000000004 0500000000000000000000000000000000000000000000000000000000000000
	69fa0e367f0eccd719c31f0bbe8c72798424d7806a397b3e8a255e917831f0b0
	dd0a860cd33143fea651fd0d5a46955d70cebd9f7c0c2e61857dad2371e9d903`

const goldenEntries = `
	01 01 0000000000000002 09000000000000000000000000000000
	0000000000000004 0500000000000000000000000000000000000000000000000000000000000000
	020000000000000005000000000000000100000000000003e802037061790000000000000006000000000000
	000100000000000003e9070001020100000000000000010000000000000006d27857e92895a56e5187120ad2
	35e5da7363d4ddc9ceceb269d4c17fbce397be0101000000000000000100000001030000000000000006d278
	57e92895a56e5187120ad235e5da7363d4ddc9ceceb269d4c17fbce397be0000000000000006d27857e92895
	a56e5187120ad235e5da7363d4ddc9ceceb269d4c17fbce397be0000000000000006d27857e92895a56e5187
	120ad235e5da7363d4ddc9ceceb269d4c17fbce397befa4d86c3b551aa6cfcd9b2f715da69f5b1d68290e90d
	09fa0701be27da09f763d933a8cd6f6ae4f71c70672ade8fcee235cc3f0d9855dd12d2a73334696e33fcca56
	fc254d9c0601f8660f81b42a2aee3787a3a35ff5d0520003226442ce7ad6d813fe5e1d3525bb000000000000
	000100000000000003e907e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b85500
	ad2fa208655425e76261c5a80736bb3b8dc013838d5f96529df5d9648592c749
	d214cf3298ba6aa24098f955fc38cde8e1c15c36ea5b31f6a64b1f593a0b4c09`
