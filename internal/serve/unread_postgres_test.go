//go:build linux

package serve

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"maps"
	"net"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgproto3"

	"juno/internal/sql/types"
	"juno/internal/test/testcluster"
)

// These are just below the limits of a message, of a statement, and of the data of a COPY.
const messageBytes, statementBytes, copiedBytes = 4<<20 - 1000, 1<<20 - 1000, 32<<20 - 1000

// messages is what a client sends. Only its last message asks for ReadyForQuery.
type messages []pgproto3.FrontendMessage

func simple(text string) messages { return messages{&pgproto3.Query{String: text}} }

// extended sends a statement with binary arguments, and asks for a binary answer.
func extended(text string, oid types.Type, args ...[]byte) messages {
	binary := []int16{pgproto3.BinaryFormat}
	oids := slices.Repeat([]uint32{uint32(oid)}, len(args))
	return messages{
		&pgproto3.Parse{Query: text, ParameterOIDs: oids},
		&pgproto3.Bind{Parameters: args, ParameterFormatCodes: binary, ResultFormatCodes: binary},
		&pgproto3.Describe{ObjectType: 'P'}, &pgproto3.Execute{}, &pgproto3.Sync{},
	}
}

// copied sends a COPY whose data has a beginning, and then one text as often as the limit allows.
func copied(statement, first, repeated, last string) messages {
	all := simple(statement)
	data := first + strings.Repeat(repeated, copiedBytes/len(repeated)) + last
	for part := range slices.Chunk([]byte(data), messageBytes) {
		all = append(all, &pgproto3.CopyData{Data: part})
	}
	return append(all, &pgproto3.CopyDone{})
}

// named sends ten messages with long names, each of which the session may keep.
func named(message func(name string) pgproto3.FrontendMessage) messages {
	all := messages{&pgproto3.Parse{Query: "BEGIN"}, &pgproto3.Bind{}, &pgproto3.Execute{}}
	for i := range 10 {
		all = append(all, message(fmt.Sprint(i, strings.Repeat("x", messageBytes))))
	}
	return append(all, &pgproto3.Sync{})
}

// binaryArray returns an array of n equal elements, each of which begins with its length.
func binaryArray(of types.Type, n int, element string) (data []byte) {
	for _, word := range []int{1, 0, int(of), n, 1} {
		data = binary.BigEndian.AppendUint32(data, uint32(word))
	}
	return append(data, strings.Repeat(element, n)...)
}

// keptMessages returns the inputs of the PostgreSQL port that leave the most memory in use.
func keptMessages() map[string]func() messages {
	const insert = "INSERT INTO transfers (source, target, amount, currency, "
	all := map[string]func() messages{
		"COPY TO long NULL": func() messages {
			return simple("COPY (SELECT " + list("NULL", 500) + ") TO STDOUT (NULL '" +
				strings.Repeat("x", 200_000) + "')")
		},
		"Query descriptions": func() messages {
			return simple(strings.Repeat("SELECT "+list("*", 30)+" FROM log WHERE false;", 2000))
		},
		"Query catalog": func() messages {
			return simple("SELECT repeat('x', 1000000) FROM pg_class LIMIT 30")
		},
		"Query returning": func() messages {
			return simple("BEGIN; " + insert + "memo) SELECT 'shop', 'till', 1, 'USD', " +
				"repeat('x', 1000) FROM generate_series(1, 300) RETURNING " + list("memo", 500))
		},
		"Parse names": func() messages {
			return named(func(name string) pgproto3.FrontendMessage {
				return &pgproto3.Parse{Name: name, Query: "BEGIN"}
			})
		},
		"Bind names": func() messages {
			return named(func(name string) pgproto3.FrontendMessage {
				return &pgproto3.Bind{DestinationPortal: name}
			})
		},
	}
	for shape, text := range largeAnswers() {
		all["Query "+shape] = func() messages { return simple(text) }
		all["Execute "+shape] = func() messages { return extended(text, 0) }
		all["COPY TO "+shape] = func() messages { return simple("COPY (" + text + ") TO STDOUT") }
	}
	return all
}

// worstMessages returns the inputs of the PostgreSQL port that take the most memory to decode.
func worstMessages() map[string]func() messages {
	const (
		csv      = copyPayments + " (FORMAT csv"
		tags     = "COPY accounts (name, tags) FROM STDIN"
		longZero = "\x00\x00\x00\x08" + "\x00\x00\x00\x00\x00\x00\x03\xe8" // has 1,000 places
	)
	wideArray := func(bytes int) string { return "[" + list("1", bytes/2-10) + "]" }
	return map[string]func() messages{
		"COPY wide row":    func() messages { return copied(csv+")", "", ",", "") },
		"COPY wide header": func() messages { return copied(csv+", HEADER)", "", ",", "") },
		"COPY wide cell":   func() messages { return copied(tags, "a\t[", "1,", "1]") },
		"COPY quoted cell": func() messages { return copied(csv+")", `"`, "x", "") },
		"COPY encoding": func() messages {
			return copied(csv+", ENCODING 'WIN1252')", "", "\x80", "")
		},
		"COPY columns": func() messages {
			return simple("COPY transfers (" + list("a", statementBytes/2) + ") FROM STDIN")
		},
		"COPY failure": func() messages {
			return append(simple(copyPayments),
				&pgproto3.CopyFail{Message: strings.Repeat("x", messageBytes)})
		},
		"Query tokens": func() messages { return simple("SELECT " + list("1", messageBytes/2)) },
		"Query depth":  func() messages { return simple(strings.Repeat("(", statementBytes)) },
		"Parse tokens": func() messages {
			return extended("SELECT 1 IN ("+list("1", 150_000)+")", 0)
		},
		"Parse catalog": func() messages {
			return extended("SELECT 1 FROM pg_am WHERE 1 IN ("+list("1", 150_000)+")", 0)
		},
		"Bind wide cell": func() messages {
			return extended("INSERT INTO accounts (name, tags) VALUES ('a', $1)", types.Text,
				[]byte(wideArray(messageBytes)))
		},
		"Bind wide array": func() messages {
			return extended("SELECT $1", types.Int4.Array(),
				binaryArray(types.Int4, messageBytes/4, "\xff\xff\xff\xff"))
		},
		"Bind numbers": func() messages {
			return extended("SELECT $1", types.Numeric.Array(),
				slices.Repeat([][]byte{binaryArray(types.Numeric, 250, longZero)}, 1000)...)
		},
		"Execute array": func() messages {
			return extended("SELECT array_agg(n) FROM generate_series(1, 400000) s(n)", 0)
		},
		"Close and Flush": func() messages {
			name := strings.Repeat("x", messageBytes)
			return messages{
				&pgproto3.Close{ObjectType: 'S', Name: name}, &pgproto3.Flush{},
				&pgproto3.Describe{ObjectType: 'S', Name: name}, &pgproto3.Sync{},
			}
		},
		"function call": func() messages {
			return messages{&pgproto3.FunctionCall{Arguments: make([][]byte, 65_535)}}
		},
		"Terminate": func() messages { return messages{&pgproto3.Terminate{}} },
	}
}

// postgresRounds returns a round for each of worstMessages and keptMessages. It fails if the port
// knows a type of message that no round sends.
func (h *hosted) postgresRounds() map[string]unreadRound {
	all, kept := worstMessages(), keptMessages()
	maps.Copy(all, kept)
	rounds, sent := map[string]unreadRound{}, map[byte]bool{}
	for name, build := range all {
		var data []byte
		for _, m := range build() {
			start := len(data)
			var err error
			data, err = m.Encode(data)
			h.must(err)
			sent[data[start]] = true
		}
		copies := sentAtOnce
		if kept[name] != nil {
			copies = unreadCopies
		}
		rounds["pg "+name] = slices.Repeat(unreadRound{h.postgresInput(data)}, copies)
	}
	for kind := byte('A'); kind <= 'z'; kind++ {
		if sent[kind] {
			continue
		}
		result, conn := h.postgresInput([]byte{kind, 0, 0, 0, 4, 'S', 0, 0, 0, 4})()
		if _ = conn.Close(); !strings.Contains(result, "unknown message type") {
			h.Errorf("worstMessages has no message of type %q, whose answer is %q", kind, result)
		}
	}
	options := strings.Repeat("-c a=b ", 1400)
	startup, err := (&pgproto3.StartupMessage{
		ProtocolVersion: pgproto3.ProtocolVersionNumber,
		Parameters:      map[string]string{"user": "app", "options": options},
	}).Encode(nil)
	h.must(err)
	rounds["pg startup"] = slices.Repeat(unreadRound{func() (string, net.Conn) {
		conn, err := testcluster.Dial(h.Context(), "tcp", h.pg)
		if err == nil {
			_, err = conn.Write(startup)
		}
		return stateOf(err), conn
	}}, unreadCopies)
	return rounds
}

// postgresInput returns the input that logs in and sends some encoded messages. It reads the answer
// up to its first error, to ReadyForQuery, or to its first 128 KiB.
func (h *hosted) postgresInput(data []byte) unreadInput {
	return func() (string, net.Conn) {
		session, err := h.connect("north", "north")
		if err != nil {
			return stateOf(err), nil
		}
		// SyncConn stops a read of the driver's own, which would take the answer.
		if err := session.SyncConn(h.Context()); err != nil {
			return stateOf(err), nil
		}
		raw, err := session.Hijack()
		if err != nil {
			return err.Error(), nil
		}
		sendWithoutWaiting(raw.Conn, data)
		answer := io.LimitReader(raw.Conn, 128<<10)
		for {
			var header [5]byte
			if _, err := io.ReadFull(answer, header[:]); err != nil {
				return h.endOfAnswer(err), raw.Conn
			}
			length := int64(binary.BigEndian.Uint32(header[1:])) - 4
			body, _ := io.ReadAll(io.LimitReader(answer, length))
			switch header[0] {
			case 'E':
				_, body, _ = bytes.Cut(body, []byte("\x00C"))
				return strings.ReplaceAll(fmt.Sprintf("%.50s", body), "\x00M", " "), raw.Conn
			case 'Z':
				return "ready", raw.Conn
			}
		}
	}
}
