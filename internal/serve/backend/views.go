package backend

import (
	"context"

	"juno"
	"juno/client"
	"juno/db/sql"
	"juno/gateway"
	"juno/internal/command"
	"juno/internal/sys/optional"
	"juno/postgres"
	"juno/shell"
)

// Gateway returns the view for the HTTP gateway. For a Remote, Track must have been called.
func Gateway(b Backend) gateway.Ledger {
	if k, remote := b.(*Remote); remote {
		return gatewayCluster{gatewayView{guard{k}}, k}
	}
	return gatewayView{guard{b}}
}

type gatewayView struct{ guard }

// Submit implements gateway.Ledger.
func (v gatewayView) Submit(ctx context.Context, payload []byte) (juno.Outcome, error) {
	return v.Carry(ctx, payload)
}

type gatewayCluster struct {
	gatewayView
	remote *Remote
}

// GatewayCluster is what Gateway returns for a Remote. A wrapper must keep all of its methods:
// without KnownHead, each write would wait for the head after the one before it.
type GatewayCluster interface {
	gateway.Cluster
	optional.HeadCache
}

var _ GatewayCluster = gatewayCluster{}

// KnownHead implements GatewayCluster.
func (v gatewayCluster) KnownHead() juno.Head { return v.remote.KnownHead() }

// Reading implements gateway.Cluster.
func (v gatewayCluster) Reading(name gateway.Reading) gateway.Ledger {
	how, _ := ParseConsistency(string(name))
	return Gateway(v.remote.Reading(how))
}

// Postgres returns the view for the PostgreSQL port. For a Remote, Track must have been called.
func Postgres(b Backend) postgres.Ledger {
	if k, remote := b.(*Remote); remote {
		return postgresCluster{postgresView{guard{k}}, k}
	}
	return postgresView{guard{b}}
}

type postgresView struct{ guard }

// ParseWrite implements postgres.Ledger. It refuses a CALL whose command does not parse, which the
// ledger would log and then refuse too. A write with Into is an INSERT, and is not checked here.
func (postgresView) ParseWrite(text string, args []juno.Arg) (*juno.Write, error) {
	w, err := sql.ParseWrite(text, args)
	if err != nil || w.Into != "" {
		return w, err
	}
	c, _, err := command.At(w, 0)
	if r := misread(c); err == nil && r != nil && r.Code == juno.CodeSyntax {
		return nil, &juno.QueryError{Message: r.Message, Offset: -1, Code: "42601"}
	}
	return w, err
}

// DescribeWrite implements postgres.Ledger.
func (postgresView) DescribeWrite(text string) (*juno.Write, error) {
	return sql.DescribeWrite(text)
}

type postgresCluster struct {
	postgresView
	remote *Remote
}

var _ postgres.Cluster = postgresCluster{}

// Reading implements postgres.Cluster.
func (v postgresCluster) Reading(name postgres.Reading) postgres.Ledger {
	how, _ := ParseConsistency(string(name))
	return Postgres(v.remote.Reading(how))
}

// Shell returns the view for the shell.
func (s *Session) Shell() shell.Ledger {
	if s.identity.Remote {
		return shellCluster{s}
	}
	return s
}

type shellCluster struct{ *Session }

var _ shell.Cluster = shellCluster{}

// Quorum implements shell.Cluster.
func (v shellCluster) Quorum() bool { return v.backend.(*Remote).how != client.Local }

// SetQuorum implements shell.Cluster.
func (v shellCluster) SetQuorum(on bool) {
	how := client.Local
	if on {
		how = client.Quorum
	}
	v.backend = v.backend.(*Remote).Reading(how)
}
