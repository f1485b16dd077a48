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

// ErrTransport: the remote node speaks another transport, as ZeroMQ where ours is TLS.
var ErrTransport = errors.New("other transport")

// zmtpSignature begins every connection of ZeroMQ, at both ends (ZeroMQ RFC 23).
const zmtpSignature = "\xff\x00\x00\x00\x00\x00\x00\x00\x01\x7f"

// TLSRefusal is what a listener over TLS writes where what has come is not TLS: the fatal alert
// protocol_version (RFC 8446 §6). It begins as no message of ZeroMQ does.
var TLSRefusal = []byte{tlsAlert, 3, 3, 0, 2, 2, 70}

const tlsAlert = 21

// signatureTimeout is how long a node has to say its first byte once it has accepted a connection.
const signatureTimeout = time.Second

// CheckTransport asks what listens at an address, and returns an error that wraps ErrTransport if
// that speaks another transport than ours. It returns nil if the answer says nothing.
func CheckTransport(ctx context.Context, address string, ours juno.Transport) error {
	ctx, cancel := context.WithTimeout(ctx, ConnectTimeout)
	defer cancel()
	conn, err := network.Dial(ctx, 0, address)
	if err != nil {
		return nil // whoever asks finds that out
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if err := conn.SetDeadline(time.Now().Add(signatureTimeout)); err != nil {
		return nil
	}
	var first [1]byte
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
