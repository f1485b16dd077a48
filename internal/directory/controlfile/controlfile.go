// Package controlfile reads and writes the small files beside a ledger's log that record what the
// directory may do, such as archive.known, COPY and halt.
//
// Most directories lack most of these files, so an absent file is no error. A file that exists and
// cannot be read may have recorded that the directory must not write, because another copy has
// replaced it or the ledger is halted. This package reports it as damaged, and never as absent.
//
// # Format
//
// A control file is a JSON object, or words that are separated by blanks. It ends with a checksum:
// the CRC-32C of all bytes before the checksum's name, in eight hexadecimal digits.
//
//	{"backup":true,"crc32c":"ea25e039"}
//	5-00c0ffee00c0ffee-resumed crc32c=6d2ba231
//
// Releases up to 0.8.0 ignore the checksum, and omit it when they write the file, so it is
// optional. A file without one may contain only known fields or valid words. Otherwise damage to
// the checksum's name would switch the check off. A file with a valid checksum may have the fields
// of later releases, which are ignored.
package controlfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"strings"
	"syscall"

	"juno"
	"juno/internal/sys/vfs"
)

// ErrEmpty is the cause of a DamageError for a file without any bytes.
var ErrEmpty = errors.New("it is empty")

// DamageError is a control file that exists, and whose contents are not known.
type DamageError struct {
	Path  string
	Cause error
}

// Error implements error. The cause may quote the file, so it is made safe to show.
func (e *DamageError) Error() string {
	return fmt.Sprintf("%s is damaged or unreadable (%s)", e.Path, juno.Clean(e.Cause.Error()))
}

// Unwrap returns the cause.
func (e *DamageError) Unwrap() error { return e.Cause }

// syntax is the text before and after the digits of a checksum.
type syntax struct{ before, after string }

var (
	jsonSyntax  = syntax{`"crc32c":"`, `"}`}
	wordsSyntax = syntax{"crc32c=", "\n"}
	castagnoli  = crc32.MakeTable(crc32.Castagnoli)
)

const checksumDigits = 8

// seal returns a copy of some bytes that ends with their checksum.
func (s syntax) seal(body []byte) []byte {
	return fmt.Appendf(bytes.Clone(body), "%s%08x%s", s.before, crc32.Checksum(body, castagnoli),
		s.after)
}

// contents is a control file that was read.
type contents struct {
	all []byte
	// body is the bytes before the checksum, if sealed says that there is one.
	body   []byte
	sealed bool
}

// read is the one reader of control files. It returns nil for an absent file. After a wrong
// checksum it returns the contents too.
func (s syntax) read(fsys vfs.FS, path string, bytesMax int64) (*contents, error) {
	// Stat needs no file descriptor, so a process that has run out of them still knows that a file
	// is absent.
	_, err := fsys.Stat(path)
	var all []byte
	if err == nil {
		all, err = vfs.ReadFile(fsys, path, bytesMax)
	}
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, syscall.ENOTDIR):
		// Callers also ask about sources that are no directories, such as exports.
		return nil, nil
	case err != nil:
		return nil, &DamageError{path, err}
	case len(all) == 0:
		return nil, &DamageError{path, ErrEmpty}
	}
	end := len(all) - len(s.before) - checksumDigits - len(s.after)
	if end < 0 || !bytes.HasPrefix(all[end:], []byte(s.before)) {
		return &contents{all: all, body: all}, nil
	}
	c := &contents{all: all, body: all[:end], sealed: true}
	if !bytes.Equal(s.seal(c.body), all) {
		return c, &DamageError{path, errors.New("its checksum is wrong")}
	}
	return c, nil
}

// ReadJSON returns the object in a control file, or the zero value if the file is absent. The error
// is a *DamageError, and comes with the zero value.
func ReadJSON[T any](fsys vfs.FS, path string, bytesMax int64) (T, error) {
	var none, value T
	c, err := jsonSyntax.read(fsys, path, bytesMax)
	if c == nil || err != nil {
		return none, err
	}
	if !json.Valid(c.all) || c.all[0] != '{' {
		return none, &DamageError{path, errors.New("it is not a JSON object")}
	}
	decoder := json.NewDecoder(bytes.NewReader(c.all))
	if !c.sealed {
		decoder.DisallowUnknownFields()
	}
	if err := decoder.Decode(&value); err != nil {
		return none, &DamageError{path, err}
	}
	return value, nil
}

// WriteJSON replaces a control file by the JSON object of a struct, durably and atomically.
func WriteJSON(fsys vfs.FS, path string, value any) error {
	object, err := json.Marshal(value)
	if err != nil {
		return err
	}
	body := bytes.TrimSuffix(object, []byte("}"))
	if len(body) > len("{") {
		body = append(body, ',')
	}
	return Replace(fsys, path, jsonSyntax.seal(body))
}

// ReadWords returns the words of a control file that valid accepts, or none if the file is absent.
// The error is a *DamageError, and comes with the valid words that remain.
func ReadWords(
	fsys vfs.FS, path string, bytesMax int64, valid func(word string) bool,
) (words []string, _ error) {
	c, err := wordsSyntax.read(fsys, path, bytesMax)
	if c == nil {
		return nil, err
	}
	for _, word := range strings.Fields(string(c.body)) {
		if valid(word) {
			words = append(words, word)
		} else if err == nil && !c.sealed {
			err = &DamageError{path, fmt.Errorf("it has the word %.40q", word)}
		}
	}
	if err == nil && !bytes.HasSuffix(c.all, []byte("\n")) {
		err = &DamageError{path, errors.New("it was cut off")}
	}
	return words, err
}

// WriteWords replaces a control file by some words, durably and atomically.
func WriteWords(fsys vfs.FS, path string, words []string) error {
	var body []byte
	for _, word := range words {
		body = append(append(body, word...), ' ')
	}
	return Replace(fsys, path, wordsSyntax.seal(body))
}
