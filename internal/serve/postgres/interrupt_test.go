package postgres

import (
	"net"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"
)

// lateListener accepts connections that clear their deadline only after it was set to the past.
type lateListener struct{ net.Listener }

func (l lateListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	expired := make(chan struct{})
	return &lateConn{conn, expired, sync.OnceFunc(func() { close(expired) })}, err
}

type lateConn struct {
	net.Conn
	expired chan struct{}
	expire  func()
}

func (c *lateConn) SetDeadline(at time.Time) error {
	if at.IsZero() {
		<-c.expired
	}
	return c.Conn.SetDeadline(at)
}

func (c *lateConn) SetReadDeadline(at time.Time) error {
	if !at.IsZero() && at.Before(time.Now()) {
		defer c.expire()
	}
	return c.Conn.SetReadDeadline(at)
}

// TestInterruptRightAfterLogin ends a session before it has cleared the deadline of its login.
func TestInterruptRightAfterLogin(t *testing.T) {
	for name, interrupt := range map[string]func(*Server){
		"Close":     func(s *Server) { _ = s.Close() },
		"SetLogins": func(s *Server) { s.SetLogins(map[string]Login{}) },
	} {
		t.Run(name, func(t *testing.T) {
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			server := New(paper{}, Options{})
			t.Cleanup(func() { _ = server.Close() })
			go func() { _ = server.Serve(lateListener{l}) }()
			client := newRaw(t, "postgresql://someone@"+l.Addr().String()+"/juno")
			interrupt(server)
			_ = client.conn.Conn.SetReadDeadline(time.Now().Add(dialogTime))
			m, err := client.Receive()
			if e, told := m.(*pgproto3.ErrorResponse); !told || e.Code != "57P01" {
				t.Errorf("got %v, %v; want SQLSTATE 57P01", m, err)
			}
		})
	}
}
