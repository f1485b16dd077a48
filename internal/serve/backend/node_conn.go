package backend

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/serve/socket"
)

var (
	errNodeGone   = errors.New("the node has stopped")
	errNodeSilent = errors.New("the node does not answer")
)

// nodeConn sends requests to the node that runs in a directory. Package client normally accepts
// only results that f+1 nodes sign. This connection trusts the one node, as the program trusts the
// files beside the socket. It is safe for concurrent use.
type nodeConn struct {
	conn    *socket.Conn
	session uint64 // the id of the RPC session, which every request carries

	mu     sync.Mutex
	number uint64               // the number in the newest RPC header
	calls  map[uint64]*nodeCall // by the number in their header
}

// nodeCall is a request that waits for its responses.
type nodeCall struct {
	header rpc.Header
	// take is called with each response, until it reports the last one or an error. It runs
	// with the connection's mu held.
	take func(rpc.Response) (last bool, err error)
	done chan error // receives the error or nil when the call ends; capacity 1
}

// dialNode connects to the socket of a directory, and names key as the caller's key.
func dialNode(path string, key juno.PublicKey) (_ *nodeConn, err error) {
	// The session id is random, and the lowest bit keeps it from being 0.
	c := &nodeConn{session: rand.Uint64() | 1, calls: make(map[uint64]*nodeCall)}
	if c.conn, err = socket.Dial(path, key, c.receive); err != nil {
		return nil, err
	}
	go c.keepAlive()
	return c, nil
}

func (c *nodeConn) up() bool { return c != nil && c.conn.Up() }

func (c *nodeConn) close() {
	if c != nil {
		c.conn.Close()
	}
}

// keepAlive renews the RPC session until the connection ends. Otherwise the session would
// expire during a long request, and the node would cancel that request.
func (c *nodeConn) keepAlive() {
	for {
		select {
		case <-time.After(rpc.SessionLease / 3):
			c.conn.Send(rpc.AppendRequest(nil, c.header(), &rpc.Hello{}))
		case <-c.conn.Ended:
			return
		}
	}
}

// header returns the header for a new request.
func (c *nodeConn) header() rpc.Header {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.number++
	return rpc.Header{Session: c.session, Number: c.number}
}

// receive passes a response to the call that waits for it. It ignores a frame that does not
// parse or that no call waits for, such as the response to keepAlive.
func (c *nodeConn) receive(frame []byte) {
	h, r, err := rpc.ParseResponse(frame)
	c.mu.Lock()
	defer c.mu.Unlock()
	k := c.calls[h.Number]
	if k == nil || err != nil {
		return
	}
	last := false
	if refusal, ok := r.(*rpc.Error); ok {
		err = refusal
	} else {
		last, err = k.take(r)
	}
	if last || err != nil {
		delete(c.calls, h.Number)
		k.done <- err
	}
}

// begin sends a request. After an error the request has had no effect. Otherwise the caller must
// call end.
func (c *nodeConn) begin(
	h rpc.Header, r rpc.Request, take func(rpc.Response) (bool, error),
) (*nodeCall, error) {
	frame := rpc.AppendRequest(nil, h, r)
	if len(frame) > rpc.FrameBytesMax {
		var err error
		if frame, err = c.sendFirstParts(frame); err != nil {
			return nil, err
		}
	}
	k := &nodeCall{header: h, take: take, done: make(chan error, 1)}
	c.mu.Lock()
	defer c.mu.Unlock()
	// mu is held, so receive cannot handle the response before the call is registered.
	if !c.conn.Send(frame) {
		return nil, errNodeGone
	}
	c.calls[h.Number] = k
	return k, nil
}

// sendFirstParts sends all but the last part of a long request, and returns the last part's frame.
// The parts have a header of their own. After the last part, the node responds to the assembled
// request under that request's own header.
func (c *nodeConn) sendFirstParts(request []byte) ([]byte, error) {
	h := c.header()
	for at := 0; ; at += rpc.PartBytes {
		end := min(at+rpc.PartBytes, len(request))
		part := &rpc.Part{Length: len(request), Offset: at, Data: request[at:end]}
		if end == len(request) {
			return rpc.AppendRequest(nil, h, part), nil
		}
		k, err := c.begin(h, part, func(rpc.Response) (bool, error) { return true, nil })
		if err == nil {
			err = c.await(context.Background(), k, ConnectWithin)
			c.end(k)
		}
		if err != nil {
			return nil, err
		}
	}
}

// await waits for the end of a call, and returns its error. It returns errNodeGone if the
// connection ends first, and errNodeSilent if the time within passes first.
func (c *nodeConn) await(ctx context.Context, k *nodeCall, within time.Duration) error {
	select {
	case err := <-k.done:
		return err
	case <-c.conn.Ended:
		// The last response may have arrived just before the connection ended.
		if len(k.done) > 0 {
			return <-k.done
		}
		return errNodeGone
	case <-time.After(within):
		return errNodeSilent
	case <-ctx.Done():
		return ctx.Err()
	}
}

// end forgets a call, so that later responses to it are ignored.
func (c *nodeConn) end(k *nodeCall) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.calls, k.header.Number)
}

// askNode sends a request that has a single response, and waits for that response for at most
// the time within.
func askNode[R rpc.Response](
	ctx context.Context, c *nodeConn, r rpc.Request, within time.Duration,
) (response R, err error) {
	k, err := c.begin(c.header(), r, func(got rpc.Response) (ok bool, _ error) {
		if response, ok = got.(R); !ok {
			return true, fmt.Errorf("the node answers %T with %T", r, got)
		}
		return true, nil
	})
	if err == nil {
		err = c.await(ctx, k, within)
		c.end(k)
	}
	return response, err
}
