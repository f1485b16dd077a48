package client

import (
	"juno"
	"juno/internal/command/submit"
)

// This file keeps a name of the first release, commit 5d3b088, working. See docs/UPGRADING.md.

// SetNext sets the next request number, for a program that keeps count itself. From then on the
// client counts on from it, and skips no number that the ledger or another program has used.
//
// Deprecated: use [Client.Reserve] and [Client.SubmitAt].
func (c *Client) SetNext(next juno.RequestID) error {
	if err := submit.CheckNumber(next); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.next, c.callerCounts = next, true
	return nil
}
