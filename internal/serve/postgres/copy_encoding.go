package postgres

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"

	"juno/internal/sql/dialect"
	"juno/internal/text/textfile"
)

// copyEncoding is the encoding of COPY data. The zero value is UTF-8.
type copyEncoding struct {
	names string // PostgreSQL's name, then its aliases
	table encoding.Encoding
	// euc is true for an EUC encoding whose table belongs to a larger code page. Only ASCII, and
	// pairs of bytes that are both at least 0xA1, are then written.
	euc bool
}

var copyEncodings = []copyEncoding{
	{names: "UTF8 UNICODE SQL_ASCII"},
	{names: "LATIN1 ISO88591", table: charmap.ISO8859_1},
	{names: "LATIN2 ISO88592", table: charmap.ISO8859_2},
	{names: "LATIN3 ISO88593", table: charmap.ISO8859_3},
	{names: "LATIN4 ISO88594", table: charmap.ISO8859_4},
	{names: "LATIN5 ISO88599", table: charmap.ISO8859_9},
	{names: "LATIN6 ISO885910", table: charmap.ISO8859_10},
	{names: "LATIN7 ISO885913", table: charmap.ISO8859_13},
	{names: "LATIN8 ISO885914", table: charmap.ISO8859_14},
	{names: "LATIN9 ISO885915", table: charmap.ISO8859_15},
	{names: "LATIN10 ISO885916", table: charmap.ISO8859_16},
	{names: "ISO_8859_5", table: charmap.ISO8859_5},
	{names: "ISO_8859_6", table: charmap.ISO8859_6},
	{names: "ISO_8859_7", table: charmap.ISO8859_7},
	{names: "ISO_8859_8", table: charmap.ISO8859_8},
	{names: "KOI8R KOI8", table: charmap.KOI8R},
	{names: "KOI8U", table: charmap.KOI8U},
	{names: "WIN866 WINDOWS866 ALT", table: charmap.CodePage866},
	{names: "WIN874 WINDOWS874", table: charmap.Windows874},
	{names: "WIN1250 WINDOWS1250", table: charmap.Windows1250},
	{names: "WIN1251 WINDOWS1251 WIN", table: charmap.Windows1251},
	{names: "WIN1252 WINDOWS1252", table: charmap.Windows1252},
	{names: "WIN1253 WINDOWS1253", table: charmap.Windows1253},
	{names: "WIN1254 WINDOWS1254", table: charmap.Windows1254},
	{names: "WIN1255 WINDOWS1255", table: charmap.Windows1255},
	{names: "WIN1256 WINDOWS1256", table: charmap.Windows1256},
	{names: "WIN1257 WINDOWS1257", table: charmap.Windows1257},
	{names: "WIN1258 WINDOWS1258 ABC TCVN TCVN5712 VSCII", table: charmap.Windows1258},
	{names: "SJIS SHIFTJIS MSKANJI WIN932 WINDOWS932", table: japanese.ShiftJIS},
	{names: "EUC_JP", table: japanese.EUCJP},
	{names: "UHC WIN949 WINDOWS949", table: korean.EUCKR},
	{names: "EUC_KR", table: korean.EUCKR, euc: true},
	{names: "GBK WIN936 WINDOWS936", table: simplifiedchinese.GBK},
	{names: "EUC_CN", table: simplifiedchinese.GBK, euc: true},
	{names: "GB18030", table: simplifiedchinese.GB18030},
	{names: "BIG5 WIN950 WINDOWS950", table: traditionalchinese.Big5},
}

// encodingNamed compares letters and digits alone, as PostgreSQL does: 'utf-8' is UTF8.
func encodingNamed(name string) (e copyEncoding, found bool) {
	key := func(name string) string {
		return strings.Map(func(r rune) rune {
			if unicode.IsLetter(r) || unicode.IsDigit(r) {
				return unicode.ToUpper(r)
			}
			return -1
		}, name)
	}
	name = key(name)
	for _, e := range copyEncodings {
		for alias := range strings.FieldsSeq(e.names) {
			if key(alias) == name {
				return e, true
			}
		}
	}
	return e, false
}

func (e copyEncoding) name() string {
	name, _, _ := strings.Cut(e.names, " ")
	return name
}

// encodingOf returns the encoding that the options of a COPY name.
func encodingOf(o *dialect.CopyOptions) (copyEncoding, error) {
	if o.Encoding == "" {
		return copyEncodings[0], nil
	}
	e, found := encodingNamed(o.Encoding)
	if !found {
		names := make([]string, len(copyEncodings))
		for i, e := range copyEncodings {
			names[i] = e.name()
		}
		return e, fail("22023", "encoding %.40q is not supported", o.Encoding).
			advise("COPY supports " + strings.Join(names, ", ") + ".")
	}
	if e.table != nil && o.Format == "binary" {
		return e, fail("0A000", "COPY option ENCODING needs the text or CSV format")
	}
	return e, nil
}

// decode converts text or CSV data to UTF-8 without a byte order mark.
//
// UTF-16 is refused even with a mark: psql drops the rest of a line after a zero byte, so only
// fragments of such a file arrive.
//
// reserve is called with the memory that the conversion takes.
func (e copyEncoding) decode(data []byte, reserve func(bytes int) error) ([]byte, error) {
	switch {
	case bytes.HasPrefix(data, []byte("\xff\xfe")), bytes.HasPrefix(data, []byte("\xfe\xff")):
		return nil, fail("22021", "the data is UTF-16: save it as UTF-8").advise(nothingWritten)
	case bytes.IndexByte(data, 0) >= 0:
		return nil, fail("22021", "%v", textfile.ErrZeroBytes).advise(nothingWritten)
	}
	// A byte of another encoding can become three in UTF-8.
	size := len(data)
	if e.table != nil {
		size *= 3
	}
	if err := reserve(size); err != nil {
		return nil, err
	}
	text := make([]byte, size)
	decoder := textfile.NewDecoder(e.table)
	n, _, err := decoder.Transform(text, data, true)
	// Decoded text is valid, so this checks in place the UTF-8 that has passed unchanged.
	n, _, invalid := encoding.UTF8Validator.Transform(text, text[:n], true)
	if err != nil || invalid != nil {
		return nil, fail("22021", "line %d: invalid byte sequence for encoding %q",
			lineAfter(text[:n]), e.name()).advise(nothingWritten + " Name the file's encoding, " +
			"as in ENCODING 'WIN1252', or save it as UTF-8.")
	}
	return text[:n], nil
}

// lineAfter returns the number of the line in which a text ends. Lines end with LF, CRLF or CR.
func lineAfter(text []byte) int {
	count := func(end string) int { return bytes.Count(text, []byte(end)) }
	return 1 + count("\n") + count("\r") - count("\r\n")
}

// encode converts from UTF-8. It fails for a character that the encoding lacks.
func (e copyEncoding) encode(text []byte) (data []byte, ok bool) {
	data, err := e.table.NewEncoder().Bytes(text)
	return data, err == nil && e.allows(data)
}

// allows reports whether encoded data obeys the restriction of e.euc.
func (e copyEncoding) allows(data []byte) bool {
	for i := 0; e.euc && i < len(data); i++ {
		if data[i] < utf8.RuneSelf {
			continue
		}
		if i++; i == len(data) || min(data[i-1], data[i]) < 0xa1 {
			return false
		}
	}
	return true
}

// convertTail converts out[at:] from UTF-8.
func (e copyEncoding) convertTail(out []byte, at int) ([]byte, error) {
	if e.table == nil {
		return out, nil
	}
	if data, ok := e.encode(out[at:]); ok {
		return append(out[:at], data...), nil
	}
	missing := bytes.IndexFunc(out[at:], func(r rune) bool {
		_, ok := e.encode([]byte(string(r)))
		return !ok
	})
	r, _ := utf8.DecodeRune(out[at+max(missing, 0):])
	return out, fail("22P05", "character %U has no equivalent in encoding %q", r, e.name())
}
