package texts

import (
	"crypto/md5"
	"crypto/rand"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"hash"
	"io"
	"strings"
	"unicode/utf8"

	"juno/internal/sql/types"
)

func binaries() list {
	sha := func(bits string, h func() hash.Hash) *overloads {
		return function("sha"+bits, "sha"+bits+"(bytea)", "the SHA-"+bits+" hash").
			is(bytea, digest(h), bytea)
	}
	return all(
		function("md5", "md5(text)", "the MD5 hash in hexadecimal").
			is(text, digest(md5.New), text).is(text, digest(md5.New), bytea),
		sha("224", sha256.New224), sha("256", sha256.New), sha("384", sha512.New384),
		sha("512", sha512.New),
		function("encode", "encode(bytea, format)", "the bytes as hex, base64 or escape").
			is(text, encode, bytea, text),
		function("decode", "decode(text, format)", "the bytes of a text in hex, base64 or escape").
			is(bytea, decode, text, text),
		function("convert_to", "convert_to(text, 'UTF8')", "the bytes of a text").
			is(bytea, convert, text, types.Name),
		function("convert_from", "convert_from(bytea, 'UTF8')", "the text of some bytes").
			is(text, convert, bytea, types.Name),
		function("get_byte", "get_byte(bytea, n)", "the byte at offset n, from 0").
			is(integer, getByte, bytea, integer),
		function("gen_random_uuid", "gen_random_uuid()", "a random UUID of version 4").
			flags(types.Volatile).is(types.UUID, randomUUID),
	)
}

// digest returns the SQL function of a hash. A result of the type text is in hexadecimal.
func digest(newHash func() hash.Hash) types.Scalar {
	return func(c *types.Call, a []value) (value, error) {
		h := newHash()
		_, _ = io.WriteString(h, a[0].Text)
		if c.Result == text {
			return types.Str(hex.EncodeToString(h.Sum(nil))), c.Work(len(a[0].Text))
		}
		return types.Bytes(string(h.Sum(nil))), c.Work(len(a[0].Text))
	}
}

func encode(c *types.Call, a []value) (value, error) {
	s, b := a[0].Text, builder{call: c}
	switch strings.ToLower(a[1].Text) {
	case "hex":
		if err := c.Reserve(2 * len(s)); err != nil {
			return null, err
		}
		return types.Str(hex.EncodeToString([]byte(s))), nil
	case "base64":
		// PostgreSQL ends a line after 76 characters, which encode 57 bytes.
		const lineBytes = 57
		for ; len(s) >= lineBytes; s = s[lineBytes:] {
			b.add(base64.StdEncoding.EncodeToString([]byte(s[:lineBytes])) + "\n")
		}
		b.add(base64.StdEncoding.EncodeToString([]byte(s)))
	case "escape":
		for i := 0; i < len(s) && b.err == nil; i++ {
			switch {
			case s[i] == 0 || s[i] >= utf8.RuneSelf:
				b.add(fmt.Sprintf(`\%03o`, s[i]))
			case s[i] == '\\':
				b.add(`\\`)
			default:
				b.add(s[i : i+1])
			}
		}
	default:
		return null, invalid("unrecognized encoding: %.40q", a[1].Text)
	}
	return b.value()
}

func decode(_ *types.Call, a []value) (value, error) {
	switch strings.ToLower(a[1].Text) {
	case "hex":
		return decodeHex(a[0].Text)
	case "base64":
		return decodeBase64(a[0].Text)
	case "escape":
		return decodeEscape(a[0].Text)
	}
	return null, invalid("unrecognized encoding: %.40q", a[1].Text)
}

var withoutSpaces = strings.NewReplacer(" ", "", "\t", "", "\n", "", "\r", "")

func decodeBase64(s string) (value, error) {
	s = withoutSpaces.Replace(s)
	out, err := base64.StdEncoding.DecodeString(s)
	switch {
	case err == nil:
		return types.Bytes(string(out)), nil
	case len(s)%4 == 0 && strings.Contains(s[:len(s)-1], "="):
		return null, types.Unsupported("base64 with data after its padding")
	}
	return null, invalid("invalid base64 sequence")
}

// convert implements convert_to and convert_from. The only encoding is UTF-8, so the bytes stay.
func convert(c *types.Call, a []value) (value, error) {
	s := a[0].Text
	switch strings.ToLower(a[1].Text) {
	case "utf8", "utf-8", "utf_8", "unicode":
	default:
		return null, types.Unsupported("the encoding %.40q", a[1].Text)
	}
	if c.Result != bytea && (!utf8.ValidString(s) || strings.Contains(s, "\x00")) {
		return null, types.Errorf("22021", `invalid byte sequence for encoding "UTF8"`)
	}
	return result(c, s)
}

// encodedLength implements length(bytea, encoding), which counts characters.
func encodedLength(c *types.Call, a []value) (value, error) {
	v, err := convert(c, a)
	return types.Int(int64(utf8.RuneCountInString(v.Text))), err
}

func getByte(_ *types.Call, a []value) (value, error) {
	s, n := a[0].Text, a[1].Int
	if n < 0 || n >= int64(len(s)) {
		return null, types.Errorf("2202E", "index %d out of valid range, 0..%d", n, len(s)-1)
	}
	return types.Int(int64(s[n])), nil
}

func randomUUID(*types.Call, []value) (value, error) {
	var id [16]byte
	_, _ = rand.Read(id[:]) // it never fails
	// These bits are the version and the variant of RFC 4122.
	id[6], id[8] = id[6]&0x0f|0x40, id[8]&0x3f|0x80
	return uuidOf(id), nil
}
