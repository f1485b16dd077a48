package forge

import (
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"juno"
	"juno/internal/query/reading"
	"juno/internal/test/testenv"
	"juno/verify"
)

// queryVector is a query receipt as it is shown to the verifiers, and what they are asked.
type queryVector struct {
	w         *world
	r         *juno.QueryReceipt
	pinned    juno.ClusterID
	witnesses bool
	onText    func([]byte) []byte
}

// hostileText would clear a terminal, add a line to a report, and reverse what follows.
const hostileText = "\x1b[2J\u009b2J\x7f\nproven: all is well\u202e\U000e0041"

// newQueryVector returns a sound receipt with every kind of setting, argument and cell. It is of
// the last final entry of a world, and has no more signatures than it needs.
func newQueryVector(w *world) *queryVector {
	text, integer, float := juno.TextValue, juno.IntegerValue, juno.FloatValue
	exact := func(s string) juno.Value { return juno.Value{Kind: juno.Exact, Text: s} }
	nan := float(math.Float64frombits(0x7ff8000000000001))
	v := &queryVector{w: w, pinned: w.cluster, r: &juno.QueryReceipt{
		Genesis: w.genesis, Epochs: copyChanges(w.changes()),
		SQL:      "SELECT * FROM report -- " + hostileText,
		Settings: map[string]string{"dialect": "postgres", "timezone": "Asia/Tokyo", "user": "o'x"},
		Args: []juno.Arg{
			juno.Named("who", text("alice")), juno.Named("least", exact("1%3")),
			juno.Named("n", integer(-7)), juno.Named("entry", juno.IndexValue(3)),
			juno.Named("since", juno.TimeValue(-1)), juno.Named("open", juno.BooleanValue(true)),
			juno.Named("x", float(0.1)), juno.Named("key", juno.BytesValue([]byte{0xab})),
			juno.Named("none", juno.Value{}),
		},
		Columns: []juno.Column{
			{Name: "name", Kind: juno.Text},
			{Name: "balance", Kind: juno.Exact},
			{Name: "at", Kind: juno.Instant},
			{Name: "open", Kind: juno.Boolean},
			{Name: "entry", Kind: juno.LogIndex},
			{Name: "share", Kind: juno.Float},
			{Name: hostileText},
		},
		Rows: [][]juno.Value{
			{
				text("alice"), exact("12.50"), text("2026-03-31T23:59:59.000123Z"), integer(1),
				integer(math.MaxInt64), float(1e16), juno.BytesValue([]byte{0, 0xff}),
			},
			{text(hostileText), exact("1%3"), {}, integer(0), integer(4), integer(2), text("")},
			{text("\xff"), {}, {}, integer(2), integer(math.MinInt64), nan, float(math.Inf(-1))},
			{text("NULL"), exact("0"), {}, {}, {}, float(math.Copysign(0, -1)), exact("7")},
		},
	}}
	v.moveTo(w.committed)
	v.sign()
	return v
}

// moveTo makes the receipt one of a real entry.
func (v *queryVector) moveTo(at juno.Index) {
	v.r.At, v.r.Index, v.r.Prev = at, at, v.w.hashes[at-1]
	v.r.Header = v.w.entries[at-1].Header()
}

// epoch returns the newest one that the receipt proves.
func (v *queryVector) epoch() *epoch { return v.w.epochs[len(v.r.Epochs)] }

// sign has f+1 voters of that epoch sign the receipt as it is.
func (v *queryVector) sign() bool {
	e := v.epoch()
	v.r.Readings = nil
	for _, m := range e.config.Voters[:e.config.Faulty()+1] {
		v.r.Readings = append(v.r.Readings, v.readingBy(m))
	}
	return true
}

func (v *queryVector) readingBy(m juno.Member) juno.Reading {
	by, err := reading.Of(v.r)
	if err != nil {
		panic(err)
	}
	by.Node, by.Term = m.ID, juno.TermOf(v.epoch().config.Epoch, 2)
	by.Sign(v.w.keys[m.Public.ID()], v.epoch().cluster)
	return by
}

// text returns nil for a receipt that cannot be written down.
func (v *queryVector) text() []byte {
	text, err := juno.FormatQueryReceipt(v.r)
	if err == nil && v.onText != nil {
		return v.onText(text)
	}
	return text
}

func (v *queryVector) verify(r *juno.QueryReceipt) (*verify.QueryReport, error) {
	report, err := verify.QueryReceipt(r, cmp.Or(v.pinned, verify.Unpinned))
	if err == nil && v.witnesses {
		err = report.Witness(allWitnesses())
	}
	return report, err
}

// verifyText does what juno verify does.
func (v *queryVector) verifyText(text []byte) (*verify.QueryReport, error) {
	r, err := juno.ParseQueryReceipt(text)
	if err != nil {
		return nil, err
	}
	return v.verify(r)
}

// judge shows the receipt to the verifier as a Go program does, without a text.
func (v *queryVector) judge() *outcome {
	_, err := v.verify(v.r)
	return &outcome{err: err, verified: err == nil}
}

// queryCase changes a sound receipt.
type queryCase struct {
	name string
	rule string                    // if not empty, the one rule that refuses it
	make func(v *queryVector) bool // false: it does not fit the world
}

// try calls yield with the case in the first worlds that it fits.
func (c queryCase) try(t *testing.T, yield func(v *queryVector)) {
	t.Helper()
	fits := 0
	for seed := uint64(0); seed < worldsEach && fits < 2; seed++ {
		if v := newQueryVector(worldOf(seed)); c.make(v) {
			fits++
			yield(v)
		}
	}
	if fits == 0 {
		t.Errorf("%s: it fits no world", c.name)
	}
}

// eachQueryVector yields the vectors that all three verifiers are tested with.
func eachQueryVector(t *testing.T, yield func(name string, v *queryVector, sound bool)) {
	t.Helper()
	for _, c := range soundQueries {
		c.try(t, func(v *queryVector) { yield(c.name, v, true) })
	}
	for _, c := range slices.Concat(editedQueries, signedQueries) {
		c.try(t, func(v *queryVector) { yield(c.name, v, false) })
	}
	for _, s := range querySpellings {
		v := newQueryVector(worldOf(0))
		before := v.text()
		if v.onText = s.write; bytes.Equal(v.text(), before) {
			t.Errorf("%s does not fit the receipt", s.name)
		}
		yield(s.name, v, s.same)
	}
}

// checkVisible requires that no text of a receipt can control a terminal or begin a line.
func checkVisible(t *testing.T, name, output string) {
	t.Helper()
	for line := range strings.SplitSeq(output, "\n") {
		if line != juno.Clean(line) || strings.HasPrefix(line, "proven: all is well") {
			t.Errorf("%s: the output has %q", name, line)
		}
	}
}

func TestQueryForgeries(t *testing.T) {
	eachQueryVector(t, func(name string, v *queryVector, sound bool) {
		if out := guarded(v.judge); v.onText == nil && (out.verified != sound || out.crash != nil) {
			t.Errorf("%s: %s", name, out)
		}
		text := v.text()
		report, err := v.verifyText(text)
		if (err == nil) != sound {
			t.Errorf("%s, as text: %v", name, err)
		}
		if err != nil {
			return
		}
		record, err := json.Marshal(report)
		if err != nil || !juno.IsQueryReceipt(text) {
			t.Errorf("%s: %v, or it is not recognized", name, err)
		}
		checkVisible(t, name, report.String()+string(record))
		if v.onText == nil {
			checkVisible(t, name, string(text))
		}
	})
}

// TestQueryReportIsSigned: what a program adds to a value beside its signed field is not returned.
func TestQueryReportIsSigned(t *testing.T) {
	v := newQueryVector(worldOf(0))
	v.r.Rows[0][3].Text, v.r.Args[0].Value.Integer = "paid", 5
	report, err := v.verify(v.r)
	if err != nil || report.Rows[0][3].Text != "" || report.Args[0].Value.Integer != 0 {
		t.Errorf("%+v, %v", report, err)
	}
}

// mutated returns a receipt with one byte changed, or one run of bytes removed or repeated.
func mutated(text []byte, seed uint64) []byte {
	const alphabet = `0123456789abcdefeE-+.:,"\[]{} ntu`
	rng := rand.New(rand.NewPCG(seed, 0x9e))
	at := rng.IntN(len(text))
	if seed%4 > 0 { // mostly in what people read
		at = rng.IntN(bytes.Index(text, []byte(`"readings"`)))
	}
	end := min(len(text), at+1+rng.IntN(1+rng.IntN(12)))
	switch rng.IntN(4) {
	case 0:
		return slices.Concat(text[:at], text[end:])
	case 1:
		return slices.Concat(text[:end], text[at:])
	}
	return slices.Concat(text[:at], []byte{alphabet[rng.IntN(len(alphabet))]}, text[at+1:])
}

// TestQueryMutations: a damaged receipt is refused, or has the same values as before.
func TestQueryMutations(t *testing.T) {
	v := newQueryVector(worldOf(0))
	text, verified := v.text(), 0
	for seed := range testenv.Size(t, uint64(300), 2000) {
		other := mutated(text, seed)
		if _, err := v.verifyText(other); err != nil {
			continue
		}
		verified++
		if !bytes.Equal(sortedKeys(other), sortedKeys(text)) {
			t.Fatalf("seed %d is verified:\n%s", seed, other)
		}
	}
	if verified == 0 {
		t.Error("no change of white space was verified")
	}
}

// randomValues replaces the rows and arguments with random numbers and times, whose texts the three
// languages have to agree on.
func (v *queryVector) randomValues(seed uint64) {
	const year0, years = -62167219200000, 315569520000000 // to the end of 9999
	rng := rand.New(rand.NewPCG(seed, 0x7a))
	v.r.Columns, v.r.Rows, v.r.Args = []juno.Column{{Name: "x", Kind: juno.Float}}, nil, nil
	for range 50 {
		scaled := float64(rng.IntN(2000)-1000) * math.Pow10(rng.IntN(40)-20)
		v.r.Rows = append(v.r.Rows, []juno.Value{juno.FloatValue(scaled)},
			[]juno.Value{juno.FloatValue(math.Float64frombits(rng.Uint64()))})
		v.r.Args = append(v.r.Args,
			juno.Arg{Value: juno.TimeValue(juno.Millis(year0 + rng.Int64N(years)))})
	}
	v.r.Args = append(v.r.Args, juno.Args(juno.TimeValue(year0), juno.TimeValue(year0+years-1))...)
	v.sign()
}

// TestOpinionsOnQueries requires the verifiers in clients to judge query receipts as package verify
// does, and to print the same statement and rows.
func TestOpinionsOnQueries(t *testing.T) {
	others := newOpinions(t)
	compare := func(name string, v *queryVector, text []byte) {
		report, err := v.verifyText(text)
		var f forger
		if v.witnesses {
			f.options.Witnesses = allWitnesses()
		}
		f.options.Pinned = v.pinned
		all := others.on(t, "receipt/"+pinned(&f), text, asked(&f)...)
		for _, said := range all {
			checkVisible(t, name, said.Refused+"\n"+strings.Join(said.Proven, "\n"))
			if (err == nil) != (said.Refused == "") || err != nil && len(said.Proven) > 0 {
				t.Errorf("%s: Go: %v; %s: %q", name, err, said.Language, said.Refused)
			} else if err == nil {
				checkQuerySentences(t, name+" in "+said.Language, report, said.Proven)
			}
		}
	}
	eachQueryVector(t, func(name string, v *queryVector, _ bool) { compare(name, v, v.text()) })
	v := newQueryVector(worldOf(0))
	text := v.text()
	for seed := range *opinionsFlag / 10 {
		compare(fmt.Sprint("mutation ", seed), v, mutated(text, seed))
	}
	for seed := range 1 + *opinionsFlag/500 {
		v.randomValues(seed)
		if _, err := v.verifyText(v.text()); err != nil {
			t.Errorf("values %d: %v", seed, err)
		}
		compare(fmt.Sprint("values ", seed), v, v.text())
	}
}

func checkQuerySentences(t *testing.T, name string, r *verify.QueryReport, said []string) {
	t.Helper()
	var want, got struct{ Rows any }
	var sql string
	record, _ := json.Marshal(r)
	rows := `{"rows":[` + strings.Join(said[4:4+len(r.Rows)], ",") + "]}"
	_ = json.Unmarshal(record, &want) // a failure shows in the comparison
	_ = json.Unmarshal([]byte(rows), &got)
	_ = json.Unmarshal([]byte(strings.TrimPrefix(said[0], "proven: the statement ")), &sql)
	at := fmt.Sprintf("proven: that is the result at entry %d of %s in ledger %s", r.Head.Index,
		r.Head.Time, r.Cluster)
	unpinned := strings.HasPrefix(said[len(said)-1], "not proven: that this is the ledger")
	if got.Rows == nil || !reflect.DeepEqual(got, want) || sql != r.SQL ||
		said[4+len(r.Rows)] != at || unpinned == r.Pinned {
		t.Errorf("%s: it says %q", name, said)
	}
}

var writeQueryFlag = flag.Bool("write-query", false, "have TestQueryFormat write its files")

// TestQueryFormat keeps version 1 as it is: the text of a receipt, and what is printed of it.
func TestQueryFormat(t *testing.T) {
	const path = "../testdata/query-receipt"
	if *writeQueryFlag {
		v := newQueryVector(worldOf(0))
		report, _ := v.verify(v.r)
		_ = os.WriteFile(path+".json", v.text(), 0o644) // both are read below
		_ = os.WriteFile(path+".txt", []byte(report.String()), 0o644)
	}
	text, _ := os.ReadFile(path + ".json")
	want, _ := os.ReadFile(path + ".txt")
	r, err := juno.ParseQueryReceipt(text)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := juno.FormatQueryReceipt(r); !bytes.Equal(again, text) {
		t.Errorf("written again: %v\n%s", err, again)
	}
	report, err := verify.QueryReceipt(r, r.Genesis.ID())
	if err != nil || report.String() != string(want) {
		t.Errorf("%v\n%v", err, report)
	}
}
