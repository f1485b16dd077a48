package forge

import (
	"encoding/binary"
	"slices"

	"juno"
	"juno/cluster/rpc"
	"juno/internal/query"
)

// edited changes a receipt, and leaves its signatures: anybody can.
func edited(edit func(r *juno.QueryReceipt)) func(*queryVector) bool {
	return func(v *queryVector) bool { edit(v.r); return true }
}

// resigned changes a receipt, and has f+1 voters sign it.
func resigned(edit func(r *juno.QueryReceipt)) func(*queryVector) bool {
	return func(v *queryVector) bool { edit(v.r); return v.sign() }
}

// resignEach changes every reading, and signs it again for a ledger.
func (v *queryVector) resignEach(ledger juno.ClusterID, edit func(*juno.Reading)) bool {
	for i := range v.r.Readings {
		by := &v.r.Readings[i]
		edit(by)
		by.Sign(v.epoch().key(v.w, by.Node), ledger)
	}
	return true
}

// beforeLastChange leaves out the last change of the membership, as the voters before it would. It
// fits where the receipt's entry is after that change.
func (v *queryVector) beforeLastChange() bool {
	n := len(v.r.Epochs)
	if n == 0 || v.r.Index < v.epoch().first {
		return false
	}
	v.r.Epochs = v.r.Epochs[:n-1]
	return true
}

// inventedByRetired has f+1 voters of an epoch that has ended invent a later entry of it.
func inventedByRetired(v *queryVector) bool {
	if !v.beforeLastChange() {
		return false
	}
	v.r.Header.Term = juno.TermOf(v.epoch().config.Epoch, 9)
	return v.sign()
}

func (v *queryVector) showWitnesses() bool {
	v.r.Witnessed, v.witnesses = v.w.seenUpTo(v.w.committed, v.r.Index), true
	return true
}

var soundQueries = []queryCase{
	{name: "sound", make: func(*queryVector) bool { return true }},
	{name: "not pinned", make: func(v *queryVector) bool {
		v.pinned = juno.ClusterID{}
		return true
	}},
	{name: "witnessed", make: (*queryVector).showWitnesses},
	{name: "no rows", make: resigned(func(r *juno.QueryReceipt) { r.Rows = nil })},
	{name: "read after the index", make: resigned(func(r *juno.QueryReceipt) { r.At = 1 })},
	{name: "defaults", make: resigned(func(r *juno.QueryReceipt) {
		r.Settings, r.Args = nil, nil
	})},
	{name: "today's voters sign the first entry", make: func(v *queryVector) bool {
		v.moveTo(1)
		return len(v.r.Epochs) > 0 && v.sign()
	}},
	{name: "a receipt from before a change of the membership", make: func(v *queryVector) bool {
		if !v.beforeLastChange() {
			return false
		}
		v.moveTo(v.epoch().last)
		return v.sign()
	}},
	// This is the documented limit: it takes more than f keys of one epoch, and the report states
	// that assumption. The chain hash is not the ledger's, so witnesses show it, see below.
	{name: "f+1 retired voters invent a position", make: func(v *queryVector) bool {
		return inventedByRetired(v) && !v.w.onChain(v.r.Head().Pos)
	}},
}

// editedQueries need no key.
var editedQueries = []queryCase{
	{"other rows", "reading-rows", edited(func(r *juno.QueryReceipt) { r.Rows[0][1].Text = "99" })},
	{"another scale", "", edited(func(r *juno.QueryReceipt) { r.Rows[0][1].Text = "12.5" })},
	{"a text for an amount", "", edited(func(r *juno.QueryReceipt) {
		r.Rows[0][1].Kind = juno.Text
	})},
	{"NULL for no text", "", edited(func(r *juno.QueryReceipt) { r.Rows[1][6] = juno.Value{} })},
	{"fewer rows", "", edited(func(r *juno.QueryReceipt) { r.Rows = r.Rows[:3] })},
	{"no rows", "", edited(func(r *juno.QueryReceipt) { r.Rows = nil })},
	{"a row twice", "", edited(func(r *juno.QueryReceipt) { r.Rows = append(r.Rows, r.Rows[0]) })},
	{"reordered rows", "", edited(func(r *juno.QueryReceipt) { slices.Reverse(r.Rows) })},
	{"column name", "", edited(func(r *juno.QueryReceipt) { r.Columns[1].Name = "debt" })},
	{"column kind", "", edited(func(r *juno.QueryReceipt) { r.Columns[3].Kind = juno.Integer })},
	{"statement", "reading-question", edited(func(r *juno.QueryReceipt) { r.SQL += " " })},
	{"argument", "", edited(func(r *juno.QueryReceipt) { r.Args[0].Value.Text = "bob" })},
	{"argument name", "", edited(func(r *juno.QueryReceipt) { r.Args[0].Name = "whom" })},
	{"argument kind", "", edited(func(r *juno.QueryReceipt) {
		r.Args[3].Value.Kind = juno.Integer
	})},
	{"fewer arguments", "", edited(func(r *juno.QueryReceipt) { r.Args = r.Args[:8] })},
	{"dialect", "", edited(func(r *juno.QueryReceipt) { r.Settings["dialect"] = "juno" })},
	{"no dialect", "", edited(func(r *juno.QueryReceipt) { delete(r.Settings, "dialect") })},
	{"zone", "", edited(func(r *juno.QueryReceipt) { r.Settings["timezone"] = "UTC" })},
	{"unknown setting", "", edited(func(r *juno.QueryReceipt) { r.Settings["audited"] = "yes" })},
	{"empty setting", "", edited(func(r *juno.QueryReceipt) { r.Settings["database"] = "" })},
	{"a setting inside another", "", edited(func(r *juno.QueryReceipt) {
		r.Settings["dialect"] = "postgres', timezone = 'Asia/Tokyo"
		delete(r.Settings, "timezone")
	})},
	{"settings moved into the statement", "query-settings", edited(func(r *juno.QueryReceipt) {
		r.Settings, r.SQL = nil, "SET STATEMENT dialect = 'postgres', timezone = 'Asia/Tokyo', "+
			"user = 'o''x' FOR "+r.SQL
	})},
	{"index asked at", "", edited(func(r *juno.QueryReceipt) { r.At-- })},
	{"index", "", edited(func(r *juno.QueryReceipt) { r.Index++ })},
	{"time", "reading-position", edited(func(r *juno.QueryReceipt) { r.Header.Time++ })},
	{"previous hash", "", edited(func(r *juno.QueryReceipt) { r.Prev[0]++ })},
	{"another real position", "", func(v *queryVector) bool { v.moveTo(v.r.At - 1); return true }},
	{"another ledger is pinned", "", func(v *queryVector) bool {
		v.pinned = v.w.foreign
		return true
	}},
	{"another genesis with the same voters", "", func(v *queryVector) bool {
		other := *v.w.genesis
		other.Nonce[0]++
		v.r.Genesis, v.pinned = &other, juno.ClusterID{}
		return len(v.r.Epochs) == 0
	}},
	{"no signers", "", edited(func(r *juno.QueryReceipt) { r.Readings = nil })},
	{"f signers", "reading-count", func(v *queryVector) bool {
		v.r.Readings = v.r.Readings[1:]
		return len(v.r.Readings) > 0
	}},
	{"a signer twice", "reading-twice", func(v *queryVector) bool {
		v.r.Readings[len(v.r.Readings)-1] = v.r.Readings[0]
		return len(v.r.Readings) > 1
	}},
	{"a signature", "reading-signature", edited(func(r *juno.QueryReceipt) {
		r.Readings[0].Signature[0]++
	})},
	{"a key id", "", edited(func(r *juno.QueryReceipt) { r.Readings[0].Key[0]++ })},
	{"a missing epoch", "", (*queryVector).beforeLastChange},
	{"an edited membership", "", func(v *queryVector) bool {
		if len(v.r.Epochs) > 0 {
			v.r.Epochs[0].Entry.Time++
		}
		return len(v.r.Epochs) > 0
	}},
	{"no witnesses", "", func(v *queryVector) bool { v.witnesses = true; return true }},
	{"witnesses of another entry", "", func(v *queryVector) bool {
		v.r.Witnessed = v.w.seenUpTo(v.w.committed, 1)
		return true
	}},
}

// signedQueries have valid signatures: of nodes that sign what a client asks them, or of stolen
// keys.
var signedQueries = []queryCase{
	{"a local read", "query-at", resigned(func(r *juno.QueryReceipt) { r.At = 0 })},
	{"uncommitted writes", "query-argument", resigned(func(r *juno.QueryReceipt) {
		writes := query.Writes{Client: alice, Command: "AdjustAccount alice 9%1"}
		r.Args = writes.Attach(juno.Query{Args: r.Args}).Args
	})},
	{"settings in other case", "", resigned(func(r *juno.QueryReceipt) {
		r.Settings, r.SQL = nil, "\r\n sEt statement timezone='Asia/Tokyo' for SELECT 1"
	})},
	// The first byte of a row is also the kind of an integer, so these rows have one hash.
	{"rows of another width", "query-width", func(v *queryVector) bool {
		text, integer := juno.TextValue, juno.IntegerValue
		v.r.Columns = v.r.Columns[:1]
		v.r.Rows = [][]juno.Value{{text("x")}, {text("abcdef\x01")}}
		v.sign()
		cell := integer(int64(binary.BigEndian.Uint64([]byte("\x02\x07abcdef"))))
		v.r.Rows = [][]juno.Value{{text("x"), cell}, {}}
		return true
	}},
	{"a cell whose value no hash covers", "query-cell", resigned(func(r *juno.QueryReceipt) {
		r.Rows[0][2] = juno.TimeValue(5)
	})},
	{"read before the index", "query-index", resigned(func(r *juno.QueryReceipt) { r.At++ })},
	{"a first entry of another ledger", "query-first", func(v *queryVector) bool {
		v.moveTo(1)
		v.r.Prev = v.w.foreign
		return v.sign()
	}},
	{"an entry older than its epoch", "query-time", func(v *queryVector) bool {
		v.r.Header.Time = 0
		return v.r.Header.Term.Epoch() > 0 && v.sign()
	}},
	{"retired voters claim a real later entry", "query-epoch", func(v *queryVector) bool {
		return v.beforeLastChange() && v.sign()
	}},
	{"an entry of an epoch after its end", "", func(v *queryVector) bool {
		v.r.Header.Term = 0
		return len(v.r.Epochs) > 0 && v.r.Index >= v.epoch().first && v.sign()
	}},
	{"f retired voters invent a position", "", func(v *queryVector) bool {
		fits := inventedByRetired(v)
		v.r.Readings = v.r.Readings[1:]
		return fits && len(v.r.Readings) > 0
	}},
	{"f+1 retired voters invent a witnessed position", "", func(v *queryVector) bool {
		return inventedByRetired(v) && v.showWitnesses()
	}},
	{"a retired voter among today's", "", func(v *queryVector) bool {
		for _, m := range v.w.epochs[0].config.Voters {
			if now, votes := v.epoch().config.Voter(m.ID); !votes || now.Public != m.Public {
				v.r.Readings[0] = v.readingBy(m)
				return true
			}
		}
		return false
	}},
	{"an observer", "reading-voter", func(v *queryVector) bool {
		observers := v.epoch().config.Observers
		if len(observers) > 0 {
			v.r.Readings[0] = v.readingBy(observers[0])
		}
		return len(observers) > 0
	}},
	{"one voter signs as another", "", func(v *queryVector) bool {
		voters := v.epoch().config.Voters
		if len(v.r.Readings) > 1 {
			v.r.Readings[1] = v.readingBy(juno.Member{ID: voters[1].ID, Public: voters[0].Public})
		}
		return len(v.r.Readings) > 1
	}},
	{"one voter has other rows", "", func(v *queryVector) bool {
		v.r.Rows = v.r.Rows[1:]
		v.r.Readings[0] = v.readingBy(v.epoch().config.Voters[0])
		return len(v.r.Readings) > 1
	}},
	{"signed in a later epoch", "reading-epoch", func(v *queryVector) bool {
		return v.resignEach(v.w.cluster, func(by *juno.Reading) {
			by.Term = juno.TermOf(by.Term.Epoch()+1, 0)
		})
	}},
	{"signed for another ledger", "", func(v *queryVector) bool {
		return v.resignEach(v.w.foreign, func(*juno.Reading) {})
	}},
	// A node signs any nonce when it is asked for its position, also the hash of a question.
	{"the answer to a request for the position", "", func(v *queryVector) bool {
		v.r.Rows = nil
		return v.resignEach(v.w.cluster, func(by *juno.Reading) {
			by.Answer = rpc.CertificateHash(nil)
		})
	}},
}

// querySpellings change the text. Whatever is displayed must be signed, and have one spelling.
var querySpellings = []spelling{
	{"sorted keys", true, sortedKeys},
	{"UTF-16", true, inUTF16(binary.LittleEndian)},
	replaced(true, `^`, "\ufeff \r\n"),
	replaced(true, `\\u202e`, "\u202e"),
	replaced(true, `"at": (\d+)`, `"at": ${1}0e-1`),
	replaced(false, `receipt 1`, `receipt 2`),
	replaced(false, `query receipt`, `receipt`),
	replaced(false, `^`, hostileText),
	replaced(false, `"rows"`, `"\u001b[2J\u009b": 1, "\u001b[2J\u009b": 1, "rows"`),
	replaced(false, `"rows"`, `"note": "audited", "rows"`),
	replaced(false, `"rows"`, `"witnessed": null, "rows"`),
	replaced(false, `"rows"`, `"rows": [], "rows"`),
	replaced(false, `"rows"`, `"Rows": [], "rows"`),
	replaced(false, `"sql"`, `"sql": "SELECT 1", "s\u0071l"`),
	replaced(false, `"sql"`, `"rows_max": 4, "sql"`),
	replaced(false, `"dialect"`, `"dialect": "juno", "dialect"`),
	replaced(false, `"dialect"`, `"__proto__": "x", "dialect"`),
	replaced(false, `"name":"balance"`, `"name":"balance","currency":"USD"`),
	replaced(false, `"name": "who"`, `"name": "who", "note": ""`),
	replaced(false, `"type": "null"`, `"type": "any", "value": ""`),
	replaced(false, `"type": "null"`, `"type": "null", "value": "5"`),
	replaced(false, `"cluster": "\w{4}`, `"cluster": "0000`),
	replaced(false, `"hash": "\w{4}`, `"hash": "0000`),
	replaced(false, `"time": "20`, `"time": "19`),
	replaced(false, `"term": "`, `"term": "1`),
	replaced(false, `"node":"node`, `"node":"node9`),
	replaced(false, `"at": (\d+)`, `"at": "$1"`),
	replaced(false, `"12.50"`, `12.50`),
	replaced(false, `"12.50"`, `{"type":"amount","value":"12.50"}`),
	replaced(false, `"12.50"`, `["12.50"]`),
	replaced(false, `\["alice"`, `[{"type":"text","hex":"616c696365"}`),
	replaced(false, `"hex":"ff"`, `"hex":"ff","value":"bob"`),
	replaced(false, `"hex":"ff"`, `"hex":"FF"`),
	replaced(false, `"hex":"ff"`, `"hex":"ff","name":"x"`),
	replaced(false, `"true",`, `true,`),
	replaced(false, `"true",`, `{"type":"integer","value":"1"},`),
	replaced(false, `"true",`, `{"type":"boolean","value":"true"},`),
	replaced(false, `"false",`, `"yes",`),
	replaced(false, `"4",`, `4,`),
	replaced(false, `"4",`, `"04",`),
	replaced(false, `"4",`, `"+4",`),
	replaced(false, `"4",`, `"4\n",`),
	replaced(false, `"4",`, `"18446744073709551620",`),
	replaced(false, `"1e\+16"`, `"10000000000000001"`),
	replaced(false, `"-0.0"`, `"-1e-999"`),
	replaced(false, `"-Infinity"`, `"-1e999"`),
	replaced(false, `"-Infinity"`, `"-inf"`),
	replaced(false, `"NaN:\w+"`, `"NaN"`),
	replaced(false, `"1e\+16"`, `"NaN:4341c37937e08000"`),
	replaced(false, `1969-12-31T23:59:59.999Z`, `1970-01-01T00:59:59.999+01:00`),
	replaced(false, `59.999Z`, `59.9999Z`),
	replaced(false, `"NULL"`, `null`),
	replaced(false, `"NULL"`, `"\ud800"`),
}
