package wire

import (
	"crypto/sha256"
	"encoding/hex"
	"reflect"
	"strings"
	"testing"

	"juno"
)

func goldenHello() Hello {
	return Hello{
		Purpose: PurposeBulk, Cluster: juno.Hash{0: 0xc1, 31: 0xc2}, From: 3, To: 4,
		Key: juno.PublicKey{0: 0xa1, 31: 0xa2}, Software: "juno 1.0",
	}
}

const goldenHelloHex = "01" + "046a756e6f" + "02" +
	"c1000000000000000000000000000000000000000000000000000000000000c2" +
	"00000003" + "00000004" +
	"a1000000000000000000000000000000000000000000000000000000000000a2" +
	"08" + "6a756e6f20312e30"

const goldenAnswerHex = "01" + "046a756e6f" + "02" +
	"c1000000000000000000000000000000000000000000000000000000000000c2" +
	"00000004" + "08" + "6a756e6f20312e30" + "02" + "6e6f"

func goldenAnswer() Answer {
	return Answer{
		Code: CodeCluster, Cluster: juno.Hash{0: 0xc1, 31: 0xc2}, From: 4,
		Software: "juno 1.0", Reason: "no",
	}
}

func TestGoldenHello(t *testing.T) {
	h := goldenHello()
	b := AppendHello(nil, &h)
	if got := hex.EncodeToString(b); got != goldenHelloHex {
		t.Errorf("hello\n got %s\nwant %s", got, goldenHelloHex)
	}
	if got, version, err := ParseHello(b); err != nil || version != 1 || got != h {
		t.Errorf("parse hello: got %+v, version %d, %v; want %+v", got, version, err, h)
	}
	a := goldenAnswer()
	b = AppendAnswer(nil, &a)
	if got := hex.EncodeToString(b); got != goldenAnswerHex {
		t.Errorf("answer\n got %s\nwant %s", got, goldenAnswerHex)
	}
	if got, version, err := ParseAnswer(b); err != nil || version != 1 || got != a {
		t.Errorf("parse answer: got %+v, version %d, %v; want %+v", got, version, err, a)
	}
	longest := Hello{
		Purpose: PurposeClient, Software: strings.Repeat("s", SoftwareBytesMax),
	}
	if n := len(AppendHello(nil, &longest)); n > HelloBytesMax {
		t.Errorf("longest hello has %d bytes, want at most %d", n, HelloBytesMax)
	}
	reason := Answer{
		Code: CodeTooManyConns, Software: longest.Software,
		Reason: strings.Repeat("r", reasonBytesMax),
	}
	if n := len(AppendAnswer(nil, &reason)); n > HelloBytesMax {
		t.Errorf("longest answer has %d bytes, want at most %d", n, HelloBytesMax)
	}
}

func TestGoldenSignedHello(t *testing.T) {
	h := goldenHello()
	h.Purpose, h.From, h.Software = PurposeClient, 0, ""
	unsigned := AppendHello(nil, &h)
	h.Signature = juno.Signature{0: 0x51, 63: 0x52}
	b := AppendHello(nil, &h)
	if got, _, err := ParseHello(b); err != nil || got != h ||
		string(b) != string(unsigned)+string(h.Signature[:]) {
		t.Errorf("%x is parsed as %+v, %v", b, got, err)
	}
	peer := goldenHello()
	peer.Signature = h.Signature
	zero := append(unsigned, make([]byte, juno.SignatureBytes)...)
	for _, bad := range [][]byte{zero, b[:len(b)-1], append(b, 0), AppendHello(nil, &peer)} {
		if _, _, err := ParseHello(bad); err == nil {
			t.Errorf("%x is accepted", bad)
		}
	}
	node := juno.PublicKey{0: 0xb1, 31: 0xb2}
	values := string(h.Cluster[:]) + string(node[:]) + string(h.Key[:])
	if got := helloMessage(&h, node); string(got) != "juno hello 1\x00\x03"+values {
		t.Errorf("signed bytes %q", got)
	}
	seed := sha256.Sum256([]byte("juno guest key 1\x00" + values))
	if guestKey(h.Cluster, node, h.Key).Seed() != seed {
		t.Error("the guest key has another seed than the format says")
	}
}

func TestHelloIsStrict(t *testing.T) {
	good, err := hex.DecodeString(goldenHelloHex)
	if err != nil {
		t.Fatal(err)
	}
	with := func(i int, v byte) []byte {
		b := append([]byte(nil), good...)
		b[i] = v
		return b
	}
	for name, b := range map[string][]byte{
		"nothing":       nil,
		"version 0":     with(0, 0),
		"other name":    with(2, 'J'),
		"purpose 0":     with(6, 0),
		"purpose 4":     with(6, 4),
		"client's node": with(6, byte(PurposeClient)),
		"nobody's":      with(42, 0),
		"cut":           good[:len(good)-1],
		"left over":     append(append([]byte(nil), good...), 0),
	} {
		if h, _, err := ParseHello(b); err == nil {
			t.Errorf("%s: got %+v, want an error", name, h)
		}
	}
	// Of another version only the number is parsed.
	if _, version, err := ParseHello(with(0, 2)[:9]); err != nil || version != 2 {
		t.Errorf("hello of version 2: got version %d, %v", version, err)
	}
}

func FuzzHello(f *testing.F) {
	h, a := goldenHello(), goldenAnswer()
	f.Add(AppendHello(nil, &h))
	f.Add(AppendAnswer(nil, &a))
	f.Fuzz(func(t *testing.T, b []byte) {
		if h, version, err := ParseHello(b); err == nil && version == ProtocolVersion {
			if got := AppendHello(nil, &h); !reflect.DeepEqual(got, b) {
				t.Errorf("hello %x: encoded again it is %x", b, got)
			}
		}
		if a, version, err := ParseAnswer(b); err == nil && version == ProtocolVersion {
			if got := AppendAnswer(nil, &a); !reflect.DeepEqual(got, b) {
				t.Errorf("answer %x: encoded again it is %x", b, got)
			}
		}
	})
}
