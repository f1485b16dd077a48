package enrol

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"juno"
	"juno/datadir"
	"juno/internal/text/textfile"
)

// A request file is text with lines short enough for mail:
//
//	juno request 1
//	name ann-node
//	role node
//	address 10.0.0.1:7101
//	public 64 hexadecimal digits
//	proof 64 hexadecimal digits
//	proof 64 hexadecimal digits
//
// Only a node has an address. The file is read word by word, so line breaks and indentation do
// not matter.
const requestHeader = "juno request 1"

// RequestSuffix is appended to the name of a key file to name its request.
const RequestSuffix = ".pub"

// requestBytesMax bounds a request file, in any encoding.
const requestBytesMax = 16 << 10

const fingerprintPrefix = "sha256:"

// Fingerprint returns the form in which people compare keys: the SHA-256 of the public key. Its
// first 16 digits are the key id.
func Fingerprint(key juno.PublicKey) string {
	sum := sha256.Sum256(key[:])
	return fingerprintPrefix + hex.EncodeToString(sum[:])
}

// ParseFingerprint returns a fingerprint as Fingerprint prints it. The prefix may be left out.
func ParseFingerprint(text string) (string, error) {
	digits := strings.TrimPrefix(strings.ToLower(strings.TrimSpace(text)), fingerprintPrefix)
	if b, err := hex.DecodeString(digits); err != nil || len(b) != sha256.Size {
		return "", fmt.Errorf("fingerprint %.80q: want %s and all 64 hexadecimal digits", text,
			fingerprintPrefix)
	}
	return fingerprintPrefix + digits, nil
}

// FormatRequest returns the text of a request file.
func FormatRequest(r *juno.KeyRequest) []byte {
	b := fmt.Appendf(nil, "%s\nname %s\nrole %s\n", requestHeader, r.Name, r.Role)
	if r.Address != "" {
		b = fmt.Appendf(b, "address %s\n", r.Address)
	}
	const half = juno.SignatureBytes / 2
	return fmt.Appendf(b, "public %s\nproof %x\nproof %x\n", r.Public, r.Proof[:half],
		r.Proof[half:])
}

// ReadRequest reads and verifies a request file.
func ReadRequest(path string) (*juno.KeyRequest, error) {
	b, err := readFile(path, requestBytesMax, "key request")
	if err != nil {
		return nil, err
	}
	r, err := ParseRequest(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return r, nil
}

// readFile reads a file or a pipe of at most limit bytes.
func readFile(path string, limit int, what string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // only read
	b, err := io.ReadAll(io.LimitReader(f, int64(limit)+1))
	if err == nil && len(b) > limit {
		err = fmt.Errorf("%s: not a %s: more than %d bytes", path, what, limit)
	}
	return b, err
}

var errPrivateKey = errors.New("this is a private key, which must stay with its owner: give the " +
	"request that juno key generate wrote beside it, FILE" + RequestSuffix)

// isPrivateKey recognises the key files of Juno, in all their forms, and those in PEM.
func isPrivateKey(words []string) bool {
	return len(words) > 1 && words[0] == "juno" && words[1] != "request" &&
		slices.Contains(words[1:min(4, len(words))], "key") || slices.Contains(words, "PRIVATE")
}

// ParseRequest reads and verifies the text of a request file. Its errors quote nothing of a file
// that is not a request.
func ParseRequest(b []byte) (*juno.KeyRequest, error) {
	text, err := textfile.Decode(b)
	if err != nil {
		return nil, fmt.Errorf("not a key request: %w", err)
	}
	// A reply to a mail quotes its lines with the character >, so words made of it are dropped.
	words := slices.DeleteFunc(strings.Fields(text), func(w string) bool {
		return strings.Trim(w, ">") == ""
	})
	header := strings.Fields(requestHeader)
	switch {
	case len(words) >= len(header) && slices.Equal(words[:len(header)], header):
	case isPrivateKey(words):
		return nil, errPrivateKey
	default:
		return nil, fmt.Errorf("not a key request: want %q on the first line, as juno key "+
			"generate writes it", requestHeader)
	}
	r, err := parseFields(words[len(header):])
	if err != nil {
		return nil, fmt.Errorf("damaged key request: %w", err)
	}
	if err := r.Verify(); errors.Is(err, juno.ErrBadSignature) {
		return nil, fmt.Errorf("%w: the file was changed after its owner made it", err)
	} else if err != nil {
		return nil, err
	}
	return r, checkName(r.Name)
}

// checkName checks that a name can be used as the name of a key file.
func checkName(name string) error {
	if err := datadir.CheckClientName(name); err != nil {
		return errors.New(strings.TrimPrefix(err.Error(), "client "))
	}
	return nil
}

// parseFields reads the words after the header of a request. The fields have a fixed order, and
// the first error is returned.
func parseFields(words []string) (_ *juno.KeyRequest, err error) {
	field := func(label string) (value string) {
		if len(words) >= 2 && words[0] == label {
			value, words = words[1], words[2:]
		} else if err == nil {
			err = fmt.Errorf("want a line with %q and its value", label)
		}
		return value
	}
	digits := func(label string, into []byte) {
		b, bad := hex.DecodeString(field(label))
		if err == nil && (bad != nil || len(b) != len(into)) {
			err = fmt.Errorf("want %d hexadecimal digits after %q", 2*len(into), label)
		}
		copy(into, b)
	}
	r := &juno.KeyRequest{Name: field("name")}
	if role := field("role"); err == nil {
		r.Role, err = juno.ParseRole(role)
	}
	if r.Role == juno.RoleNode {
		r.Address = field("address")
	}
	digits("public", r.Public[:])
	digits("proof", r.Proof[:juno.SignatureBytes/2])
	digits("proof", r.Proof[juno.SignatureBytes/2:])
	if err == nil && len(words) > 0 {
		err = errors.New("text follows the proof; a file holds one request and nothing else")
	}
	return r, err
}
