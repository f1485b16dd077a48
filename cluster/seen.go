package cluster

import (
	"sync"

	"juno"
	"juno/internal/sys/sha"
)

// seenMax bounds each of the two generations of seen. It is the default window of uncommitted
// entries (N1), so that a verified signature is usually still cached when its entry is validated.
const seenMax = 1 << 16

// seen is a cache of verified signatures, keyed by signatureHash. It avoids verifying a signature
// twice, for example when a client has sent its command to all nodes, or when a vote arrives again
// in a certificate. When the map recent is full, the map older is discarded and recent takes its
// place. It is safe for concurrent use.
type seen struct {
	mu            sync.Mutex
	recent, older map[juno.Hash]struct{}
}

func newSeen() *seen {
	return &seen{recent: make(map[juno.Hash]struct{}), older: make(map[juno.Hash]struct{})}
}

// signatureHash identifies a signature with its message and its key.
func signatureHash(public juno.PublicKey, message []byte, s juno.Signature) juno.Hash {
	b := make([]byte, 0, 512)
	b = append(append(b, public[:]...), s[:]...)
	return sha.Sum(nil, append(b, message...))
}

// has reports whether a signature was verified before.
func (c *seen) has(h juno.Hash) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, ok := c.recent[h]; ok {
		return true
	}
	_, ok := c.older[h]
	return ok
}

// add stores verified signatures.
func (c *seen) add(all ...juno.Hash) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, h := range all {
		if len(c.recent) >= seenMax {
			c.recent, c.older = c.older, c.recent
			clear(c.recent)
		}
		c.recent[h] = struct{}{}
	}
}
