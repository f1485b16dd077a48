package backend

import (
	"slices"

	"juno"
	"juno/cluster/rpc"
	"juno/embedded"
	"juno/internal/serve/nodeport"
	"juno/internal/serve/socket"
)

// Share takes the commands of other programs on the socket of an open ledger's directory, until
// stop is called. It does so only for a ledger's one voter: no other node's word decides a result.
// complain is told what cannot be read in the ledger's files.
func Share(ledger *embedded.Ledger, complain func(error)) (stop func(), err error) {
	if ledger.ReadOnly() || !votesAlone(ledger.Membership(), ledger.NodeID()) {
		return func() {}, nil
	}
	port := &sharedPort{Port: nodeport.New(ledger, ledger.Report, complain)}
	port.server = rpc.NewServer(rpc.ServerConfig{
		Cluster: ledger.Directory().Genesis.ID(), Node: ledger.NodeID(), Key: ledger.NodeKey,
		Ledger: port,
	})
	unlisten, err := socket.Listen(ledger.Directory().Path, port.server.Serve)
	if err != nil {
		port.server.Close()
		return nil, err
	}
	return func() {
		unlisten()
		port.server.Close()
	}, nil
}

func votesAlone(members *juno.EpochConfig, node juno.NodeID) bool {
	return len(members.Voters) == 1 && members.Voters[0].ID == node
}

// sharedPort answers each submission to its sender. A node on the network must look at all that it
// executes, since another node may have taken it in. Here that would only slow the holder's writes.
type sharedPort struct {
	*nodeport.Port
	server *rpc.Server
}

// Submit implements rpc.Ledger. The server sends the outcomes that are marked as replayed; the mark
// itself does not reach the client.
func (p *sharedPort) Submit(s rpc.Submission, done func([]juno.Outcome, error)) {
	p.Port.Submit(s, func(outcomes []juno.Outcome, err error) {
		state := p.State()
		p.server.Executed(state.Term, state.Head.Pos, nil, nil)
		outcomes = slices.Clone(outcomes)
		for i := range outcomes {
			outcomes[i].Replayed = true
		}
		done(outcomes, err)
	})
}
