package juno

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	textunicode "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Applications store receipts in databases and pass them through JSON libraries, so a receipt is
// compared by its values, not by its spelling. This file reads those values, and refuses what two
// JSON parsers could read differently: duplicate keys, invalid Unicode and inexact numbers.

const (
	// receiptDepthMax bounds the nesting of objects and arrays: entry.command.cosigners has 4.
	receiptDepthMax = 4
	// receiptNumberBytesMax bounds the spelling of a number, whose value has at most 20 digits.
	receiptNumberBytesMax = 100
)

// receiptSyntax is the JSON that one kind of receipt may have.
type receiptSyntax struct {
	fieldsMax int  // the most fields and list elements
	nulls     bool // whether null is allowed
}

var (
	entryReceiptSyntax = receiptSyntax{fieldsMax: receiptFieldsMax}
	// A query receipt may have null cells. A cell that states its type counts as two fields.
	queryReceiptSyntax = receiptSyntax{receiptFieldsMax + 2*QueryReceiptCellsMax, true}
)

// same returns an error unless text has the same JSON values as canonical. got holds the parsed
// values of text.
func (s receiptSyntax) same(text []byte, got any, canonical []byte) error {
	if bytes.Equal(text, canonical) {
		return nil
	}
	want, err := s.values(canonical)
	if err != nil {
		return receiptError("%w: %w", ErrMalformed, err)
	}
	if at := valueDifference("", got, want); at != "" {
		return receiptError("%w: it differs from what was written at %s", ErrMalformed, at)
	}
	return nil
}

// values parses a JSON text into map[string]any, []any, string, uint64 and nil.
func (s receiptSyntax) values(text []byte) (any, error) {
	text, err := toUTF8(text)
	if err != nil {
		return nil, err
	}
	// Count before parsing, so that a text of many tiny fields cannot exhaust memory.
	if n := countFields(text); n > s.fieldsMax {
		return nil, fmt.Errorf("%d fields, at most %d", n, s.fieldsMax)
	}
	if !json.Valid(text) {
		return nil, syntaxError(text)
	}
	r := valueReader{text: string(text), nulls: s.nulls}
	value, err := r.value(0)
	if err != nil {
		return nil, err
	}
	return value, checkSurrogates(text)
}

// syntaxError explains why a text is not valid JSON.
func syntaxError(text []byte) error {
	err := json.NewDecoder(bytes.NewReader(text)).Decode(new(json.RawMessage))
	switch {
	case err == nil:
		return errors.New("text after the end of the JSON value")
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return errors.New("unexpected end of JSON input")
	}
	return err
}

// toUTF8 removes a byte order mark, and converts the UTF-16 that one announces: Windows PowerShell
// writes redirected output that way. Damaged UTF-16 becomes U+FFFD, which a signed text can have
// too. So it is left to the parser and the signatures to refuse a text that has changed.
func toUTF8(text []byte) ([]byte, error) {
	text, _, err := transform.Bytes(textunicode.BOMOverride(transform.Nop), text)
	if err != nil || !utf8.Valid(text) {
		return nil, errors.New("invalid UTF-8")
	}
	return text, nil
}

// countFields returns how many fields and elements of lists a JSON text has, by its commas outside
// of strings.
func countFields(text []byte) int {
	n, inside := 1, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"':
			inside = !inside
		case c == '\\' && inside:
			i++
		case c == ',' && !inside:
			n++
		}
	}
	return n
}

// checkSurrogates refuses, in valid JSON, the escape of half a surrogate pair. encoding/json reads
// it as U+FFFD, and some other parsers do not.
func checkSurrogates(text []byte) error {
	const escapeBytes = len(`\ud800`)
	// unit returns the UTF-16 code unit of the \u escape at an offset, or 0 if none begins there.
	unit := func(at int) rune {
		if !bytes.HasPrefix(text[at:], []byte(`\u`)) {
			return 0
		}
		n, _ := strconv.ParseUint(string(text[at+2:at+escapeBytes]), 16, 16) // the JSON is valid
		return rune(n)
	}
	for i := 0; i < len(text); i++ {
		if text[i] != '\\' {
			continue
		}
		switch first := unit(i); {
		case !utf16.IsSurrogate(first):
			i++ // skip the escaped character, which may be a backslash
		case utf16.DecodeRune(first, unit(i+escapeBytes)) == unicode.ReplacementChar:
			return fmt.Errorf("unpaired surrogate %s", text[i:i+escapeBytes])
		default:
			i += 2*escapeBytes - 1
		}
	}
	return nil
}

// valueReader reads the values of a text that json.Valid has accepted. json.Unmarshal would hide
// duplicate keys, and json.Decoder.Token takes ten times as long.
type valueReader struct {
	text string
	// at is the offset in text of the next byte to read.
	at    int
	nulls bool
	// elements is a stack of the elements of all unfinished arrays. It lets array allocate each
	// result once, at its final size.
	elements []any
}

// peek returns the first byte of the next token. Separators carry no information in valid JSON.
func (r *valueReader) peek() byte {
	for c := r.text[r.at]; c <= ' ' || c == ',' || c == ':'; c = r.text[r.at] {
		r.at++
	}
	return r.text[r.at]
}

// value reads one value that stands inside depth objects and arrays.
func (r *valueReader) value(depth int) (any, error) {
	first := r.peek()
	switch {
	case first == '"':
		return r.quoted()
	case first != '{' && first != '[':
		return r.literal()
	case depth == receiptDepthMax:
		return nil, fmt.Errorf("nested more than %d levels deep", receiptDepthMax)
	}
	r.at++
	if first == '{' {
		return r.object(depth + 1)
	}
	return r.array(depth + 1)
}

// literal reads a number, or null where that is allowed.
func (r *valueReader) literal() (any, error) {
	word := r.text[r.at:]
	if end := strings.IndexAny(word, ",]} \t\r\n"); end >= 0 {
		word = word[:end]
	}
	r.at += len(word)
	switch {
	case word == "null" && r.nulls:
		return nil, nil
	case word == "null" || word == "true" || word == "false":
		return nil, fmt.Errorf("true, false or null before byte %d: a receipt has none", r.at)
	}
	return exactInteger(word)
}

// quoted reads a string. It leaves one with escapes to encoding/json.
func (r *valueReader) quoted() (string, error) {
	rest, end, escaped := r.text[r.at:], 1, false
	for ; rest[end] != '"'; end++ {
		if rest[end] == '\\' {
			end, escaped = end+1, true
		}
	}
	r.at += end + 1
	if !escaped {
		return rest[1:end], nil
	}
	var text string
	err := json.Unmarshal([]byte(rest[:end+1]), &text)
	return text, err
}

// object reads the members of an object, whose opening brace has been read.
func (r *valueReader) object(depth int) (any, error) {
	object := map[string]any{}
	for r.peek() != '}' {
		key, err := r.quoted()
		if err != nil {
			return nil, err
		}
		if _, twice := object[key]; twice {
			return nil, fmt.Errorf("duplicate key %.40q", key)
		}
		if object[key], err = r.value(depth); err != nil {
			return nil, err
		}
	}
	r.at++
	return object, nil
}

// array reads the elements of an array, whose opening bracket has been read.
func (r *valueReader) array(depth int) (any, error) {
	start := len(r.elements)
	for r.peek() != ']' {
		value, err := r.value(depth)
		if err != nil {
			return nil, err
		}
		r.elements = append(r.elements, value)
	}
	array := append([]any{}, r.elements[start:]...)
	r.at, r.elements = r.at+1, r.elements[:start]
	return array, nil
}

// exactInteger returns the value of a JSON number in any spelling: 50, 50.0, 5e1 or 500E-1.
func exactInteger(number string) (uint64, error) {
	if len(number) > receiptNumberBytesMax {
		return 0, fmt.Errorf("a number of %d characters, at most %d", len(number),
			receiptNumberBytesMax)
	}
	mantissa, exponent, found := strings.Cut(strings.ToLower(number), "e")
	if !found {
		exponent = "0"
	}
	whole, fraction, _ := strings.Cut(mantissa, ".")
	digits := strings.TrimRight(whole+fraction, "0")
	if digits == "" || digits == "-" {
		return 0, nil
	}
	// The value is digits followed by some zeros. A negative number of zeros means a fraction.
	power, err := strconv.ParseInt(exponent, 10, 16)
	if zeros := int(power) + len(whole) - len(digits); err == nil && zeros >= 0 {
		if n, err := strconv.ParseUint(digits+strings.Repeat("0", zeros), 10, 64); err == nil {
			return n, nil
		}
	}
	return 0, fmt.Errorf("%s is not an integer from 0 to 2^64-1", number)
}

// valueDifference returns the path of the first difference between two results of
// receiptSyntax.values, or "" if they are equal. path is the path of got and want themselves, in
// the notation of jq.
func valueDifference(path string, got, want any) string {
	switch want := want.(type) {
	case map[string]any:
		if got, ok := got.(map[string]any); ok {
			return objectDifference(path, got, want)
		}
	case []any:
		if got, ok := got.([]any); ok && len(got) == len(want) {
			for i := range want {
				at := valueDifference(fmt.Sprintf("%s[%d]", path, i), got[i], want[i])
				if at != "" {
					return at
				}
			}
			return ""
		}
	default:
		if got == want {
			return ""
		}
	}
	return path
}

// objectDifference is valueDifference for two objects. A member that is null in either object
// always counts as a difference.
func objectDifference(path string, got, want map[string]any) string {
	for _, key := range slices.Sorted(maps.Keys(got)) {
		if want[key] == nil {
			return fmt.Sprintf("%s.%.40q, which is not expected", path, key)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(want)) {
		if got[key] == nil {
			return path + "." + key + ", which is missing"
		}
		if at := valueDifference(path+"."+key, got[key], want[key]); at != "" {
			return at
		}
	}
	return ""
}
