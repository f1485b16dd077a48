// Package remote connects to a cluster from a client's directory, under the import path of release
// 0.1.0. Open returns the client of package juno/cluster/client, which has that release's methods.
// docs/releases/0.2.md says what behaves differently.
//
// This package is not for applications (docs/CLIENTS.md#go-packages). Its released names keep
// working, but it gets no new ones.
//
// Deprecated: use Connect of package juno/client.
package remote

import (
	"context"

	"juno"
	"juno/client"
	released "juno/cluster/client"
	"juno/datadir"
)

// Deprecated: use [client.Options].
type Options struct {
	Name       string
	Key        *juno.PrivateKey
	Addresses  map[juno.NodeID]string
	Software   string
	OnEvidence func(client.Evidence)
	OnChange   func(node juno.NodeID, problem error)
}

var (
	// Deprecated: use [client.ErrNotAdmitted].
	ErrNotAdmitted = client.ErrNotAdmitted
	// Deprecated: use [client.ErrWrongKey].
	ErrWrongKey = client.ErrWrongKey
	// Deprecated: use [datadir.ErrNoClientKey].
	ErrNoClientKey = datadir.ErrNoClientKey
)

// Deprecated: use [client.Connect].
func Open(ctx context.Context, path string, o Options) (*released.Client, error) {
	c, err := client.Connect(ctx, path, client.Options{
		Name: o.Name, Key: o.Key, Addresses: o.Addresses, Software: o.Software,
		OnEvidence: o.OnEvidence, OnChange: o.OnChange,
	})
	if err != nil {
		return nil, err
	}
	return &released.Client{Client: c}, nil
}

// Deprecated: use [datadir.Directory.DefaultClient].
func DefaultName(dir *datadir.Directory) (string, error) { return dir.DefaultClient() }
