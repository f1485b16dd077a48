package postgres

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno"
	"juno/internal/serve/postgres/catalog"
	"juno/internal/sys/launch"
)

// dialogTime is how long a connection of dial lives.
const dialogTime = time.Minute

// dial opens a connection on which nothing has been said.
func dial(t testing.TB, url string) net.Conn {
	t.Helper()
	address, _, _ := strings.Cut(strings.SplitAfter(url, "@")[1], "/")
	conn, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	if err := conn.SetDeadline(time.Now().Add(dialogTime)); err != nil {
		t.Fatal(err)
	}
	return conn
}

// TestStrangers: who does not speak the protocol is told so, or is cut off, and soon.
func TestStrangers(t *testing.T) {
	// A busy machine may need longer to answer than the first server gives it.
	var urls []string
	for within := 100 * time.Millisecond; within < dialogTime; within *= 5 {
		urls = append(urls, listen(t, paper{}, Options{StartWithin: within}))
	}
	for _, c := range []struct{ sent, want string }{
		{"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n", "HTTP/1.0 400 Bad Request\r\n"},
		{"\x00\x00\x00\x08\x04\xd2\x16\x2f", "N"},     // wants TLS, and then says nothing
		{"\x00\x00\x00\x08\x04\xd2\x16\x30", "N"},     // wants GSSAPI
		{"\x7f\xff\xff\xff\x00\x03\x00\x00", "E"},     // two gigabytes
		{"\x00\x00\x00\x09\x00\x02\x00\x00\x00", "E"}, // version 2
		{"\x00\x00", ""},
		{"", ""},
		{"\x16\x03\x01", ""},
	} {
		var got []byte
		var err error
		for i, url := range urls {
			if i > 0 && strings.HasPrefix(string(got), c.want) {
				break
			}
			conn := dial(t, url)
			if _, err := io.WriteString(conn, c.sent); err != nil {
				t.Fatal(err)
			}
			got, err = io.ReadAll(conn)
		}
		if errors.Is(err, os.ErrDeadlineExceeded) || !strings.HasPrefix(string(got), c.want) {
			t.Errorf("%q: got %q, %v, want %q", c.sent, got, err, c.want)
		}
	}
}

// piped serves one connection in virtual time. It returns the side of the client, and when the
// server is done.
func piped() (client net.Conn, done chan struct{}) {
	client, conn := net.Pipe()
	done = make(chan struct{})
	go func() {
		defer close(done)
		New(paper{}, Options{}).serve(conn)
		_ = conn.Close()
	}()
	return client, done
}

// TestHalfMessage: a message that does not go on ends the connection; a pause between two does not.
func TestHalfMessage(t *testing.T) {
	for _, half := range []string{"Q", "Q\x00\x00\x00\x10SELECT"} {
		synctest.Test(t, func(t *testing.T) {
			client, done := piped()
			go func() { _, _ = io.Copy(io.Discard, client) }()
			if _, err := client.Write(startup("user", "u")); err != nil {
				t.Fatal(err)
			}
			<-time.After(time.Hour)
			if _, err := io.WriteString(client, half); err != nil {
				t.Fatalf("after an hour: %v", err)
			}
			began := time.Now()
			if <-done; time.Since(began) > stuckAfterDefault {
				t.Errorf("%q: the connection stays open for %s", half, time.Since(began))
			}
		})
	}
}

// TestSlowReader: a client that takes nothing of an answer is cut off, and its statement ends.
func TestSlowReader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client, done := piped()
		sent, _ := (&pgproto3.Query{String: "SELECT 1"}).Encode(startup("user", "u"))
		go func() { _, _ = client.Write(sent) }()
		began := time.Now()
		if <-done; time.Since(began) > stuckAfterDefault {
			t.Errorf("the statement runs for %s", time.Since(began))
		}
	})
}

// TestClose: a server that closes waits neither for those who wait nor for those who do not listen.
func TestClose(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	// Only Close can end the write to the client that does not listen.
	server := New(open(t), Options{StuckAfter: 24 * time.Hour})
	go func() { _ = server.Serve(l) }()
	url := "postgresql://someone@" + l.Addr().String() + "/juno"
	waits, deaf := newRaw(t, url), newRaw(t, url)
	deaf.Send(&pgproto3.Query{String: "SELECT generate_series FROM generate_series(1, 9000000)"})
	if err := deaf.Flush(); err != nil {
		t.Fatal(err)
	}
	if _, err := deaf.Receive(); err != nil {
		t.Fatal(err)
	}
	closed := make(chan error, 1)
	go func() { closed <- server.Close() }()
	select {
	case err := <-closed:
		if err != nil {
			t.Error(err)
		}
	case <-time.After(launch.Timeout):
		t.Fatal("Close waits for a client")
	}
	m, err := waits.Receive()
	if e, told := m.(*pgproto3.ErrorResponse); !told || e.Code != "57P01" {
		t.Errorf("got %v, %v", m, err)
	}
}

// TestManyPortals: a session has so many portals and no more, whatever it asks for, and those that
// stand open keep nobody from asking.
func TestManyPortals(t *testing.T) {
	url := listen(t, open(t), Options{pause: 1})
	r := newRaw(t, url)
	r.ask('Z', &pgproto3.Query{String: "BEGIN"})
	r.ask('Z', &pgproto3.Parse{Name: "s", Query: "SELECT * FROM log"}, &pgproto3.Sync{})
	refused := 0
	for i := range 10 * portalsMax {
		name := fmt.Sprint("p", i)
		types := r.ask('Z', &pgproto3.Bind{DestinationPortal: name, PreparedStatement: "s"},
			&pgproto3.Execute{Portal: name, MaxRows: 1}, &pgproto3.Sync{})
		if strings.HasPrefix(types, "E") {
			refused++
			break
		}
	}
	if refused == 0 {
		t.Errorf("%d portals are open", 10*portalsMax)
	}
	if got := simple(t, connect(t, url), "SELECT 1"); got != "1\nSELECT 1\n" {
		t.Error(got)
	}
}

// TestLargeArguments: portals that are never executed do not fill the memory with their arguments.
func TestLargeArguments(t *testing.T) {
	r := newRaw(t, listen(t, paper{}, Options{}))
	r.ask('Z', &pgproto3.Query{String: "BEGIN"})
	r.ask('Z', &pgproto3.Parse{
		Name: "s", Query: "SELECT $1", ParameterOIDs: []uint32{catalog.Text},
	}, &pgproto3.Sync{})
	large := []byte(strings.Repeat("x", messageBytesMax-100))
	for i := range 10 {
		types := r.ask('Z', &pgproto3.Bind{
			DestinationPortal: fmt.Sprint("p", i), PreparedStatement: "s",
			Parameters: [][]byte{large}, ParameterFormatCodes: []int16{1},
		}, &pgproto3.Sync{})
		if strings.HasPrefix(types, "E") {
			if i == 0 {
				t.Error("the first one is refused")
			}
			return
		}
	}
	t.Error("ten portals hold forty megabytes")
}

// TestCancelFlood: nobody cancels a statement without its secret, however often he tries.
func TestCancelFlood(t *testing.T) {
	url := listen(t, open(t), Options{})
	r := newRaw(t, url)
	request := func(secret []byte) []byte {
		b := binary.BigEndian.AppendUint32(nil, 16)
		b = binary.BigEndian.AppendUint32(b, codeCancel)
		return append(binary.BigEndian.AppendUint32(b, r.conn.PID), secret...)
	}
	answered := make(chan string)
	go func() {
		defer close(answered) // also where ask gives up
		answered <- r.ask('Z', &pgproto3.Query{
			String: "SELECT count(*) FROM generate_series(1, 100000)",
		})
	}()
	wrong := append([]byte(nil), r.conn.SecretKey...)
	for i := range 500 {
		wrong[i%len(wrong)]++
		conn := dial(t, url)
		if _, err := conn.Write(request(wrong)); err != nil {
			t.Fatal(err)
		}
		_ = conn.Close()
	}
	if got := <-answered; got != "TDCZ" {
		t.Errorf("got %s", got)
	}
}

// TestIdleMemory: a connection that waits costs little: 200 of them at most 20 MB.
func TestIdleMemory(t *testing.T) {
	url := listen(t, paper{}, Options{})
	use := func() uint64 {
		runtime.GC()
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		return m.HeapInuse + m.StackInuse
	}
	const connections = 200
	sessions := make([]net.Conn, connections)
	before := use()
	for i := range sessions {
		sessions[i] = dial(t, url)
		text, _ := (&pgproto3.Query{String: "SELECT 1"}).Encode(startup("user", "u"))
		if _, err := sessions[i].Write(text); err != nil {
			t.Fatal(err)
		}
		for n := 0; n < 2; { // ready for the first query, and for the second one
			b := make([]byte, 4096)
			m, err := sessions[i].Read(b)
			if err != nil {
				t.Fatal(err)
			}
			n += strings.Count(string(b[:m]), "Z\x00\x00\x00\x05")
		}
	}
	if took := (use() - before) / connections; took > 100<<10 {
		t.Errorf("a connection that waits takes %d bytes", took)
	}
}

// broken is a ledger with a bug.
type broken struct{ books }

func (b broken) Query(ctx context.Context, q juno.Query) (juno.Rows, error) {
	if strings.Contains(q.Text, "accounts") {
		panic("a bug")
	}
	return b.books.Query(ctx, q)
}

// TestPanicEndsOneConnection: a text that finds a bug ends the connection that it came on. The
// others go on, and the operator hears of it.
func TestPanicEndsOneConnection(t *testing.T) {
	warnings := make(chan string, 1)
	url := listen(t, broken{open(t)}, Options{Warn: func(text string) { warnings <- text }})
	other, conn := connect(t, url), connect(t, url)
	if _, err := conn.Exec(t.Context(), "SELECT name FROM accounts"); err == nil {
		t.Error("no error")
	}
	if text := <-warnings; !strings.Contains(text, "a bug") {
		t.Errorf("warning %q", text)
	}
	var count int
	err := other.QueryRow(t.Context(), "SELECT count(*) FROM transfers").Scan(&count)
	if err != nil || count == 0 {
		t.Errorf("%d transfers, %v", count, err)
	}
}
