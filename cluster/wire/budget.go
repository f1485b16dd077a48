package wire

import "fmt"

// Budgets of connections that others make. They are smaller where the process may open few files;
// see budgetOf.
const (
	// ClientConnsMax bounds the connections of all clients to one endpoint. One costs about 50 KiB.
	ClientConnsMax = 1024
	// ConnsPerClientMax bounds the connections of one client to one endpoint. Several programs may
	// share a key, and a client may reconnect before its old connection times out.
	ConnsPerClientMax = 16
	// AdminConnsMax bounds the connections of all administrators. Those of clients do not count.
	AdminConnsMax = 32
	// NewcomersMax bounds the connections that have not said a valid hello yet.
	NewcomersMax = 256
	// NewcomersPerAddressMax bounds those of one address: a building behind one address may start
	// its programs at the same moment.
	NewcomersPerAddressMax = 64

	// peerDescriptors is what a peer takes at most: two connections each way, and one for each of
	// ours that asks what the peer speaks (CheckTransport).
	peerDescriptors = 6
	// filesMax is how many descriptors belong to the log, the store and the snapshots.
	filesMax = 512
	// descriptorsMin is what must be left for connections from outside.
	descriptorsMin = 32
)

// budget is how many connections of each kind an endpoint accepts.
type budget struct{ newcomers, perAddress, clients, admins int }

// budgetOf divides the descriptors that a process may have: at most half are for files, then come
// the peers. Of the rest a quarter is nobody's, because a connection is accepted before the gate
// can refuse it. A connection takes each descriptors. It returns an error if too few are left.
func budgetOf(descriptors, each, peers int) (budget, error) {
	left := (descriptors-min(filesMax, descriptors/2))/each - peers*peerDescriptors
	if left < descriptorsMin {
		want := 2 * each * (peers*peerDescriptors + descriptorsMin)
		return budget{}, fmt.Errorf("the process may open %d files and connections; expected at "+
			"least %d for %d peers: raise the limit (ulimit -n, LimitNOFILE=)", descriptors, want,
			peers)
	}
	b := budget{newcomers: min(NewcomersMax, left/4), admins: min(AdminConnsMax, left/16)}
	b.perAddress = max(b.newcomers/4, min(b.newcomers/2, NewcomersPerAddressMax))
	b.clients = min(ClientConnsMax, left/2-b.admins)
	return b, nil
}

// unlimitedDescriptors stands for the limit of a system that tells none: all such allow more.
const unlimitedDescriptors = 2 * filesMax
