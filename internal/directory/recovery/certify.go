package recovery

import "juno"

// Alone reports whether a ledger will always have a single voter, because it has no administrators
// who could change its membership. Every entry in the log of that voter is committed.
func Alone(g *juno.Genesis) bool {
	return len(g.Config.Voters) == 1 && g.Config.AdminThreshold == 0
}

// Certify returns a detached commit certificate that the only voter of a ledger signs for the
// committed entry at the position at. log must have that entry and the chain hash before it.
func Certify(
	key juno.PrivateKey, ledger juno.ClusterID, voter juno.NodeID, at juno.Pos, log juno.History,
) (*juno.QuorumCertificate, error) {
	// If the header is missing, Detach reports that below.
	header, _ := log.HeaderAt(at.Index)
	vote := juno.Vote{Term: header.Term, Node: voter, Accepted: &at, Prepared: &at, Committed: at}
	c := &juno.QuorumCertificate{
		Term: header.Term, Pos: at, Kind: juno.Commit,
		Votes: []juno.SignedVote{juno.SignVote(key, ledger, vote)},
	}
	return c.Detach(log)
}
