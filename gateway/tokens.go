package gateway

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"

	"juno/internal/textfile"
)

// Role is what a token allows. Each role includes those before it.
type Role uint8

// The roles.
const (
	RoleNone   Role = iota // what needs no token: is it alive?
	RoleRead               // everything that the ledger holds
	RoleSubmit             // to hand on commands, and to have texts signed where that is on
)

var roleNames = []string{"none", "read", "submit"}

// Tokens say who may do what. They are safe for concurrent use.
type Tokens struct {
	mu      sync.Mutex
	all     []token // never changed in place
	running map[*running]struct{}
}

type token struct {
	name     string
	hash     [sha256.Size]byte
	role     Role
	verifier string
}

// ReadTokens reads a file of tokens: a line for each, with a name, the SHA-256 of the token in
// hexadecimal digits, and read or submit. For other protocols than HTTP a line can end with what
// they check the token against. Empty lines and those that begin with # are left out.
func ReadTokens(r io.Reader) (*Tokens, error) {
	t := &Tokens{}
	lines := textfile.NewScanner(r, tokenLineBytesMax)
	roles := make(map[[sha256.Size]byte]Role)
	for n := 1; ; n++ {
		line, err := lines.Next()
		if errors.Is(err, io.EOF) {
			return t, nil
		}
		if err != nil {
			return nil, fmt.Errorf("tokens, line %d: %w", n, err)
		}
		fields := strings.Fields(strings.TrimPrefix(line, "\ufeff"))
		if len(fields) == 0 || strings.HasPrefix(fields[0], "#") {
			continue
		}
		if len(fields) != 3 && len(fields) != 4 {
			return nil, fmt.Errorf("tokens, line %d: want NAME SHA256 read|submit [VERIFIER]", n)
		}
		hash, err := hex.DecodeString(fields[1])
		role := slices.Index(roleNames, fields[2])
		if err != nil || len(hash) != sha256.Size || role < int(RoleRead) {
			return nil, fmt.Errorf("tokens, line %d: want the SHA-256 of the token as 64 "+
				"hexadecimal digits, then read or submit", n)
		}
		one := token{name: fields[0], hash: [sha256.Size]byte(hash), role: Role(role)}
		if len(fields) == 4 {
			one.verifier = fields[3]
		}
		if before, twice := roles[one.hash]; twice && before != one.role {
			return nil, fmt.Errorf("tokens, line %d: the token has another role on an earlier "+
				"line: keep one line", n)
		}
		roles[one.hash] = one.role
		t.all = append(t.all, one)
	}
}

const tokenLineBytesMax = 64 << 10

// Login is a token as somebody who has a name.
type Login struct {
	Name     string
	Hash     [sha256.Size]byte // SHA-256 of the token
	Verifier string            // the fourth word of its line; may be empty
	Role     Role
}

// Logins returns all tokens.
func (t *Tokens) Logins() []Login {
	tokens := t.current()
	all := make([]Login, len(tokens))
	for i, one := range tokens {
		all[i] = Login{one.name, one.hash, one.verifier, one.role}
	}
	return all
}

func (t *Tokens) current() []token {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.all
}

// role returns what a token allows.
func (t *Tokens) role(given string) Role {
	return find(t.current(), sha256.Sum256([]byte(given))).role
}

// find returns the first token with a hash, or one that allows nothing. It takes as long for a hash
// that is nearly right.
func find(all []token, hash [sha256.Size]byte) (found token) {
	for i := len(all) - 1; i >= 0; i-- {
		if subtle.ConstantTimeCompare(hash[:], all[i].hash[:]) == 1 {
			found = all[i]
		}
	}
	return found
}

// presented returns the token of a request, and the most that it can allow in that place.
func (g *Gateway) presented(r *http.Request) (given string, most Role) {
	if given, found := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer "); found {
		return given, RoleSubmit
	}
	if cookie, err := r.Cookie(g.cookieName()); err == nil {
		// A browser sends it with whatever a page makes it ask for: enough to read, not to submit.
		return cookie.Value, RoleRead
	}
	return "", RoleNone
}

// admit reports whether a request may do what needs a role.
func (g *Gateway) admit(r *http.Request, needs Role) error {
	if needs == RoleNone {
		return nil
	}
	if g.options.Tokens == nil {
		return g.checkHost(r)
	}
	given, most := g.presented(r)
	role := min(g.options.Tokens.role(given), most)
	switch {
	case role >= needs:
		return nil
	case role == RoleNone:
		return &problem{
			Status: http.StatusUnauthorized, Title: "This needs a token that the gateway knows",
			Hint: "Authorization: Bearer TOKEN",
		}
	}
	return &problem{
		Status: http.StatusForbidden,
		Title: fmt.Sprintf("The token allows to %s, and this needs one to %s", roleNames[role],
			roleNames[needs]),
	}
}

// admitReading reports whether a request may read in a way. An ordered reading is a command, too.
func (g *Gateway) admitReading(r *http.Request, how Reading) error {
	if how != ReadOrdered {
		return nil
	}
	if r.Method != http.MethodPost {
		return &problem{
			Status: http.StatusMethodNotAllowed,
			Title:  "read=ordered writes to the log, and " + r.Method + " only reads",
			Hint:   "POST /v1/query?read=ordered takes it, with a token to submit.",
		}
	}
	return g.admit(r, RoleSubmit)
}

// checkHost refuses a page that has made its own name point to this machine: to a browser it is
// then of the same site as the gateway, and could read everything.
func (g *Gateway) checkHost(r *http.Request) error {
	host, _, err := net.SplitHostPort(r.Host)
	if err != nil {
		host = r.Host
	}
	host = strings.Trim(host, "[]")
	if net.ParseIP(host) != nil || strings.EqualFold(host, "localhost") ||
		slices.ContainsFunc(g.options.Hosts, func(h string) bool {
			return strings.EqualFold(h, host)
		}) {
		return nil
	}
	return &problem{
		Status: http.StatusMisdirectedRequest, Title: "This gateway is not called " + clip(host),
		Hint: "Use its address, or start it with --host " + host + ".",
	}
}
