package restore

import (
	"juno"
	"juno/internal/storage/relay"
	"juno/snapshot"
)

// counter is a receiver that reports how many elements and entries it has handed on.
type counter struct {
	relay.Receiver
	progress func(uint64) // may be nil
	count    uint64
}

func (c *counter) add(n int) {
	c.count += uint64(n)
	if c.progress != nil {
		c.progress(c.count)
	}
}

// Element implements snapshot.Receiver.
func (c *counter) Element(e snapshot.Element) error {
	c.add(1)
	return c.Receiver.Element(e)
}

// Entries implements snapshot.Receiver.
func (c *counter) Entries(all []juno.Entry) error {
	c.add(len(all))
	return c.Receiver.Entries(all)
}
