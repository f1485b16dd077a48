package client

import (
	"errors"
	"fmt"
	"time"

	"juno"
	"juno/cluster/rpc"
)

// partsPause is the pause before a long request is sent again to a node that had no buffer space
// for it.
const partsPause = 100 * time.Millisecond

var errPartsLost = fmt.Errorf("%w: a part of the request has no answer", ErrNoQuorum)

// sendLong sends the request of a call in parts, and retries a busy node for as long as the call
// lasts. Any other failure is delivered as the call's response.
func (c *Client) sendLong(k *call, number uint64, request []byte) {
	lasts := func(int) bool {
		c.mu.Lock()
		defer c.mu.Unlock()
		return c.calls[number] == k
	}
	for lasts(0) {
		err := c.sendParts(k.link, request, lasts)
		if !errors.Is(err, juno.ErrBusy) {
			if err != nil {
				c.deliver(k.link, number, rpc.ErrorOf(err))
			}
			return
		}
		select {
		case <-time.After(partsPause):
		case <-c.stop.Done():
			return
		}
	}
}

// sendParts sends a request to a node as rpc.Part describes. After each acknowledged part it calls
// wanted with the number of bytes that have arrived, and gives up without an error if that returns
// false.
func (c *Client) sendParts(l *link, request []byte, wanted func(arrived int) bool) error {
	if len(request) > rpc.RequestBytesMax {
		return fmt.Errorf("a request of %d bytes, at most %d", len(request), rpc.RequestBytesMax)
	}
	k, h := c.newCall(l, 0)
	defer c.end(h.Number)
	defer c.cancel(l, h.Number)
	// ahead is how many parts may be unacknowledged. The first part is sent alone, as rpc.Part
	// requires.
	for sent, arrived, ahead := 0, 0, 1; arrived < len(request); ahead = rpc.PartsAhead {
		for sent < min(len(request), arrived+ahead*rpc.PartBytes) {
			data := request[sent:min(len(request), sent+rpc.PartBytes)]
			part := &rpc.Part{Length: len(request), Offset: sent, Data: data}
			if !l.conn.Send(rpc.AppendRequest(nil, h, part)) {
				return juno.ErrBusy
			}
			sent += len(data)
		}
		if err := c.awaitPart(k); err != nil {
			return err
		}
		arrived = min(len(request), arrived+rpc.PartBytes)
		if !wanted(arrived) {
			return nil
		}
	}
	return nil
}

// awaitPart waits until the node acknowledges a part, at most for rpc.SessionLease. It returns
// errPartsLost if the node reports rpc.CodeMissing, responds with anything unexpected or stays
// silent, or if the connection breaks.
func (c *Client) awaitPart(k *call) error {
	select {
	case r := <-k.in:
		if e, failed := r.(*rpc.Error); failed && e.Code != rpc.CodeMissing {
			return e
		}
		if _, done := r.(*rpc.Done); done {
			return nil
		}
	case <-k.lost:
	case <-time.After(rpc.SessionLease):
	case <-c.stop.Done():
		return errClosed
	}
	return errPartsLost
}
