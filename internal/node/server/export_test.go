package server

import (
	"juno/cluster/rpc"
	"juno/internal/node/nodeport"
)

// WrapPort changes what the node tells the clients that connect from now on. Its votes stay honest.
func (s *Server) WrapPort(wrap func(*nodeport.Port) rpc.Ledger) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rpc.Close()
	s.rpc = rpc.NewServer(rpc.ServerConfig{
		Cluster: s.Ledger.Directory().Genesis.ID(), Node: s.Ledger.NodeID(), Key: s.Ledger.NodeKey,
		Ledger: wrap(nodeport.New(s.Ledger, s.Report, s.complain)),
	})
}
