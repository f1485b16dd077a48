package forge

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"unicode/utf16"

	"juno"
	"juno/verify/files"
)

// spelling is another way to write a receipt.
type spelling struct {
	name  string
	same  bool // it has the same values, and must verify
	write func(text []byte) []byte
}

func replaced(same bool, from, to string) spelling {
	return spelling{fmt.Sprintf("%s as %.60q", from, to), same, func(text []byte) []byte {
		return regexp.MustCompile(from).ReplaceAll(text, []byte(to))
	}}
}

func inUTF16(order binary.AppendByteOrder, more ...byte) func([]byte) []byte {
	return func(text []byte) (out []byte) {
		for _, unit := range utf16.Encode([]rune("\ufeff" + string(text))) {
			out = order.AppendUint16(out, unit)
		}
		return append(out, more...)
	}
}

// sortedKeys writes a text as encoding/json does: compact, sorted, and with < and > escaped.
func sortedKeys(text []byte) []byte {
	var values any
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	if err := d.Decode(&values); err != nil {
		panic(err)
	}
	text, err := json.Marshal(values)
	if err != nil {
		panic(err)
	}
	return text
}

// spelledMessage is the message of the receipt that is written in every spelling.
const spelledMessage = "é/\U0001f600\ufffd\\ud800"

func spellings() []spelling {
	const index = `"index": (\d+)`
	all := []spelling{
		{"sorted keys", true, sortedKeys},
		{"UTF-16LE", true, inUTF16(binary.LittleEndian)},
		{"UTF-16BE", true, inUTF16(binary.BigEndian)},
		{"UTF-16 and a byte", false, inUTF16(binary.LittleEndian, ' ')},
		replaced(true, `\n`, "\r\n"),
		replaced(true, `^`, "\ufeff \n"),
		replaced(true, `"format"`, `"\u0066ormat"`),
		replaced(true, "é/\U0001f600\ufffd", `\u00E9\/\ud83d\uDE00\ufffd`),
		replaced(true, index, `"index": $1.000`),
		replaced(true, index, `"index": ${1}00E-2`),
		replaced(true, index, `"index": ${1}0.0e-01`),
		replaced(true, index, `"index": ${1}e+0`),
		replaced(true, `"expires": 0`, `"expires": -0.0e99999`),
		replaced(true, `"expires": 0`, `"expires": 0.`+strings.Repeat("0", 98)),
		replaced(false, `"expires": 0`, `"expires": 0.`+strings.Repeat("0", 99)),
		replaced(false, `"expires": 0`, `"expires": false`),
		replaced(false, `"expires": 0`, `"expires": 1e-400`),
		replaced(false, `"expires": 0`, `"expires": 18446744073709551616`),
		replaced(false, `"expires": 0`, `"expires": NaN`),
		replaced(false, index, `"index": $1.00000000000000000001`),
		replaced(false, index, `"index": ${1}e999999999`),
		replaced(false, index, `"index": -$1`),
		replaced(false, index, `"index": 0$1`),
		replaced(false, index, `"index": "$1"`),
		replaced(false, `^`, "\ufeff\ufeff"),
		replaced(false, "\ufffd", `\ud800`),
		replaced(false, "\ufffd", `\udc00`),
		replaced(false, "\ufffd", "\xff"),
		replaced(false, `"links": \[\]`, `"links": {}`),
		replaced(false, `"links": \[\]`, `"links": ""`),
		replaced(false, `"links": \[\]`, `"links": [[[[[]]]]]`),
		replaced(false, `"links": \[\]`, `"links": [,]`),
		replaced(false, `"code": "",`, ``),
		replaced(false, `"code": ""`, `"code": []`),
		replaced(false, `"status"`, `"Status"`),
		replaced(false, `"format"`, `"__proto__": {}, "format"`),
		replaced(false, `"status": ("\w+")`, `"st\u0061tus": $1, "status": $1`),
	}
	for _, key := range []string{"format", "previous_hash", "request", "status", "node", "term"} {
		all = append(all, replaced(false, `("`+key+`": .*,)\n`, "$1 $1\n"))
	}
	return all
}

// eachSpelling yields one receipt with a proven result in every spelling.
func eachSpelling(t *testing.T, yield func(s spelling, text []byte, out *outcome)) {
	t.Helper()
	var text []byte
	c := ruleForgery{"spelling", aReceipt, answered(func(_ *forger, r *juno.Receipt) bool {
		r.Result.Message, r.Answers[0].Result.Message = spelledMessage, spelledMessage
		c, err := juno.ParseCommand(r.Entry.Payload)
		return err == nil && c.Expires == 0 && len(r.Headers) == 0 &&
			r.Result.Status == juno.StatusOK
	})}
	c.try(t, "", func(f *forger, _ func() *outcome) bool {
		text, _ = f.p.receiptText() // without a text, no spelling below fits
		return false
	})
	for _, s := range spellings() {
		other := s.write(text)
		if bytes.Equal(other, text) {
			t.Fatalf("%s does not fit the receipt", s.name)
		}
		yield(s, other, judgeText(other, files.Options{}))
	}
}

// TestSpellings: a receipt verifies if and only if it has kept its values, each once.
func TestSpellings(t *testing.T) {
	eachSpelling(t, func(s spelling, _ []byte, out *outcome) {
		if out.verified != s.same {
			t.Errorf("%s: %s", s.name, out)
		}
	})
}

func TestOpinionsOnSpellings(t *testing.T) {
	others := newOpinions(t)
	eachSpelling(t, func(s spelling, text []byte, out *outcome) {
		for _, said := range others.on(t, "receipt/", text) {
			if why := difference(out, said); why != "" {
				t.Errorf("%s: %s", s.name, why)
			}
		}
	})
}
