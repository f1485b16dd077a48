package gateway

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"juno/internal/write/typed"
)

const twoPostings = `"postings":[{"account":"a","debit":"1.50","currency":"USD"},` +
	`{"account":"b","credit":"1.50","currency":"USD"}]`

// validEntries have every type, and every field of each.
var validEntries = []string{
	`{"id":"pay-1","reference":"pay-1","date":"2024-01-31","tags":{"at":"10:00"},` +
		twoPostings + `}`,
	`{"type":"command","text":"Post id \"pay-1\" ref \"pay-1\" date 2024-01-31 tag \"at\" ` +
		`\"10:00\" debit \"a\" 1.50 USD, credit \"b\" 1.50 USD"}`,
	`{ "memo" : "K\u00e4ufe \"ä\" \\ \/ \ud83d\ude00 \ufffd ` + "\ufffd" + ` <&>", "force": true,` +
		`"tags":{"type":"refund","Index":""},"reference":"r","date":null,` + twoPostings + `}`,
	`{"tags":{"type":"void"},` + twoPostings + `,"\u0074ype":"post","expect":[{"account":"a",` +
		`"currency":"USD","version":7},{"account":"b","currency":"USD","balance_min":"-1",` +
		`"balance_max":"9","available_min":"0"}]}`,
	`{"type":"reverse","reverses":"r","of":"app","index":12,"force":false,"tags":null}`,
	`{"type":"refund","payment_id":"pay-1","reference":"back","amount":"1","currency":"USD"}`,
	`{"type":"tag","entry":"r","key":"k","value":""}`,
	`{"type":"post_pending","reference":"h","for":"7 days","holder":"shop",` + twoPostings + `}`,
	`{"type":"post_pending","reference":"h","until":"2030-01-01T00:00:00Z","scheduled":true,` +
		twoPostings + `}`,
	`{"entry":"h","keep":true,"reference":"c",` + twoPostings + `,"type":"capture"}`,
	`{"type":"adjust","entry":"h","reference":"more","amount":"2","currency":"USD"}`,
	`{"type":"void","entry":"h","expect":[]}`,
	`{"type":"open_account","name":"a","owner":"app","kind":"asset","floor":{"USD":"-5"},` +
		`"ceiling":"none","currencies":["USD"],"if_not_exists":true}`,
	`{"type":"set_account","name":"a","status":"blocked","floor":null,"currencies":"any"}`,
}

// entryMistakes are inserted into entries, or replace their tokens.
var entryMistakes = strings.Fields(`" \ , : { } [ ] {} [] [{}] [null] null true 0 1 -1 1.0 1e2 ` +
	`18446744073709551615 18446744073709551616 1e999 01 "" "0" "type" "Type" "MEMO" "\u006demo" ` +
	`"poſtings" "Key" "type":"post", "memo":"m", "Memo":"m", "debit":null, "a":"b", "a":1, ` +
	`{"a":null} {"a":"b","\u0061":"c"} \ud83d \ude00 \ud83d\u0041 \ufffd \uFFFD \u0000 \u12 \x ` +
	"\xff \xc3 \xed\xa0\x80 \x01 \x7f \ufffd \ufeff")

var jsonToken = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|\w+|\S`)

// readAsReleased reads the entries of a body as release 0.8.0 does, with package json alone.
func readAsReleased(e *entryReader, visit func(typed.Write)) error {
	if err := e.want(json.Delim('[')); err != nil {
		return err
	}
	i := 0
	for ; e.More(); i++ {
		var text json.RawMessage
		if err := e.Decode(&text); err != nil {
			return atEntry(i, e.unreadable(err))
		}
		e.limit.N = bodyBytesMax
		body, err := decodeEntry(text)
		if err != nil {
			return atEntry(i, err)
		}
		write, err := validWrite(body, e.keyed)
		if err != nil {
			return atEntry(i, err)
		}
		visit(write)
		if err := new(typed.Batch).Add(write); err != nil {
			return tooLarge(err)
		}
	}
	if err := e.want(json.Delim(']'), json.Delim('}'), nil); err != nil || i > 0 {
		return err
	}
	return bad("entries: a batch has at least one", "")
}

func readAsToday(e *entryReader, visit func(typed.Write)) error {
	unlimited := &place{memory: new(requestMemory), release: func() {}}
	_, err := e.entries(unlimited, func(_ int, write typed.Write) (typed.Write, error) {
		visit(write)
		return write, nil
	})
	return err
}

// batchReading is everything that a client can learn from the way in which a body is read.
type batchReading struct {
	commands []string
	refusal  string
}

// readBatchWith reads a body. entries is its part after {"entries":.
func readBatchWith(
	read func(*entryReader, func(typed.Write)) error, entries io.Reader,
) (r batchReading) {
	e := newEntryReader(io.MultiReader(strings.NewReader(`{"entries":`), entries))
	_ = e.want(json.Delim('{'), "entries") // they are there
	err := read(&e, func(w typed.Write) { r.commands = append(r.commands, w.Command().Text) })
	if err != nil {
		p := problemOf(err)
		text, _ := json.Marshal(p)
		r.refusal = fmt.Sprint(p.Status, string(text))
	}
	return r
}

// compareWithReleased reads a body in both ways, and reports whether it is accepted. delivery
// chooses whether the body arrives at once or byte by byte, and whether the connection then fails.
func compareWithReleased(t *testing.T, entries string, delivery uint8) bool {
	open := func() io.Reader {
		var r io.Reader = strings.NewReader(entries)
		switch delivery % 8 {
		case 1:
			r = iotest.OneByteReader(r)
		case 2:
			r = iotest.DataErrReader(r)
		case 3:
			r = io.MultiReader(r, iotest.ErrReader(errors.New("connection reset")))
		}
		return r
	}
	got, want := readBatchWith(readAsToday, open()), readBatchWith(readAsReleased, open())
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("%.2000q, delivery %d:\ngot  %.2000q\nwant %.2000q", entries, delivery, got, want)
	}
	return got.refusal == ""
}

// Without this test, a change could send every entry through the slow path unnoticed.
func TestValidEntriesAreDecodedByTheTokenizer(t *testing.T) {
	var d entryDecoder
	types := map[reflect.Type]bool{}
	for _, text := range validEntries {
		body := d.decode([]byte(text))
		if body == nil || !compareWithReleased(t, "["+text+"]}", 0) {
			t.Errorf("%s is not accepted", text)
		}
		types[reflect.TypeOf(body)] = true
	}
	for name, empty := range writeTypes {
		if !types[reflect.TypeOf(empty())] {
			t.Errorf("validEntries lacks the type %s", name)
		}
	}
}

// changeEntry makes one random change to the JSON of an entry, and takes its material from donor.
func changeEntry(r *rand.Rand, text, donor string) string {
	pick := func(text string) (start, end int) {
		tokens := jsonToken.FindAllStringIndex(text, -1)
		token := tokens[r.IntN(len(tokens))]
		return token[0], token[1]
	}
	start, end := pick(text)
	mistake := entryMistakes[r.IntN(len(entryMistakes))]
	switch r.IntN(6) {
	case 0:
		return text[:start] + mistake + text[end:]
	case 1:
		at := start + r.IntN(end-start)
		return text[:at] + mistake + text[at:]
	case 2:
		return text[:start] + strings.ToUpper(text[start:end]) + text[end:]
	case 3:
		from, to := pick(donor)
		return text[:start] + donor[from:to] + text[end:]
	}
	// Add a field of the donor to the entry or to one of its objects, perhaps with another value.
	var fields map[string]json.RawMessage
	_ = json.Unmarshal([]byte(donor), &fields) // the donor is valid
	names := slices.Sorted(maps.Keys(fields))
	name := names[r.IntN(len(names))]
	value := [...]string{string(fields[name]), "null", mistake}[r.IntN(3)]
	at := strings.LastIndexByte(text[:start], '{') + 1
	return fmt.Sprintf("%s%q: %s,%s", text[:at], name, value, text[at:])
}

func TestBatchesAreReadAsReleased(t *testing.T) {
	r, accepted, rounds := rand.New(rand.NewPCG(1, 2)), 0, 3000
	valid := func() string { return validEntries[r.IntN(len(validEntries))] }
	for range rounds {
		entries := []string{valid(), valid()}[:1+r.IntN(2)]
		changed := &entries[r.IntN(len(entries))]
		for range 1 + r.IntN(4)/3 {
			*changed = changeEntry(r, *changed, valid())
		}
		body := "[" + strings.Join(entries, ", ") + "]}"
		switch r.IntN(16) {
		case 0:
			body = body[:r.IntN(len(body))]
		case 1:
			body = changeEntry(r, body, valid())
		}
		if compareWithReleased(t, body, uint8(r.IntN(8))) {
			accepted++
		}
	}
	if accepted < rounds/10 {
		t.Errorf("only %d of %d bodies are accepted", accepted, rounds)
	}
}

func TestLongAndDeepEntriesAreReadAsReleased(t *testing.T) {
	entry := validEntries[0]
	padded := func(bytes int) string { return "{" + strings.Repeat(" ", bytes) + entry[1:] }
	nested := func(depth int) string {
		return `{"tags":` + strings.Repeat("[", depth) + strings.Repeat("]", depth) + "}"
	}
	for _, second := range []string{
		padded(bodyBytesMax - len(entry) - 1), padded(bodyBytesMax + 8192), nested(9999),
		nested(10_000),
	} {
		compareWithReleased(t, "["+entry+","+second+","+entry+"]}", 0)
	}
}

func FuzzBatchEntries(f *testing.F) {
	for i, entry := range validEntries {
		f.Add("["+entry+"]}", uint8(i))
	}
	for _, body := range []string{
		`[]}`, `[,]}`, `[1]}`, `[{}`, `[{},]}`, `[{"memo":"a","memo":"b"}]}`,
		`[{"Memo":"m"}]}`, `[{"memo":"\ud83d"}]}`, `[{"tags":{"a":null}}]}`,
		"[{\"memo\":\"\xff\"}]}", `[{"type":"reverse","index":18446744073709551616}]}`,
		`[{"type":"void","entry":"h"} {}]}`, `[{"type":"void","entry":"h"}],"more":1} x`,
		`[{"type":"void","entry":"h","expect":[{"balance_min":[ "<" ]}]}]}`,
	} {
		f.Add(body, uint8(0))
	}
	f.Fuzz(func(t *testing.T, entries string, delivery uint8) {
		compareWithReleased(t, entries, delivery)
	})
}

// BenchmarkReadEntries measures the way from JSON to commands, for a thousand entries at a time.
func BenchmarkReadEntries(b *testing.B) {
	for i, kind := range []string{"postings", "command"} {
		body := "[" + strings.Repeat(validEntries[i]+",", 999) + validEntries[i] + "]}"
		for j, read := range []func(*entryReader, func(typed.Write)) error{
			readAsReleased, readAsToday,
		} {
			b.Run(kind+[]string{"/json", "/tokenizer"}[j], func(b *testing.B) {
				for b.Loop() {
					if r := readBatchWith(read, strings.NewReader(body)); r.refusal != "" {
						b.Fatal(r.refusal)
					}
				}
			})
		}
	}
}
