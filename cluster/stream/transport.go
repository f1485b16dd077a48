package stream

import (
	"context"
	"fmt"
	"time"

	"juno"
	"juno/cluster/wire"
)

// Listen returns an endpoint that listens and has begun to connect to its peers. It admits only
// peers until SetClients or SetAdmins.
func Listen(p *Protocol, cfg wire.Config) (*wire.Endpoint, error) {
	admission, err := wire.NewListener(cfg, p.Identify)
	if err != nil {
		return nil, err
	}
	t, err := newTransport(p, cfg.Key, 0)
	if err != nil {
		return nil, err
	}
	address, err := t.listen(admission)
	if err != nil {
		t.Close()
		return nil, fmt.Errorf("listen on %s: %w", cfg.Listen, err)
	}
	return wire.NewEndpoint(admission, address, t)
}

// Dial begins to connect to a node and returns at once. Conn.Err returns the state.
func Dial(p *Protocol, cfg wire.DialConfig) (*wire.Conn, error) {
	return wire.Dial(cfg, p.Identify, func(frameBytesMax int) (wire.Transport, error) {
		return newTransport(p, cfg.TransportKey(), frameBytesMax)
	})
}

// transport implements wire.Transport.
type transport struct {
	*executor
	protocol      *Protocol
	own           Handshaker
	pulse         pulse
	frameBytesMax int                // limits the frames that a client receives from its node
	outbound      map[*outbound]bool // the connections that were started and not closed
	compressed    compressCache
}

func newTransport(p *Protocol, key juno.PrivateKey, frameBytesMax int) (*transport, error) {
	own, err := p.Own(key)
	if err != nil {
		return nil, err
	}
	return &transport{
		executor: newExecutor(), protocol: p, own: own, pulse: pulse{time.Now()},
		frameBytesMax: frameBytesMax, outbound: make(map[*outbound]bool),
	}, nil
}

// Connect implements wire.Transport.
func (t *transport) Connect(l *wire.Link) wire.Outbound {
	c := &outbound{Link: l, t: t, wake: NewWake()}
	c.ctx, c.cancel = context.WithCancel(t.ctx)
	return c
}

// Close implements wire.Transport.
func (t *transport) Close() {
	t.end(func() {
		for c := range t.outbound { // order: each by itself
			c.Close(wire.ErrClosed)
		}
	})
}
