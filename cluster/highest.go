package cluster

import "juno"

// highestNumber is the highest request number of one client in the log. It is immutable.
type highestNumber struct {
	client  string
	request juno.RequestID
}

// Highest returns the highest request number of a client that is in the log, committed or not.
//
// A server asks for its own client before each write. So the loop publishes the number of the
// client that was asked for last, which saves waking the loop and waiting for it. A call for a
// client without a request in the log always waits for the loop.
func (n *Node) Highest(client string) (highest juno.RequestID, err error) {
	select {
	case <-n.quit:
		return 0, n.stopReason()
	default:
	}
	if known := n.highest.Load(); known != nil && known.client == client {
		return known.request, nil
	}
	err = n.call(func() error {
		if highest = n.validator.Highest(client); highest != 0 {
			n.highest.Store(&highestNumber{client, highest})
		}
		return nil
	})
	return highest, err
}

// publishHighest brings the number that Highest returns up to date. The loop calls it before it
// carries out a Ready, so that nobody gets the outcome of a request and then a lower number.
func (n *Node) publishHighest() {
	known := n.highest.Load()
	if known == nil {
		return
	}
	switch request := n.validator.Highest(known.client); request {
	case known.request:
	case 0: // a truncation has removed the client's requests
		n.highest.Store(nil)
	default:
		n.highest.Store(&highestNumber{known.client, request})
	}
}
