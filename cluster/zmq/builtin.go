//go:build !libzmq

package zmq

// implementation runs the handshakes and channels of Listen and Dial; libzmq.go has the other one.
var implementation = own
