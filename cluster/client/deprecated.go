// Package client is the network client under the import path that it had in release 0.1.0 (commit
// 5d3b088). Most names are aliases. Config, Dial, NodeStatus and Client keep their released form,
// and are converted. docs/releases/0.2.md says what behaves differently.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// Deprecated: use package juno/client.
package client

import (
	"context"
	"time"

	"juno"
	"juno/client"
	"juno/cluster/rpc"
)

// Deprecated: use [client.Conn].
type Conn = client.Conn

// Deprecated: use [client.Consistency].
type Consistency = client.Consistency

// Deprecated: use [client.Evidence].
type Evidence = client.Evidence

// Deprecated: use [client.Fault].
type Fault = client.Fault

// Deprecated: use [client.Node].
type Node = client.Node

// Deprecated: use [client.Proof].
type Proof = client.Proof

// Deprecated: use [client.Rows].
type Rows = client.Rows

// Deprecated: use [juno.Mode].
type Mode = juno.Mode

// Deprecated: use [juno.Outcome].
type Outcome = juno.Outcome

// Deprecated: use [juno.Progress].
type Progress = juno.Progress

const (
	// Deprecated: use [client.DefaultTimeout].
	DefaultTimeout = client.DefaultTimeout
	// Deprecated: use [client.Quorum].
	Quorum = client.Quorum
	// Deprecated: use [client.Ordered].
	Ordered = client.Ordered
	// Deprecated: use [client.Local].
	Local = client.Local
	// Deprecated: use [client.BadFrame].
	BadFrame = client.BadFrame
	// Deprecated: use [client.BadSignature].
	BadSignature = client.BadSignature
	// Deprecated: use [client.BadProof].
	BadProof = client.BadProof
	// Deprecated: use [client.Contradiction].
	Contradiction = client.Contradiction
	// Deprecated: use [client.TwoAnswers].
	TwoAnswers = client.TwoAnswers
	// Deprecated: use [client.BadRows].
	BadRows = client.BadRows
	// Deprecated: use [juno.Single].
	Single = juno.Single
	// Deprecated: use [juno.Batch].
	Batch = juno.Batch
)

var (
	// Deprecated: use [juno.ErrUnknown].
	ErrUnknown = juno.ErrUnknown
	// Deprecated: use [juno.ErrMissing].
	ErrMissing = juno.ErrMissing
	// Deprecated: use [juno.ErrReused].
	ErrReused = juno.ErrReused
	// Deprecated: use [juno.ErrRefused].
	ErrRefused = juno.ErrRefused
	// Deprecated: use [juno.ErrNoQuorum].
	ErrNoQuorum = juno.ErrNoQuorum
	// Deprecated: use [client.ErrClosed].
	ErrClosed = client.ErrClosed
)

// Deprecated: use [client.Dial].
type Dial func(node Node, receive func(frame []byte)) (Conn, error)

// Deprecated: use [client.Config].
type Config struct {
	Cluster  juno.ClusterID
	Genesis  *juno.Genesis
	Epochs   []juno.EpochChange
	OnEpochs func([]juno.EpochChange)
	Nodes    []Node
	Key      juno.PrivateKey
	Dial     Dial
	// Detect is ignored: [juno.CommandLanguage] decides the language of every command.
	Detect     func(text string) juno.Language
	OnEvidence func(Evidence)
	Timeout    time.Duration
	Session    uint64
}

// Client adds the methods of release 0.1.0 to the current client.
//
// Deprecated: use [client.Client].
type Client struct{ *client.Client }

// Deprecated: use [client.Open].
func Open(ctx context.Context, cfg Config) (*Client, error) {
	current := client.Config{
		Cluster: cfg.Cluster, Genesis: cfg.Genesis, Epochs: cfg.Epochs, OnEpochs: cfg.OnEpochs,
		Nodes: cfg.Nodes, Key: cfg.Key, OnEvidence: cfg.OnEvidence, Timeout: cfg.Timeout,
		Session: cfg.Session,
	}
	if cfg.Dial != nil {
		current.Dial = func(node Node, receive func([]byte), _ func(error)) (Conn, error) {
			return cfg.Dial(node, receive)
		}
	}
	c, err := client.Open(ctx, current)
	if err != nil {
		return nil, err
	}
	return &Client{Client: c}, nil
}

// Deprecated: use [client.Client.SubmitSigned].
func (c *Client) SubmitKey(ctx context.Context, payload []byte) (Outcome, error) {
	return c.SubmitSigned(ctx, juno.EntryKeyOp, payload)
}

// Deprecated: use [client.NodeStatus].
type NodeStatus struct {
	Node  Node
	Err   error
	Facts []juno.Fact
}

// Status is [client.Client.Status], with each node's report flattened into a list of [juno.Fact].
func (c *Client) Status(ctx context.Context) []NodeStatus {
	var all []NodeStatus
	for _, s := range c.Client.Status(ctx) {
		status := NodeStatus{Node: s.Node, Err: s.Err}
		if s.Err == nil {
			status.Facts = s.Report.Facts()
		}
		all = append(all, status)
	}
	return all
}

// Snapshots is [client.Client.Snapshots], with fewer fields.
//
// Deprecated: use [client.Client.Snapshots].
func (c *Client) Snapshots(ctx context.Context) ([]rpc.Snapshot, error) {
	infos, err := c.Client.Snapshots(ctx)
	var all []rpc.Snapshot
	for _, s := range infos {
		all = append(all, rpc.Snapshot{
			Index: s.Index, StateHash: s.StateHash, Bytes: uint64(s.Bytes), Signers: s.Signers,
		})
	}
	return all, err
}
