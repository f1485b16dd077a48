package rpc

import (
	"math"

	"juno"
	"juno/internal/query"
)

// argBytesMin is the size of the shortest encoded argument: an empty name and the kind NULL.
const argBytesMin = 2

// decodeArgs decodes the arguments of a query, as reading.AppendArgs wrote them, and fails unless
// query.CheckArgs accepts them. A query inside a SQL transaction must see the transaction's
// uncommitted writes. The client sends those as a further, last argument named query.WritesArg,
// which has a separate, larger size limit.
func decodeArgs(d *juno.Decoder) []juno.Arg {
	n := d.Count(juno.ArgsMax + 1)
	if n*argBytesMin > d.Rest() {
		d.Fail("%d arguments in %d bytes", n, d.Rest())
	}
	if n == 0 || d.Err() != nil {
		return nil
	}
	args := make([]juno.Arg, n)
	left := juno.ArgsBytesMax // bytes left for names, texts and blobs; CheckArgs counts all
	for i := 0; i < n && d.Err() == nil; i++ {
		a := &args[i]
		a.Name = d.Text(juno.ArgNameBytesMax)
		if left = max(0, left-len(a.Name)); i == n-1 && a.Name == query.WritesArg {
			left = query.WritesBytesMax
		}
		a.Value = decodeArg(d, left)
		left -= len(a.Value.Text) + len(a.Value.Blob)
	}
	if d.Err() == nil {
		if err := query.CheckArgs(args); err != nil {
			d.Fail("%v", err)
		}
	}
	return args
}

// decodeArg reads the value of one argument. A text or a blob may have at most most bytes.
func decodeArg(d *juno.Decoder, most int) (v juno.Value) {
	// An argument may have any kind up to the last one, juno.Instant. A cell of a result may not.
	switch v.Kind = decodeKind(d, juno.Instant); v.Kind {
	case juno.Integer, juno.LogIndex, juno.Instant:
		v.Integer = int64(d.U64())
	case juno.Boolean:
		v.Integer = int64(d.U8())
	case juno.Float:
		v.Float = math.Float64frombits(d.U64())
	case juno.Text, juno.Exact:
		v.Text = d.Text(most)
	case juno.Blob:
		v.Blob = d.Bytes(most)
	}
	return v
}
