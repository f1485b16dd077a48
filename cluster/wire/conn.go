package wire

import (
	"context"
	"fmt"
	"sync"
)

// Conn is a client's connection to one node. It reconnects until Close. Its methods may be called
// from any goroutine, but Close must not be called from Receive or OnChange, of any connection.
type Conn struct {
	transport     Transport
	link          *Link
	frameBytesMax int
	end           sync.Once
	signing       sync.WaitGroup      // see signHello
	stopSigning   *context.CancelFunc // a pointer, so that a Conn stays comparable

	mu      sync.Mutex
	problem error
}

// Dial begins to connect to a node and returns at once. Conn.Err reports the state of the
// connection. open must return a transport that uses the key cfg.TransportKey and accepts frames of
// at most frameBytesMax bytes. The Conn closes that transport.
func Dial(
	cfg DialConfig, identify Identify, open func(frameBytesMax int) (Transport, error),
) (*Conn, error) {
	if cfg.Receive == nil {
		return nil, fmt.Errorf("dial %s: DialConfig.Receive is nil", cfg.Address)
	}
	if err := checkSoftware("dial "+cfg.Address, cfg.Software); err != nil {
		return nil, err
	}
	server, err := identify(cfg.Server)
	if err != nil {
		return nil, fmt.Errorf("dial %s: DialConfig.Server: %w", cfg.Address, err)
	}
	if _, err := identify(cfg.Key.Public()); err != nil {
		return nil, fmt.Errorf("dial %s: DialConfig.Key: %w", cfg.Address, err)
	}
	// A client's requests all use the lane of commands.
	var lanes [LaneCount]int
	lanes[LaneCommands] = cfg.QueueBytesMax
	c := &Conn{}
	c.frameBytesMax, lanes = withDefaults(cfg.FrameBytesMax, lanes)
	c.link = &Link{
		name: "node at " + cfg.Address, Address: cfg.Address, Server: server, OnFrame: cfg.Receive,
		Hello: Hello{
			Purpose: PurposeClient, Cluster: cfg.Cluster, Key: cfg.Key.Public(),
			Software: cfg.Software,
		},
		Outbox: Outbox{BytesMax: lanes},
		onChange: func() {
			c.mu.Lock()
			c.problem = c.link.problem
			c.mu.Unlock()
			if cfg.OnChange != nil {
				cfg.OnChange(c.link.problem)
			}
		},
	}
	c.link.connecting()
	c.problem = c.link.problem
	if c.transport, err = open(c.frameBytesMax); err != nil {
		return nil, err
	}
	c.link.out = c.transport.Connect(c.link)
	ctx, stop := context.WithCancel(context.Background())
	// With an external signer, the link starts only once the hello is signed; see external.go.
	if c.stopSigning = &stop; cfg.Key.External() {
		message := helloMessage(&c.link.Hello, cfg.Server)
		c.signing.Go(func() { c.signHello(ctx, &cfg, message) })
	} else {
		c.transport.Post(c.link.out.Start)
	}
	return c, nil
}

// Send queues a request and returns at once. The request must not change afterwards. Send returns
// false if the request is empty or too long, or the queue is full. A request that was queued is
// lost if the connection breaks.
func (c *Conn) Send(request []byte) bool {
	if len(request) == 0 || len(request) > c.frameBytesMax {
		return false
	}
	return c.link.send(LaneCommands, request)
}

// Err returns nil while the connection is up, and otherwise the reason why it is not. That wraps
// one of the errors of this package, or is the failure of an external signer (juno.ErrSigner).
func (c *Conn) Err() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.problem
}

// Close closes the connection. No callback is called afterwards. The error is always nil.
func (c *Conn) Close() error {
	c.end.Do(func() {
		(*c.stopSigning)()
		c.signing.Wait()
		closed := make(chan struct{})
		c.transport.Post(func() {
			c.link.out.Close(ErrClosed)
			close(closed)
		})
		<-closed
		c.transport.Close()
	})
	return nil
}
