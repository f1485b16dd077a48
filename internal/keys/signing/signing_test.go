package signing

import (
	"context"
	"crypto"
	"crypto/ed25519"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"juno"
)

// stuck is a signer that answers when the test ends.
type stuck struct {
	ed25519.PrivateKey
	end chan struct{}
}

func (s stuck) Sign(io.Reader, []byte, crypto.SignerOpts) ([]byte, error) {
	<-s.end
	return nil, errors.New("too late")
}

func TestDoGivesUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := stuck{ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), make(chan struct{})}
		defer close(s.end)
		key, err := juno.NewSignerKey(s)
		if err != nil {
			t.Fatal(err)
		}
		for _, timeout := range []time.Duration{time.Second, time.Hour} {
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			start := time.Now()
			err := Do(ctx, key, func(k juno.PrivateKey) { k.Sign(nil); k.Sign(nil) })
			cancel()
			if !errors.Is(err, juno.ErrSigner) || !strings.Contains(err.Error(), "not answered") ||
				time.Since(start) != min(timeout, Timeout) {
				t.Errorf("after %s: %v", time.Since(start), err)
			}
		}
	})
}
