package server

import (
	"context"

	"juno"
)

// This file keeps the names that release 0.1.0 exported. See docs/UPGRADING.md.

// The names of facts.
//
// Deprecated: use the fields of [juno.NodeReport].
const (
	FactRole       = "role"
	FactTerm       = "term"
	FactLeader     = "leader"
	FactCommitted  = "commit index"
	FactExecuted   = "executed index"
	FactStateAt    = "state hash at"
	FactState      = "state hash"
	FactCertified  = "certified snapshot"
	FactReachable  = "quorum reachable"
	FactHalted     = "halted"
	FactEvidence   = "evidence"
	FactQuarantine = "quarantine"
)

// Deprecated: use [Server.Report].
func (s *Server) Facts(ctx context.Context) ([]juno.Fact, error) {
	report, err := s.Report(ctx)
	if err != nil {
		return nil, err
	}
	return report.Facts(), nil
}
