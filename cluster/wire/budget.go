package wire

import "fmt"

// Each kind of caller has separate limits, so that none can use up the connections that the others
// need. The limits on newcomers are shared, because the kind is known only from the hello.
// [Endpoint.Inbound] reports the current counts and the refusals.
//
//	who                    | limit
//	-----------------------|-----------------------------------------------------------------
//	a connection           | five seconds until a valid hello; one second after a refused one
//	an address             | 64 newcomers; then the oldest is closed
//	all addresses          | 256 newcomers; then the oldest of the busiest address is closed
//	a client's key         | ConnsPerClientMax, RequestBytesMax a frame, RequestRateMax a second
//	all clients            | ClientConnsMax
//	all administrators     | AdminConnsMax, in addition to the connections of clients
//	peers                  | two connections each, not counted once the hello is accepted
//
// The limits are lower if the process may open only few files; see budgetOf.

// These constants limit inbound connections. The actual limits are lower if the process may open
// only few files; see budgetOf.
const (
	// ClientConnsMax bounds the connections of all clients to one endpoint. One costs about 50 KiB.
	ClientConnsMax = 1024
	// ConnsPerClientMax bounds the connections of one client to one endpoint. Several programs may
	// share a key, and a client may reconnect before its old connection times out.
	ConnsPerClientMax = 16
	// AdminConnsMax bounds the connections of all administrators, in addition to the clients'.
	AdminConnsMax = 32
	// NewcomersMax bounds the newcomers, which are the connections that have not sent a valid hello
	// yet.
	NewcomersMax = 256
	// NewcomersPerAddressMax bounds the newcomers from one address. It is high because many
	// programs behind one address may start at the same moment.
	NewcomersPerAddressMax = 64

	// peerDescriptors is the most connections that one peer needs: two in each direction, and a
	// CheckTransport probe for each of the two outbound ones.
	peerDescriptors = 6
	// filesMax is the number of descriptors reserved for the log, the store and the snapshots.
	filesMax = 512
	// descriptorsMin is the minimum number of connections that must be left for newcomers, clients
	// and administrators.
	descriptorsMin = 32
)

// budget is how many connections of each kind an endpoint accepts.
type budget struct{ newcomers, perAddress, clients, admins int }

// budgetOf divides the file descriptors that the process may open. Up to half are reserved for
// files, and then the peers get theirs. At least a quarter of the rest stays unassigned, because a
// connection must be accepted before the gate can refuse it. The argument each is the number of
// descriptors that one connection uses. budgetOf returns an error if too few are left.
func budgetOf(descriptors, each, peers int) (budget, error) {
	left := (descriptors-min(filesMax, descriptors/2))/each - peers*peerDescriptors
	if left < descriptorsMin {
		want := 2 * each * (peers*peerDescriptors + descriptorsMin)
		return budget{}, fmt.Errorf("the process may open %d files and connections; expected at "+
			"least %d for %d peers: raise the limit (ulimit -n, LimitNOFILE=)", descriptors, want,
			peers)
	}
	// Newcomers get up to a quarter of what is left, and clients and administrators together up to
	// half. One address may have between a quarter and half of the newcomers.
	b := budget{newcomers: min(NewcomersMax, left/4), admins: min(AdminConnsMax, left/16)}
	b.perAddress = max(b.newcomers/4, min(b.newcomers/2, NewcomersPerAddressMax))
	b.clients = min(ClientConnsMax, left/2-b.admins)
	return b, nil
}

// unlimitedDescriptors is the limit that is assumed if the system reports none.
const unlimitedDescriptors = 2 * filesMax
