package executor

import (
	"fmt"
	"maps"
	"slices"
	"sync"

	"juno"
	"juno/verify"
)

// CheckCheckpoints is the name of the finding of Checkpoints.
const CheckCheckpoints = "checkpoint"

// Checkpoints compares an execution with the state hashes that voters have signed. It is safe for
// concurrent use, and its zero value has no checkpoints.
//
// A certificate counts only if a quorum has signed it for an entry of the executed chain. Any other
// is ignored. It proves nothing, and whoever could add it could also have removed the right one.
type Checkpoints struct {
	mu      sync.Mutex
	signed  map[juno.Index]*juno.CheckpointCertificate
	reached map[juno.Index]juno.Hash
	// watched is the position of Watch, or zero, and watchedState the hash there, or nil.
	watched      juno.Pos
	watchedState *juno.Hash
}

// Watch asks for the state hash at one more position. It must precede the execution.
func (c *Checkpoints) Watch(at juno.Pos) { c.watched = at }

// Watched returns that hash, and whether the execution has reached the position.
func (c *Checkpoints) Watched() (_ juno.Hash, reached bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.watchedState == nil {
		return juno.Hash{}, false
	}
	return *c.watchedState, true
}

// Add notes an unverified certificate, before its entry is executed. Of several certificates for
// one entry, the first is kept.
func (c *Checkpoints) Add(k *juno.CheckpointCertificate) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.signed == nil {
		c.signed = map[juno.Index]*juno.CheckpointCertificate{}
		c.reached = map[juno.Index]juno.Hash{}
	}
	if c.signed[k.Index] == nil {
		c.signed[k.Index] = k
	}
}

// Wants reports whether the state hash after an entry is to be compared.
func (c *Checkpoints) Wants(index juno.Index) bool {
	return index > 0 && index == c.watched.Index || c.At(index) != nil
}

// At returns the unverified certificate of an entry, or nil.
func (c *Checkpoints) At(index juno.Index) *juno.CheckpointCertificate {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.signed[index]
}

// Reached notes the state hash that the execution gave at a position.
func (c *Checkpoints) Reached(at juno.Pos, state juno.Hash) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if at == c.watched {
		c.watchedState = &state
	}
	if k := c.signed[at.Index]; k != nil && k.Pos() == at {
		c.reached[at.Index] = state
	}
}

// Finding compares the checkpoints among the entries [from, to). Call it after the execution,
// because the voters of an epoch are known only once the log before it has been read.
func (c *Checkpoints) Finding(m *verify.Memberships, from, to juno.Index) juno.Finding {
	c.mu.Lock()
	defer c.mu.Unlock()
	f := juno.Finding{Check: CheckCheckpoints, From: from, To: to, OK: true}
	for _, index := range slices.Sorted(maps.Keys(c.reached)) {
		signed, err := m.Checkpoint(c.signed[index])
		if err != nil || index < from || index >= to {
			continue
		}
		f.Items++
		if got := c.reached[index]; got != signed.Hash() {
			f.Fail(index, signed.Hash().String(), got.String(),
				fmt.Sprintf("the entries give another state than the %s says", signed))
		}
	}
	if f.Items == 0 {
		f.Detail = "no signed checkpoint came with these entries, so none was compared"
	}
	return f
}
