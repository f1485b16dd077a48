package postgres

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/binary"
	"io"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"
)

// These codes replace the protocol version in a packet that is not a startup message.
const (
	codeCancel = 80877102
	codeTLS    = 80877103
	codeGSS    = 80877104
)

const (
	// startupBytesMax is PostgreSQL's own limit of the first message.
	startupBytesMax = 10_000
	// versionMajor is the protocol's, in the upper half of its number.
	versionMajor = 3
	// packetsMax limits the packets before authentication: a request for GSSAPI, one for TLS, and
	// the startup message.
	packetsMax = 3
	// protocolALPN is the protocol name that a client must offer if it begins directly with TLS.
	protocolALPN = "postgresql"
	// recordHandshake is the first byte of a TLS handshake. A valid packet cannot begin with it,
	// because its length would exceed startupBytesMax.
	recordHandshake = 0x16
)

// serve serves one connection to its end.
func (s *Server) serve(conn net.Conn) {
	if conn.SetDeadline(time.Now().Add(s.options.StartWithin)) != nil {
		return
	}
	secure, parameters, err := s.start(conn)
	if err != nil {
		// The client may not speak this protocol at all, so the error is sent on a best-effort
		// basis.
		w := writer{conn: conn, stuckAfter: s.options.StuckAfter, traffic: s.options.Traffic}
		if secure != nil {
			w.conn = secure
		}
		refusal := responseTo(err)
		refusal.Severity, refusal.SeverityUnlocalized = "FATAL", "FATAL"
		w.send(refusal)
		_ = w.flush()
		s.options.Traffic.refused.Add(1)
		return
	}
	if parameters == nil {
		return
	}
	if database := s.databaseOf(parameters); database == nil {
		s.converse(conn, secure, parameters)
	} else if database.track(conn) {
		database.run(conn, func() { database.converse(conn, secure, parameters) })
	}
}

// converse runs the session of a client that has sent its startup message. conn is the accepted
// connection, and secure is the same one with TLS if the client uses that.
func (s *Server) converse(conn, secure net.Conn, parameters map[string]string) {
	session := newSession(s, conn, secure, parameters)
	defer session.end()
	if !session.begin() {
		s.options.Traffic.refused.Add(1)
	} else if conn.SetDeadline(time.Time{}) == nil {
		session.serve()
	}
}

// start reads the startup message, and first encrypts the connection if the client requests that.
// It reads unbuffered, so that cleartext bytes which follow the request cannot be taken for
// encrypted ones. Nil parameters without an error mean that there is no session to begin, as after
// a cancel request.
func (s *Server) start(raw net.Conn) (conn net.Conn, parameters map[string]string, err error) {
	conn = raw
	for range packetsMax {
		var header [8]byte
		if _, err := io.ReadFull(conn, header[:1]); err != nil {
			return conn, nil, nil
		}
		if header[0] == recordHandshake && conn == raw && s.options.TLS != nil {
			if conn, err = s.encrypt(&begun{raw, header[:1]}, true); err != nil {
				return raw, nil, nil // it does not speak TLS, or not ours
			}
			continue
		}
		if _, err := io.ReadFull(conn, header[1:]); err != nil {
			return conn, nil, nil
		}
		n, code := binary.BigEndian.Uint32(header[:]), binary.BigEndian.Uint32(header[4:])
		if n < uint32(len(header)) || n > startupBytesMax {
			return conn, nil, refuseOtherProtocol(conn, header[:])
		}
		body := make([]byte, n-uint32(len(header)))
		if _, err := io.ReadFull(conn, body); err != nil {
			return conn, nil, nil
		}
		switch code {
		case codeCancel:
			s.cancel(body)
			return conn, nil, nil
		// The answer N declines encryption, and S accepts it.
		case codeTLS:
			if conn != raw || s.options.TLS == nil {
				_, err = conn.Write([]byte{'N'})
				break
			}
			if _, err = conn.Write([]byte{'S'}); err != nil {
				break
			}
			if conn, err = s.encrypt(raw, false); err != nil {
				return raw, nil, nil
			}
		case codeGSS:
			_, err = conn.Write([]byte{'N'})
		default:
			if conn == raw && s.options.RequireTLS {
				return conn, nil, fail("28000", "this server requires TLS: set sslmode=verify-full")
			}
			parameters, err = readParameters(conn, code, body)
			return conn, parameters, err
		}
		if err != nil {
			return conn, nil, nil
		}
	}
	return conn, nil, fail("08P01", "the client asks for encryption again and again")
}

// encrypt performs the TLS handshake. With direct, the client has begun TLS without a request, and
// must name the protocol by ALPN, which prevents confusion with other protocols.
func (s *Server) encrypt(raw net.Conn, direct bool) (net.Conn, error) {
	id := s.identity.Load()
	config := id.config.Clone()
	config.NextProtos = []string{protocolALPN}
	conn := tls.Server(raw, config)
	ctx, cancel := context.WithTimeout(context.Background(), s.options.StartWithin)
	defer cancel()
	if err := conn.HandshakeContext(ctx); err != nil {
		return nil, err
	}
	if direct && conn.ConnectionState().NegotiatedProtocol != protocolALPN {
		return nil, fail("08P01", "the client does not name the protocol")
	}
	return &encrypted{conn, id.binding}, nil
}

// begun is a connection of which some bytes have been read already.
type begun struct {
	net.Conn
	read []byte
}

// Read implements io.Reader.
func (b *begun) Read(p []byte) (int, error) {
	if len(b.read) == 0 {
		return b.Conn.Read(p)
	}
	n := copy(p, b.read)
	b.read = b.read[n:]
	return n, nil
}

// methods are the first four bytes of HTTP requests.
var methods = []string{"GET ", "POST", "HEAD", "PUT ", "OPTI", "DELE", "PATC", "CONN"}

// refuseOtherProtocol refuses a client that does not speak PostgreSQL's protocol. An HTTP client
// gets an explanation in HTTP.
func refuseOtherProtocol(conn net.Conn, first []byte) error {
	if !slices.Contains(methods, string(first[:4])) {
		return fail("08P01", "invalid length of startup packet")
	}
	_, _ = io.WriteString(conn, "HTTP/1.0 400 Bad Request\r\nContent-Type: text/plain\r\n"+
		"Connection: close\r\n\r\n"+
		"This port speaks the protocol of PostgreSQL: psql reaches it, a browser does not.\n")
	return nil
}

// readParameters reads the pairs of names and values that a client begins with.
func readParameters(conn net.Conn, version uint32, body []byte) (map[string]string, error) {
	if version>>16 != versionMajor {
		return nil, fail("0A000", "protocol %d.%d is not supported: want 3.0", version>>16,
			version&0xffff)
	}
	parameters := make(map[string]string)
	var unknown []string
	for {
		name, rest, found := bytes.Cut(body, []byte{0})
		if !found {
			return nil, fail("08P01", "invalid startup packet: a name does not end")
		}
		if len(name) == 0 {
			break
		}
		value, rest, found := bytes.Cut(rest, []byte{0})
		if !found {
			return nil, fail("08P01", "invalid startup packet: a value does not end")
		}
		if body = rest; strings.HasPrefix(string(name), "_pq_.") {
			unknown = append(unknown, string(name))
			continue
		}
		parameters[string(name)] = string(value)
	}
	// A client that wants a later minor version, or protocol options (_pq_.), gets a message which
	// says that only 3.0 is supported. As in PostgreSQL, its field for the minor version has the
	// whole version number.
	if version&0xffff == 0 && unknown == nil {
		return parameters, nil
	}
	answer, err := (&pgproto3.NegotiateProtocolVersion{
		NewestMinorProtocol: versionMajor << 16, UnrecognizedOptions: unknown,
	}).Encode(nil)
	if err == nil {
		_, err = conn.Write(answer)
	}
	return parameters, err
}
