package cometbft

import (
	"bytes"
	"testing"

	"juno"
)

// Bytes that decode are the canonical bytes of the result, whichever byte is altered.
func TestHeartbeatIsCanonical(t *testing.T) {
	want := heartbeat{executed: 9, certified: 7, sent: 5, echo: 3, port: 72, peer: "3f", chain: "c"}
	whole := want.bytes()
	if got := decodeHeartbeat(juno.NewDecoder(whole)); got != want {
		t.Fatalf("decoded %+v, want %+v", got, want)
	}
	for at := range whole {
		for value := range 256 {
			altered := bytes.Clone(whole)
			altered[at] = byte(value)
			for _, b := range [][]byte{altered, altered[:at]} {
				d := juno.NewDecoder(b)
				if h := decodeHeartbeat(d); d.Done() == nil && !bytes.Equal(h.bytes(), b) {
					t.Fatalf("%x decodes, and is encoded as %x", b, h.bytes())
				}
			}
		}
	}
}
