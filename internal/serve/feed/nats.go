package feed

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"juno/internal/text/redact"
)

// natsStream sends messages to a subject of a JetStream stream. The stream drops a message whose id
// it has already seen within its duplicate window.
type natsStream struct {
	server  string // may contain a password or token
	options []nats.Option
	subject string
	asJSON  bool
	lost    atomic.Pointer[error] // why the library is reconnecting

	mu     sync.Mutex
	conn   *nats.Conn // nil before the first connection
	closed bool
}

// natsReconnect is the pause between two attempts to restore a lost connection. natsTimeout is how
// long the server may take to confirm a message.
const (
	natsReconnect = time.Second
	natsTimeout   = 10 * time.Second
)

// openNATS prepares for nats://HOST:PORT/SUBJECT, or tls://. The first Send connects.
func openNATS(to *url.URL, a Access, warn func(string)) (Sink, error) {
	subject := strings.Trim(to.Path, "/")
	if subject == "" || strings.ContainsAny(subject, " \t\r\n*>/") {
		return nil, fmt.Errorf("%s: want the subject behind the host, as in nats://%s/juno.entries",
			redact.URL(to.String()), to.Host)
	}
	server := url.URL{Scheme: to.Scheme, User: to.User, Host: to.Host}
	s := &natsStream{subject: subject, asJSON: a.JSON}
	// The library would read a comma in a password as the start of another server's address.
	s.server = strings.Replace(server.String(), ",", "%2C", strings.Count(to.User.String(), ","))
	lost := func(_ *nats.Conn, err error) {
		if err != nil {
			s.lost.Store(&err)
		}
	}
	// The library reconnects without limit. It gets no buffer for that time, so that Send fails
	// instead of leaving a message there that would be sent later.
	s.options = []nats.Option{
		nats.Name("juno feed"), nats.MaxReconnects(-1), nats.IgnoreAuthErrorAbort(),
		nats.ReconnectWait(natsReconnect), nats.ReconnectBufSize(-1), // nothing waits there unseen
		nats.DisconnectErrHandler(lost), nats.ReconnectErrHandler(lost),
		nats.ErrorHandler(func(conn *nats.Conn, _ *nats.Subscription, err error) {
			if conn.IsConnected() { // otherwise Send reports it, with backoff
				warn("NATS: " + err.Error())
			}
		}),
	}
	if a.Credentials != "" {
		credentials := nats.UserCredentials(a.Credentials)
		if err := credentials(&nats.Options{}); err != nil { // it reads the file
			return nil, err
		}
		s.options = append(s.options, credentials)
	}
	return s, nil
}

// connect returns a live connection, or the reason why there is none. The library restores a lost
// connection, also through other servers of the cluster; one that it has given up is replaced.
func (s *natsStream) connect() (conn *nats.Conn, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.closed:
		return nil, nats.ErrConnectionClosed
	case s.conn == nil || s.conn.IsClosed():
		s.conn, err = nats.Connect(s.server, s.options...)
	case !s.conn.IsConnected():
		err = nats.ErrConnectionReconnecting
		if lost := s.lost.Load(); lost != nil {
			err = *lost
		}
	}
	if err != nil {
		return nil, fmt.Errorf("connect to %s: %w", redact.URL(s.server), redact.Error(err))
	}
	return s.conn, nil
}

// Send implements Sink.
func (s *natsStream) Send(ctx context.Context, m *Message) error {
	body, mediaType, err := m.body(s.asJSON)
	if err != nil {
		return err
	}
	conn, err := s.connect()
	if err != nil {
		return err
	}
	stream, err := jetstream.New(conn)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, natsTimeout)
	defer cancel()
	message := nats.NewMsg(s.subject)
	message.Header.Set("Content-Type", mediaType)
	message.Header.Set("Juno-Ledger", m.Ledger)
	message.Data = body
	_, err = stream.PublishMsg(ctx, message, jetstream.WithMsgID(m.ID()))
	switch {
	case errors.Is(err, nats.ErrMaxPayload):
		return permanentError{fmt.Errorf("a message of %d bytes from entry %d: %w of this server",
			len(body), m.First, err)}
	case errors.Is(err, jetstream.ErrNoStreamResponse):
		return fmt.Errorf("no stream takes %s: nats stream add --subjects %[1]s (%w)", s.subject,
			err)
	case errors.Is(err, nats.ErrReconnectBufExceeded):
		return nats.ErrConnectionReconnecting
	}
	return err
}

// Close implements Sink.
func (s *natsStream) Close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed = true; s.conn != nil {
		s.conn.Close()
	}
	return nil
}
