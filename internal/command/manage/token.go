package manage

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/command/journal"
)

// Mark is the word in a token's line that lets it manage books.
const Mark = "manage"

const (
	// secretBytesMin is the length of the secrets of juno token, which have 130 random bits. A file
	// of tokens has only a fast hash of each secret, so a short one could be guessed from it.
	secretBytesMin = 26
	// secretBytesMax lets a secret fit into every header and cookie.
	secretBytesMax = 256
	// lineBytesMax is half of the longest line that a gateway reads in a token file.
	lineBytesMax = 32 << 10
)

// Token is the name and the rights of a token, such as {Name: "report", Role: "read",
// Accounts: {"shop"}}. Its fields are the arguments of juno token.
type Token struct {
	Name string `json:"name"`
	Role string `json:"role"`
	// Accounts is nil for a token that sees all accounts. Client and Until may be empty.
	Accounts []string `json:"accounts,omitempty"`
	Client   string   `json:"client,omitempty"`
	Until    string   `json:"until,omitempty"`
	Monitor  bool     `json:"monitor,omitzero"`
	Manage   bool     `json:"-"`
}

// Line returns the token's line for a token file, with its line end. verifier is what the
// PostgreSQL port checks the secret against. An error names an option with the prefix dashes, which
// is "--" for a flag and empty for a field.
func (t Token) Line(secret, verifier, dashes string) (string, error) {
	if t.Role != "read" && t.Role != "submit" && t.Role != "admin" {
		return "", fmt.Errorf("the role is %.40q: want read, submit or admin", t.Role)
	}
	if t.Name == "" || !utf8.ValidString(t.Name) || strings.ContainsFunc(t.Name, breaksLine) {
		return "", fmt.Errorf("%.40q: a name has no spaces and no #", t.Name)
	}
	words := []string{t.Name, fmt.Sprintf("%x", sha256.Sum256([]byte(secret)))}
	if t.Until != "" {
		until, err := t.Expiry(dashes)
		if err != nil {
			return "", err
		}
		words = append(words, caller.UntilMark+until)
	}
	rights, err := t.rights(dashes)
	if err != nil {
		return "", err
	}
	line := strings.Join(append(append(words, rights...), t.Role, verifier), " ") + "\n"
	if len(line) > lineBytesMax {
		return "", fmt.Errorf("the token's name and accounts take %d bytes: want at most %d",
			len(line), lineBytesMax)
	}
	return line, nil
}

// breaksLine reports whether a character of a name would make the line mean something else.
func breaksLine(r rune) bool {
	return unicode.IsSpace(r) || unicode.IsControl(r) || r == '#' || r == '\ufeff'
}

// rights returns the words that widen or limit the token's role.
func (t Token) rights(dashes string) (words []string, _ error) {
	limited := t.Accounts != nil || t.Client != ""
	switch {
	case limited && t.Role == "admin":
		return nil, errors.New("an admin has the whole authority of the signing client, and " +
			"cannot be limited: use the role submit")
	case limited && t.Monitor:
		return nil, errors.New(dashes + "monitor shows the statements of all tokens, and cannot " +
			"be limited")
	case limited && t.Manage:
		return nil, errors.New(dashes + "manage issues tokens for all accounts, and cannot be " +
			"limited")
	case limited:
		limit, err := t.limit(dashes)
		return []string{caller.FormatLimit(limit)}, err
	}
	if t.Monitor {
		words = append(words, caller.MonitorMark)
	}
	if t.Manage {
		words = append(words, Mark)
	}
	return words, nil
}

// limit returns the accounts that a limited token may see, and the client that it acts as.
func (t Token) limit(dashes string) (s scope.Scope, err error) {
	switch {
	case len(t.Accounts) == 0 && t.Client == "":
		return s, fmt.Errorf("%saccounts is empty: name an account, or leave it out", dashes)
	case len(t.Accounts) == 0:
		return s, fmt.Errorf("%sclient needs %[1]saccounts, because only a limited token has a "+
			"client of its own", dashes)
	}
	if s, err = scope.New(t.Accounts); err != nil {
		return s, fmt.Errorf("%saccounts: %w", dashes, err)
	}
	if err := juno.CheckName(t.Client); t.Client != "" && err != nil {
		return s, fmt.Errorf("%sclient: %w", dashes, err)
	}
	return s.For(t.Client), nil
}

// Expiry returns the first time at which a token with an Until is refused. dashes is as for Line.
func (t Token) Expiry(dashes string) (string, error) {
	text := t.Until
	at, err := journal.ParseTime(text)
	if _, notDate := journal.ParseDate(text); notDate == nil {
		// A date means the end of that day. ParseTime rounds this time up to the next midnight.
		at, err = journal.ParseTime(text + "T23:59:59.9999Z")
	}
	switch {
	case err != nil:
		return "", fmt.Errorf("%suntil %.40q: want a date or a time with its zone, such as "+
			"2031-03-31 or 2031-03-31T18:00:00Z", dashes, text)
	case !at.Time().After(time.Now()):
		return "", fmt.Errorf("%suntil: %s has passed", dashes, text)
	}
	return journal.FormatTime(at), nil
}

// CheckSecret refuses a secret that a caller has chosen, unless it is long enough and every port
// can carry it. The error does not quote the secret.
func CheckSecret(secret string) error {
	unfit := func(r rune) bool { return r <= ' ' || r > '~' || strings.ContainsRune(`"\;,`, r) }
	if len(secret) < secretBytesMin || len(secret) > secretBytesMax ||
		strings.ContainsFunc(secret, unfit) {
		return fmt.Errorf(`secret: want %d to %d random ASCII characters, without a space or `+
			`one of " \ ; ,`, secretBytesMin, secretBytesMax)
	}
	return nil
}
