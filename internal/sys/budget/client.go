package budget

import (
	"context"
	"runtime"
)

// Client holds the resources that the statements of one client key share.
type Client struct {
	// Running has a slot for each statement that is computing. Quick has a slot for each further
	// statement that is tried for a short time beside them.
	Running, Quick *Slots

	bytes int64
}

// NewClient returns a client that can occupy half of the cores. The others are left to consensus
// and to other clients.
func NewClient() *Client {
	cores := runtime.GOMAXPROCS(0)
	return &Client{Running: NewSlots(max(1, cores/2)), Quick: NewSlots(max(1, cores/4))}
}

type clientKey struct{}

// WithClient returns a context whose statements belong to a client.
func WithClient(ctx context.Context, c *Client) context.Context {
	return context.WithValue(ctx, clientKey{}, c)
}

// ClientOf returns the client of a context, nil if it has none.
func ClientOf(ctx context.Context) *Client {
	c, _ := ctx.Value(clientKey{}).(*Client)
	return c
}
