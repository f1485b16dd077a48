package postgres

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno/internal/sql/dialect"
	"juno/internal/test/testenv"
)

// copying sends the data of a COPY in messages of the given lengths.
func copying(lengths ...int) error {
	var sent []byte
	for _, n := range lengths {
		sent = binary.BigEndian.AppendUint32(append(sent, 'd'), uint32(n+4))
		sent = append(sent, make([]byte, n)...)
	}
	o := Options{}.withDefaults()
	s := &session{in: newReader(&scripted{in: bytes.NewReader(append(sent, 'c', 0, 0, 0, 4))}, &o)}
	_, err := s.copyData(context.Background())
	return err
}

func TestMessageBoundaries(t *testing.T) {
	testenv.Slow(t)
	const m = 4 << 20
	if at, above := copying(m), copying(m+1); at != nil || above == nil {
		t.Errorf("a message of 4 MiB: %v; one byte more: %v", at, above)
	}
	at, above := copying(m, m, m, m, m, m, m, m), copying(m, m, m, m, m, m, m, m, 1)
	if at != nil || above == nil {
		t.Errorf("a COPY of 32 MiB: %v; one byte more: %v", at, above)
	}
}

func TestSessionBoundaries(t *testing.T) {
	testenv.Slow(t)
	url := listen(t, paper{}, Options{})
	for _, c := range []struct {
		name  string
		limit int
		add   func(name string) pgproto3.FrontendMessage
	}{
		{"prepared statements", 10_000, func(name string) pgproto3.FrontendMessage {
			return &pgproto3.Parse{Name: name, Query: "BEGIN"}
		}},
		{"portals", 1000, func(name string) pgproto3.FrontendMessage {
			return &pgproto3.Bind{DestinationPortal: name, PreparedStatement: "s"}
		}},
		{"savepoints", 1000, func(name string) pgproto3.FrontendMessage {
			return &pgproto3.Query{String: "SAVEPOINT " + name}
		}},
	} {
		r := newRaw(t, url)
		r.ask('Z', &pgproto3.Query{String: "BEGIN"})
		if c.name == "portals" {
			r.ask('Z', &pgproto3.Parse{Name: "s", Query: "SELECT 1"}, &pgproto3.Sync{})
		}
		for i := 1; i <= c.limit+1; i++ {
			messages := []pgproto3.FrontendMessage{c.add(fmt.Sprint("n", i))}
			if _, simple := messages[0].(*pgproto3.Query); !simple {
				messages = append(messages, &pgproto3.Sync{})
			}
			if got := r.ask('Z', messages...); strings.Contains(got, "E") != (i > c.limit) {
				t.Fatalf("%d %s: messages %q", i, c.name, got)
			}
		}
	}
}

func TestStalledClientBoundary(t *testing.T) {
	const limit = 30 * time.Second
	sent, _ := (&pgproto3.Query{String: "SELECT 1"}).Encode(nil)
	synctest.Test(t, func(t *testing.T) {
		client, done := piped()
		defer client.Close()
		front := pgproto3.NewFrontend(client, client)
		_, err := client.Write(startup("user", "u"))
		for ready := false; err == nil && !ready; {
			var m pgproto3.BackendMessage
			m, err = front.Receive()
			_, ready = m.(*pgproto3.ReadyForQuery)
		}
		if err == nil {
			_, err = client.Write(sent)
		}
		began := time.Now()
		if <-done; err != nil || time.Since(began) != limit {
			t.Errorf("closed after %s, want %s: %v", time.Since(began), limit, err)
		}
	})
}

func TestCopyLineBoundaries(t *testing.T) {
	read := func(format, data string) error {
		o := &dialect.CopyOptions{Format: format, Delimiter: ',', Quote: '"', Escape: '"'}
		_, err := rowsOf(o, []byte(data)).next()
		return err
	}
	tuple := func(n int) string {
		head := binary.BigEndian.AppendUint32([]byte(copySignature+"\x00\x01"), uint32(n))
		return string(head) + strings.Repeat("x", n)
	}
	for _, c := range []struct {
		format string
		limit  int
		data   func(n int) string
	}{
		{"csv", 2000, func(n int) string { return strings.Repeat(",", n-1) }},
		{"text", 2000, func(n int) string { return strings.Repeat(",", n-1) }},
		{"csv", 512 << 10, func(n int) string { return strings.Repeat("x", n) }},
		{"csv", 512 << 10, func(n int) string { return `"` + strings.Repeat("x", n) + `"` }},
		{"text", 512 << 10, func(n int) string { return strings.Repeat(`\n`, n) }},
		{"binary", 512 << 10, tuple},
	} {
		at, above := read(c.format, c.data(c.limit)), read(c.format, c.data(c.limit+1))
		if at != nil || above == nil {
			t.Errorf("%s %.5q at %d: %v; one more: %v", c.format, c.data(9), c.limit, at, above)
		}
	}
}

func TestErrorLengthBoundary(t *testing.T) {
	longest := strings.Repeat("x", 128<<10)
	for message, want := range map[string]string{longest: longest, longest + "y": longest + "…"} {
		if got := responseTo(fail("22023", "%s", message)).Message; got != want {
			t.Errorf("a message of %d bytes ends with %q", len(message), got[len(got)-5:])
		}
	}
}
