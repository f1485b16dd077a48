package postgres

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"
	"pgregory.net/rapid"

	"juno"
)

// paper is a ledger that answers every query with the same rows, at once.
type paper struct{ Ledger }

var paperColumns = []juno.Column{
	{Name: "n", Kind: juno.Integer},
	{Name: "t", Kind: juno.Text},
	{Name: "a", Kind: juno.Exact},
	{Name: "x", Kind: juno.Float},
	{Name: "b", Kind: juno.Blob},
	{Name: "y", Kind: juno.Boolean},
	{Name: "i", Kind: juno.LogIndex},
	{Name: "c", Kind: juno.Instant},
	{Name: "any"},
}

// paperRows is how many rows an answer has.
const paperRows = 3

func (paper) Head() juno.Head { return juno.Head{Pos: juno.Pos{Index: 9}} }

func (paper) Schema(context.Context) (juno.Schema, error) { return juno.Schema{}, nil }

func (paper) Describe(_ context.Context, text string, given []juno.ValueKind) (
	[]juno.ValueKind, []juno.Column, error,
) {
	if strings.Contains(text, "nothing") {
		return nil, nil, &juno.QueryError{Message: "no such column: nothing"}
	}
	kinds := make([]juno.ValueKind, len(given))
	for i := range kinds {
		if kinds[i] = given[i]; kinds[i] == juno.Null {
			kinds[i] = juno.ValueKind(i) % (juno.Instant + 1)
		}
	}
	return kinds, paperColumns, nil
}

func (paper) Query(_ context.Context, q juno.Query) (juno.Rows, error) {
	if err := juno.CheckArgs(q.Args); err != nil {
		return nil, err
	}
	return &paperAnswer{}, nil
}

func (paper) ConfirmsByDefault() bool { return false }

func (paper) Confirm(ctx context.Context) (context.Context, error) { return ctx, nil }

func (paper) DescribeWrite(string) (*juno.Write, error) { return &juno.Write{}, nil }

type paperAnswer struct{ seen int }

func (*paperAnswer) Columns() []juno.Column { return paperColumns }

func (a *paperAnswer) Next() ([]juno.Value, bool) {
	a.seen++
	return []juno.Value{
		juno.IntegerValue(-1), juno.TextValue("ä\t"),
		{Kind: juno.Exact, Text: "-12.5"},
		juno.FloatValue(1e300), juno.BytesValue([]byte{0, 255}), juno.IntegerValue(1),
		juno.IntegerValue(9), juno.TextValue("2026-03-31T23:59:59.120Z"),
		{},
	}, a.seen <= paperRows
}

func (*paperAnswer) Err() error { return nil }

func (*paperAnswer) Head() juno.Head { return juno.Head{Pos: juno.Pos{Index: 9}} }

func (*paperAnswer) Close() error { return nil }

// scripted is a connection whose client has sent everything and closed its side.
type scripted struct {
	in  *bytes.Reader
	out bytes.Buffer
}

func (c *scripted) Read(b []byte) (int, error)       { return c.in.Read(b) }
func (c *scripted) Write(b []byte) (int, error)      { return c.out.Write(b) }
func (c *scripted) Close() error                     { return nil }
func (c *scripted) LocalAddr() net.Addr              { return &net.TCPAddr{} }
func (c *scripted) RemoteAddr() net.Addr             { return &net.TCPAddr{} }
func (c *scripted) SetDeadline(time.Time) error      { return nil }
func (c *scripted) SetReadDeadline(time.Time) error  { return nil }
func (c *scripted) SetWriteDeadline(time.Time) error { return nil }

// converse sends bytes to a server and returns what comes back.
func converse(t interface{ Fatalf(string, ...any) }, o Options, sent []byte) []byte {
	stuck := time.AfterFunc(time.Minute, func() { panic(fmt.Sprintf("stuck after %q", sent)) })
	defer stuck.Stop()
	conn := &scripted{in: bytes.NewReader(sent)}
	server := New(paper{}, o)
	server.serve(conn)
	if len(server.sessions) > 0 {
		t.Fatalf("%d sessions are left", len(server.sessions))
	}
	return conn.out.Bytes()
}

// startup is how a client begins that wants no encryption.
func startup(parameters ...string) []byte {
	body := binary.BigEndian.AppendUint32(nil, pgproto3.ProtocolVersion30)
	for _, p := range append(parameters, "") {
		body = append(append(body, p...), 0)
	}
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(body)+4)), body...)
}

// FuzzStartup: the first bytes of a connection are anything.
func FuzzStartup(f *testing.F) {
	f.Add([]byte("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"))
	f.Add(startup("user", "u", "options", `-c juno.as_of=1 --juno-exact=text -c a\ b=c`))
	f.Add(append([]byte{0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x2f}, startup("user", "u")...))
	f.Add([]byte{0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x30, 0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x2f})
	f.Add([]byte{0, 0, 0, 16, 0x04, 0xd2, 0x16, 0x2e, 0, 0, 0, 1, 0, 0, 0, 0})
	f.Add([]byte{0x16, 3, 1, 0, 1, 0})
	f.Add([]byte{0, 0, 0, 9, 0, 3, 0, 0, 0})
	f.Add([]byte{0, 0, 0, 4})
	f.Fuzz(func(t *testing.T, sent []byte) { converse(t, Options{}, sent) })
}

// conversations begin states that a fuzzer does not find by itself.
var conversations = [][]pgproto3.FrontendMessage{
	{&pgproto3.Query{String: "SELECT 1; SHOW juno.head; SET x = 1"}},
	{&pgproto3.Query{String: "BEGIN; DECLARE c CURSOR FOR SELECT 1; FETCH 2 c; FETCH -1 c"}},
	{&pgproto3.Query{String: "COPY (SELECT 1) TO STDOUT (FORMAT csv); COPY (SELECT 1) TO STDOUT " +
		"(FORMAT binary)"}, &pgproto3.CopyFail{}},
	{
		&pgproto3.Parse{Name: "s", Query: "SELECT $1, $2", ParameterOIDs: []uint32{1700, 1184}},
		&pgproto3.Describe{ObjectType: 'S', Name: "s"}, &pgproto3.Flush{},
		&pgproto3.Bind{
			DestinationPortal: "p", PreparedStatement: "s", ParameterFormatCodes: []int16{0, 1},
			Parameters: [][]byte{[]byte("1.5"), make([]byte, 8)}, ResultFormatCodes: []int16{1},
		},
		&pgproto3.Execute{Portal: "p", MaxRows: 1}, &pgproto3.Execute{Portal: "p"},
		&pgproto3.Sync{}, &pgproto3.Close{ObjectType: 'S', Name: "s"}, &pgproto3.Sync{},
	},
	{&pgproto3.Parse{Query: "SELECT nothing"}, &pgproto3.Execute{}, &pgproto3.Sync{}},
	{&pgproto3.FunctionCall{}, &pgproto3.Terminate{}},
}

// FuzzMessages: what follows the startup is anything.
func FuzzMessages(f *testing.F) {
	for _, messages := range conversations {
		var sent []byte
		for _, m := range messages {
			sent, _ = m.Encode(sent)
		}
		f.Add(sent)
	}
	f.Add([]byte{'Q', 0xff, 0xff, 0xff, 0xff})
	f.Add([]byte{'Q', 0, 0x3f, 0xff, 0xff, 'S'})
	f.Fuzz(func(t *testing.T, sent []byte) {
		converse(t, Options{}, append(startup("user", "u"), sent...))
	})
}

// TestMessages: whatever a client sends in whatever order, each Sync and each Query that is not
// skipped is answered once with ReadyForQuery, and nothing else is.
func TestMessages(t *testing.T) {
	name := rapid.SampledFrom([]string{"", "a", "b"})
	kind := rapid.SampledFrom([]byte("SP"))
	texts := rapid.SampledFrom([]string{
		"SELECT 1", "SELECT $1", "SELECT nothing", "", "BEGIN", "COMMIT", "ROLLBACK", "SHOW ALL",
		"DECLARE a CURSOR FOR SELECT 1", "FETCH 2 FROM a", "FETCH BACKWARD ALL FROM a", "CLOSE a",
		"PREPARE b AS SELECT $1", "EXECUTE b('x')", "DEALLOCATE ALL", "DISCARD ALL", "SAVEPOINT x",
		"ROLLBACK TO x", "COPY (SELECT 1) TO STDOUT", "SELECT 1; SELECT nothing; SELECT 2",
		"SET juno.as_of = 3", "INSERT INTO accounts (name) VALUES ('x')", "SELEC",
	})
	messages := rapid.OneOf(
		rapid.Custom(func(t *rapid.T) pgproto3.FrontendMessage {
			return &pgproto3.Query{String: texts.Draw(t, "text")}
		}),
		rapid.Custom(func(t *rapid.T) pgproto3.FrontendMessage {
			return &pgproto3.Parse{Name: name.Draw(t, "name"), Query: texts.Draw(t, "text")}
		}),
		rapid.Custom(func(t *rapid.T) pgproto3.FrontendMessage {
			return &pgproto3.Bind{
				DestinationPortal: name.Draw(t, "portal"), PreparedStatement: name.Draw(t, "name"),
				Parameters: make([][]byte, rapid.IntRange(0, 1).Draw(t, "arguments")),
			}
		}),
		rapid.Custom(func(t *rapid.T) pgproto3.FrontendMessage {
			return &pgproto3.Execute{
				Portal: name.Draw(t, "portal"), MaxRows: rapid.Uint32Range(0, 4).Draw(t, "rows"),
			}
		}),
		rapid.Custom(func(t *rapid.T) pgproto3.FrontendMessage {
			return &pgproto3.Describe{ObjectType: kind.Draw(t, "type"), Name: name.Draw(t, "name")}
		}),
		rapid.Custom(func(t *rapid.T) pgproto3.FrontendMessage {
			return &pgproto3.Close{ObjectType: kind.Draw(t, "type"), Name: name.Draw(t, "name")}
		}),
		rapid.Just[pgproto3.FrontendMessage](&pgproto3.Sync{}),
		rapid.Just[pgproto3.FrontendMessage](&pgproto3.Flush{}),
	)
	rapid.Check(t, func(t *rapid.T) {
		all := append(rapid.SliceOfN(messages, 1, 30).Draw(t, "messages"), &pgproto3.Sync{})
		sent := startup("user", "u")
		for _, m := range all {
			sent, _ = m.Encode(sent)
		}
		sent, _ = (&pgproto3.Terminate{}).Encode(sent)
		got := converse(t, Options{pause: 1}, sent)
		if want, err := check(got, all); err != nil {
			t.Fatalf("%v: after %s", err, want)
		}
	})
}

// check reads what a server has answered to messages, and returns the types of its own.
func check(got []byte, sent []pgproto3.FrontendMessage) (types string, err error) {
	for len(got) > 0 {
		if len(got) < headerBytes {
			return types, fmt.Errorf("%d bytes are left", len(got))
		}
		n := int(binary.BigEndian.Uint32(got[1:])) + 1
		if n > len(got) {
			return types, fmt.Errorf("a message of %d bytes has %d", n, len(got))
		}
		types += string(got[0])
		got = got[n:]
	}
	syncs, queries := 0, 0
	for _, m := range sent {
		switch m.(type) {
		case *pgproto3.Sync:
			syncs++
		case *pgproto3.Query: // skipped behind an error
			queries++
		}
	}
	if n := strings.Count(types, "Z") - 1; n < syncs || n > syncs+queries {
		return types, fmt.Errorf("%d times ready after %d syncs and %d queries", n, syncs, queries)
	}
	return types, nil
}
