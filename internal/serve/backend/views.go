package backend

import (
	"juno"
	"juno/client"
	"juno/db/sql"
	"juno/internal/command"
	"juno/internal/serve/gateway"
	"juno/internal/serve/postgres"
	"juno/shell"
)

// Gateway returns the view for the HTTP gateway. For a Remote, Track must have been called.
func Gateway(b Backend) gateway.Ledger {
	if k, remote := b.(*Remote); remote {
		return gatewayCluster{guard{k}, k}
	}
	return guard{b}
}

// gatewayCluster is the gateway's view of a Remote, whose read consistency a caller can choose.
type gatewayCluster struct {
	guard
	remote *Remote
}

var _ gateway.Cluster = gatewayCluster{}

// KnownHead implements gateway.Cluster.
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

// postgresView is a guarded backend with the parser of writes that the PostgreSQL port needs.
type postgresView struct{ guard }

// ParseWrite implements postgres.Ledger. It refuses a CALL in whose command misread finds a syntax
// error, which the ledger would log and then refuse too. A write with Into is an INSERT, and is not
// checked here.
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

// postgresCluster is the PostgreSQL port's view of a Remote, whose read consistency a caller
// can choose.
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

// shellCluster is the shell's view of a session on a Remote.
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
