//go:build integration

package feed

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// logins is the authenticator of a NATS server that refuses everybody while it is told to.
type logins struct {
	refuse  atomic.Bool
	refused atomic.Int32
}

func (l *logins) Check(c server.ClientAuthentication) bool {
	if l.refuse.Load() {
		l.refused.Add(1)
		return false
	}
	return c.GetOpts().Password == "SECRET,SECRET"
}

// TestNATSRefusedLogins: a feed reports why it has no connection, and delivers once the server
// accepts its login, both at the start and after it was connected.
func TestNATSRefusedLogins(t *testing.T) {
	auth := &logins{}
	s, err := server.NewServer(&server.Options{
		Host: "127.0.0.1", Port: server.RANDOM_PORT, JetStream: true, StoreDir: t.TempDir(),
		NoSigs: true, NoLog: true, CustomClientAuthentication: auth,
	})
	if err != nil {
		t.Fatal(err)
	}
	s.Start()
	defer s.Shutdown()
	if !s.ReadyForConnections(patience) {
		t.Fatal("NATS does not start")
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	admin, err := nats.Connect(s.ClientURL(), nats.UserInfo("feed", "SECRET,SECRET"))
	if err != nil {
		t.Fatal(err)
	}
	streams, err := jetstream.New(admin)
	if err == nil {
		_, err = streams.CreateStream(ctx, jetstream.StreamConfig{Name: "juno"})
	}
	if admin.Close(); err != nil {
		t.Fatal(err)
	}
	address := fmt.Sprintf("nats://feed:SECRET,SECRET@%s/juno", s.Addr().(*net.TCPAddr))
	to, err := Open(address, Access{}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer to.Close()
	sink := to.(*natsStream)
	sink.options = append(sink.options, nats.ReconnectWait(time.Millisecond),
		nats.ReconnectJitter(0, 0))

	b := newBooks(t)
	for _, when := range []string{"at the start", "after a connection"} {
		auth.refuse.Store(true)
		auth.refused.Store(0)
		if sink.conn != nil {
			if err := sink.conn.ForceReconnect(); err != nil {
				t.Fatal(err)
			}
		}
		b.grow(1)
		o := b.options(to)
		o.Warn = func(text string) {
			if strings.Contains(text, "SECRET") {
				t.Error(text)
			}
			// By default the library gives up after two refusals.
			if strings.Contains(text, "Authorization Violation") && auth.refused.Load() > 3 {
				auth.refuse.Store(false)
			}
		}
		if err := errors.Join(Run(ctx, o), ctx.Err()); err != nil || auth.refuse.Load() {
			t.Fatalf("%s: %v after %d refusals", when, err, auth.refused.Load())
		}
	}

	s.Shutdown()
	s.WaitForShutdown()
	if to, err = Open(address, Access{}, nil); err != nil {
		t.Fatal(err)
	}
	defer to.Close()
	if err := to.Send(ctx, &Message{}); !errors.Is(err, nats.ErrNoServers) {
		t.Errorf("without a server: %v", err)
	}
}

// newNATS runs a server in this process.
func newNATS(t *testing.T, dir string, port int) *server.Server {
	t.Helper()
	s, err := server.NewServer(&server.Options{
		Host: "127.0.0.1", Port: port, JetStream: true, StoreDir: dir, NoSigs: true, NoLog: true,
	})
	if err != nil {
		t.Fatal(err)
	}
	s.Start()
	if !s.ReadyForConnections(patience) {
		t.Fatal("NATS does not start")
	}
	return s
}

// TestNATS: a real stream has every entry once, in order, though the server is restarted and the
// feed loses confirmations.
func TestNATS(t *testing.T) {
	b := newBooks(t)
	dir := t.TempDir()
	s := newNATS(t, dir, server.RANDOM_PORT)
	defer func() { s.Shutdown(); s.WaitForShutdown() }()
	conn, err := nats.Connect(s.ClientURL(), nats.MaxReconnects(-1))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	stream, err := jetstream.New(conn)
	if err != nil {
		t.Fatal(err)
	}
	to, err := Open(s.ClientURL()+"/juno.entries", Access{}, func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	defer to.Close()

	b.grow(20)
	short, stop := context.WithCancel(t.Context())
	o := b.options(to)
	o.Warn = func(text string) { // no stream takes them yet
		if !strings.Contains(text, "nats stream add") {
			t.Errorf("warning: %s", text)
		}
		stop()
	}
	if err := Run(short, o); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	if _, err := stream.CreateStream(ctx, jetstream.StreamConfig{
		Name: "juno", Subjects: []string{"juno.entries"},
	}); err != nil {
		t.Fatal(err)
	}
	for range 3 {
		ctx, stop := context.WithCancel(ctx)
		if err := Run(ctx, b.options(&crash{to, stop, 0})); err != nil {
			t.Fatal(err)
		}
	}
	port := s.Addr().String()
	port = port[strings.LastIndexByte(port, ':')+1:]
	s.Shutdown()
	s.WaitForShutdown()
	var at int
	if _, err := fmt.Sscan(port, &at); err != nil {
		t.Fatal(err)
	}
	s = newNATS(t, dir, at)
	b.grow(20)
	b.run(to)

	consumer, err := stream.OrderedConsumer(ctx, "juno", jetstream.OrderedConsumerConfig{})
	if err != nil {
		t.Fatal(err)
	}
	var k kept
	for k.newest < 40 {
		m, err := consumer.Next(jetstream.FetchMaxWait(patience))
		if err != nil {
			t.Fatalf("up to %d: %v", k.newest, err)
		}
		if err := k.take(m.Headers().Get("Nats-Msg-Id"), m.Data()); err != nil {
			t.Fatal(err)
		}
	}
	if k.again != 0 {
		t.Errorf("%d messages are there twice", k.again)
	}
}
