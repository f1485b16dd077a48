package client

import (
	"context"

	"juno"
	"juno/client/api"
	"juno/internal/write/service"
)

// newMethods returns the value of c.Methods.
func (c *Client) newMethods() api.Methods {
	return &service.Methods{
		Sender: sender{c}, Query: c.queryTyped, Rules: &c.rules, Cluster: c.cfg.Cluster,
		Genesis: c.cfg.Genesis, SubmitEachAt: c.SubmitEachAt, SkipNumber: c.skip,
		CurrentKey: func() juno.PrivateKey { return c.credential.Load().key },
	}
}

// sender implements service.Sender. SubmitSigned is no method of Client, because it reports a
// refusal or an unknown outcome only in the outcome, where an application could overlook it.
type sender struct{ *Client }

// SubmitSigned implements service.Sender.
func (s sender) SubmitSigned(
	ctx context.Context, kind juno.EntryType, payload []byte,
) (juno.Outcome, error) {
	return s.submitSigned(ctx, kind, payload)
}

// queryTyped runs the queries that helper packages such as typed make, with consistency Quorum.
func (c *Client) queryTyped(ctx context.Context, q juno.Query) (juno.Rows, error) {
	return c.Query(ctx, q, Quorum)
}
