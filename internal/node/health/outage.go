package health

import (
	"sync/atomic"
	"time"

	"juno"
)

// heardWithin is how long a voter may be silent and still count as heard. An idle voter sends a
// message about once a second on Juno's own engine, and twice a second on CometBFT.
const heardWithin = 5 * time.Second

// Ready reports whether a node passes the check "writes" of /readyz with the default lag, or
// would but for a halt by the administrators. All nodes obey such a halt, so it is no reason
// for a client to use another node.
func Ready(r *juno.NodeReport) bool { return Works(r) && Lag(r) <= LagMax(r) }

// SharesOutage reports whether a node without a quorum has evidence that no other node commits
// entries either, as when two of four voters are down. Its clients would gain nothing by leaving.
//
// The voters that the node does not hear must be too few for a quorum. Every quorum then includes
// the node or a voter that it hears, and no such voter may have committed more than the node has
// executed.
func SharesOutage(r *juno.NodeReport, config *juno.EpochConfig) bool {
	// Reachable says that the node hears a quorum, so it has no outage to share.
	if r.Reachable {
		return false
	}
	silent := 0
	for _, p := range r.Peers {
		if _, votes := config.Voter(p.Node); !votes {
			continue
		}
		if p.HeardMillis < 0 || p.HeardMillis > heardWithin.Milliseconds() {
			silent++
		} else if p.Committed > r.Executed {
			return false
		}
	}
	return silent < Quorum(config, onOtherEngine(r))
}

// Outage measures for how long a server, which is a node or a gateway, may have been missing the
// entries that the cluster commits. It is safe for concurrent use.
type Outage struct{ began atomic.Pointer[time.Time] }

// Observe records the result of a readiness check. The caller sets passed if the server is
// ready, or if no other server can be ready either.
func (o *Outage) Observe(passed bool) {
	if passed {
		o.began.Store(nil)
	} else {
		o.began.CompareAndSwap(nil, new(time.Now()))
	}
}

// Duration returns for how long the checks have been failing without interruption, or 0 if the
// newest check has passed.
func (o *Outage) Duration() time.Duration {
	if began := o.began.Load(); began != nil {
		return time.Since(*began)
	}
	return 0
}
