package budget

import (
	"context"
	"runtime"
)

// Client holds the resources that the statements of one client key share. In a server of several
// books, each book has one too.
type Client struct {
	// Running has a slot for each statement that is computing. When these are all taken, a further
	// statement may run for a short time in a slot of Quick, so that a short query need not wait
	// for long ones.
	Running, Quick *Slots

	// bytes is the memory of the client's running statements. The mutex of pool guards it.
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
