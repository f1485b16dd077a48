//go:build libzmq

package libzmq

import (
	"errors"
	"fmt"
	"sync"

	zmq4 "github.com/pebbe/zmq4"
)

// socketsMax exceeds the connections of a node with all its clients and a thousand peers.
const socketsMax = 1 << 14

// VersionSuffix returns what the program adds to its version.
func VersionSuffix() string {
	major, minor, patch := zmq4.Version()
	return fmt.Sprintf("+libzmq.%d.%d.%d", major, minor, patch)
}

// shared is the context of all sockets of this package. It is separate from libzmq's default
// context, which an application may use.
var shared *zmq4.Context

// Start starts libzmq's threads, which last as long as the process. It must precede Open.
var Start = sync.OnceValue(func() (err error) {
	if shared, err = zmq4.NewContext(); err == nil {
		err = shared.SetMaxSockets(socketsMax)
	}
	if err != nil {
		return fmt.Errorf("start libzmq: %w", err)
	}
	if !zmq4.HasCurve() {
		return errors.New("libzmq was built without CURVE encryption: install one with libsodium")
	}
	zap, err := shared.NewSocket(zmq4.REP)
	if err == nil {
		err = zap.Bind("inproc://zeromq.zap.01")
	}
	if err != nil {
		return fmt.Errorf("start libzmq: %w", err)
	}
	go reportKeys(zap)
	return nil
})

// servers has the Proven channel of each server socket that awaits its client's key, by its ZAP
// domain.
var servers sync.Map

// reportKeys answers libzmq's authentication requests (ZAP, ZeroMQ RFC 27), because only they
// reveal a client's key. It sends the key to the socket's channel Proven, and accepts it: the owner
// of the socket decides whether the client may stay.
func reportKeys(zap *zmq4.Socket) {
	const version, id, domain, key = 0, 1, 2, 6 // parts of a request
	for {
		request, err := zap.RecvMessageBytes(0)
		if err != nil {
			panic(fmt.Sprintf("libzmq: receive an authentication request: %v", err))
		}
		if proven, open := servers.LoadAndDelete(string(request[domain])); open {
			proven.(chan Key) <- Key(request[key])
		}
		// Without a reply the handshake times out.
		_, _ = zap.SendMessage(request[version], request[id], "200", "OK", "", "")
	}
}
