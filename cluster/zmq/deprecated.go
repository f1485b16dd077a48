package zmq

import "juno/cluster/wire"

// This file keeps the names of release 5d3b088 working. See docs/UPGRADING.md.

// Deprecated: use [wire.Config].
type Config = wire.Config

// Deprecated: use [wire.Conn].
type Conn = wire.Conn

// Deprecated: use [wire.DialConfig].
type DialConfig = wire.DialConfig

// Deprecated: use [wire.Endpoint].
type Endpoint = wire.Endpoint

// Deprecated: use [wire.Lane].
type Lane = wire.Lane

// Deprecated: use [wire.Peer].
type Peer = wire.Peer

// Deprecated: use [wire.PeerStatus].
type PeerStatus = wire.PeerStatus

const (
	// Deprecated: use [wire.FrameBytesDefault].
	FrameBytesDefault = wire.FrameBytesDefault
	// Deprecated: use [wire.SoftwareBytesMax].
	SoftwareBytesMax = wire.SoftwareBytesMax
	// Deprecated: use [wire.LaneVotes].
	LaneVotes = wire.LaneVotes
	// Deprecated: use [wire.LaneEvidence].
	LaneEvidence = wire.LaneEvidence
	// Deprecated: use [wire.LaneEntries].
	LaneEntries = wire.LaneEntries
	// Deprecated: use [wire.LaneCommands].
	LaneCommands = wire.LaneCommands
	// Deprecated: use [wire.LaneCount].
	LaneCount = wire.LaneCount
	// Deprecated: use [wire.ClientConnsMax].
	ClientsMax = wire.ClientConnsMax
	// Deprecated: use [wire.ConnsPerClientMax].
	ClientConnsMax = wire.ConnsPerClientMax
)

var (
	// Deprecated: use [wire.ErrClosed].
	ErrClosed = wire.ErrClosed
	// Deprecated: use [wire.ErrCluster].
	ErrCluster = wire.ErrCluster
	// Deprecated: use [wire.ErrConnecting].
	ErrConnecting = wire.ErrConnecting
	// Deprecated: use [wire.ErrIdentity].
	ErrIdentity = wire.ErrIdentity
	// Deprecated: use [wire.ErrLost].
	ErrLost = wire.ErrLost
	// Deprecated: use [wire.ErrUnreachable].
	ErrUnreachable = wire.ErrUnreachable
	// Deprecated: use [wire.ErrVersion].
	ErrVersion = wire.ErrVersion
	// Deprecated: use [wire.ErrWrongKey].
	ErrWrongKey = wire.ErrWrongKey
	// Deprecated: use [wire.ErrTooManyConns].
	ErrBusy = wire.ErrTooManyConns
	// Deprecated: use [wire.ErrNotAdmitted].
	ErrStranger = wire.ErrNotAdmitted
)
