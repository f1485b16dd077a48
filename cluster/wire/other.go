package wire

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"juno"
	"juno/internal/sys/network"
)

// ErrTransport means that the remote node uses another transport, such as ZeroMQ instead of TLS.
var ErrTransport = errors.New("other transport")

// zmtpSignature begins every connection of ZeroMQ, at both ends (ZeroMQ RFC 23). Its eight middle
// bytes are padding, which may differ between senders.
const zmtpSignature = "\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f"

// TLSRefusal is the fatal alert protocol_version (RFC 8446 §6). A TLS listener sends it if the
// bytes that it has received are not TLS. No ZeroMQ greeting begins with its first byte, so
// CheckTransport can tell the two apart.
var TLSRefusal = []byte{tlsAlert, 3, 3, 0, 2, 2, 70}

const tlsAlert = 21

// signatureTimeout is how long CheckTransport waits for the first byte from a node that has
// accepted the connection.
const signatureTimeout = time.Second

// CheckTransport connects to an address to find out which transport listens there. The argument
// ours is the transport of this process. If the other one listens there, CheckTransport returns an
// error that wraps ErrTransport. It returns nil if the transports match, or if the probe is
// inconclusive.
func CheckTransport(ctx context.Context, address string, ours juno.Transport) error {
	ctx, cancel := context.WithTimeout(ctx, ConnectTimeout)
	defer cancel()
	conn, err := network.Dial(ctx, 0, address)
	if err != nil {
		return nil // the caller's own attempt to connect reports this
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if err := conn.SetDeadline(time.Now().Add(signatureTimeout)); err != nil {
		return nil
	}
	var first [1]byte
	// Send the beginning of ZeroMQ's greeting. A ZeroMQ listener answers with its own greeting, and
	// a TLS listener with TLSRefusal.
	if _, err := io.WriteString(conn, zmtpSignature); err != nil {
		return nil
	}
	if _, err := io.ReadFull(conn, first[:]); err != nil {
		return nil
	}
	theirs := ours
	switch first[0] {
	case zmtpSignature[0]:
		theirs = juno.TransportZeroMQ
	case tlsAlert:
		theirs = juno.TransportTLS
	}
	if theirs == ours {
		return nil
	}
	return fmt.Errorf("%w: the node speaks %s, and this program %s: write transport = %s into "+
		"juno.conf here, or transport = %s there", ErrTransport, theirs, ours, theirs, ours)
}
