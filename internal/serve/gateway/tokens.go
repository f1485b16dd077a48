package gateway

import (
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"juno/internal/access/caller"
	"juno/internal/access/scope"
	"juno/internal/command/manage"
	"juno/internal/text/textfile"
)

// Role is what a token allows. Each role includes those before it.
type Role uint8

// The roles.
const (
	// RoleNone allows only the routes that need no token, such as the probes.
	RoleNone Role = iota
	// RoleRead allows reading the whole ledger, or the accounts that the token is limited to.
	RoleRead
	// RoleSubmit also allows relaying signed commands and, with Options.Sign, having them signed.
	// The server signs them without the rights of an operator.
	RoleSubmit
	// RoleAdmin has commands signed with the whole authority of the server's client.
	RoleAdmin
)

var roleNames = []string{"none", "read", "submit", "admin"}

// Tokens holds the lines of a token file, which say who may do what. It is safe for concurrent use.
type Tokens struct {
	mu  sync.Mutex
	all []token // never changed in place
	// running has the requests that Replace may have to end.
	running map[*running]struct{}
	// sessions has the sign-ins to the web UI by their key, and signedIn lists them by the hash of
	// their token, the oldest first.
	sessions map[[sha256.Size]byte]*session
	signedIn map[[sha256.Size]byte][]*session
	invalid  bool // their file is missing, unreadable or has an invalid line
	// suspended is the cause that was passed to Suspend.
	suspended error
}

// token is a line of the token file; see ReadTokens. A monitor may see and end the sessions of all
// tokens. A manager may use the routes of books_manage.go.
type token struct {
	name     string
	hash     [sha256.Size]byte
	role     Role
	verifier string
	accounts scope.Scope
	monitor  bool
	manager  bool
	until    time.Time // zero: it does not expire
}

func (t token) sameRights(other token) bool {
	return t.role == other.role && t.accounts == other.accounts && t.monitor == other.monitor &&
		t.manager == other.manager
}

// ReadTokens reads a token file, which has one line for each token:
//
//	NAME SHA256 [until=TIME] [RIGHTS] read|submit|admin [VERIFIER]
//
// RIGHTS is accounts=PREFIX,… [client=NAME], or one or both of the words monitor and manage.
// SHA256 is the token's hash in hexadecimal digits. VERIFIER is what the PostgreSQL port checks the
// token against. Empty lines and lines that begin with # are skipped.
//
// A token is refused from its time of expiry on. The next Replace ends its running reads.
//
// The result is never nil. If lines are invalid, the error names the first of them, and the result
// has the tokens of the other lines. A file that cannot be read to its end has no tokens.
func ReadTokens(r io.Reader) (_ *Tokens, invalid error) {
	t := &Tokens{}
	lines := textfile.NewScanner(r, tokenLineBytesMax)
	seen := make(map[[sha256.Size]byte]token)
	for n := 1; ; n++ {
		line, err := lines.Next()
		if errors.Is(err, io.EOF) {
			return t, invalid
		}
		if err != nil {
			return &Tokens{}, fmt.Errorf("tokens, line %d: %w", n, err)
		}
		fields := strings.Fields(strings.TrimPrefix(line, "\ufeff"))
		if len(fields) == 0 || strings.HasPrefix(fields[0], "#") {
			continue
		}
		one, err := parseToken(fields)
		if err == nil {
			if first, twice := seen[one.hash]; !twice {
				seen[one.hash] = one
				t.all = append(t.all, one)
			} else if err = first.checkAgreement(one); err != nil {
				// It is unknown which of the lines is meant, so none of them counts.
				t = t.Without(one.hash)
			} else if find(t.all, one.hash).role != RoleNone {
				t.all = append(t.all, one)
			}
		}
		if err != nil && invalid == nil {
			invalid = fmt.Errorf("tokens, line %d: %w", n, err)
		}
	}
}

// checkAgreement fails if a later line of the same token says something else.
func (t token) checkAgreement(later token) error {
	switch {
	case !t.sameRights(later):
		return errors.New("the token has another role or limit on an earlier line: keep one line")
	case !t.until.Equal(later.until):
		return errors.New("the token has another expiry on an earlier line: keep one line")
	}
	return nil
}

// Without returns the tokens of t, except for the one with a hash.
func (t *Tokens) Without(hash [sha256.Size]byte) *Tokens {
	hasHash := func(one token) bool { return one.hash == hash }
	return &Tokens{all: slices.DeleteFunc(slices.Clone(t.current()), hasHash)}
}

// parseToken reads the words of a line. The limit, which is the words accounts=… and client=…,
// precedes the role. So a line that is cut off within its limit has no role, and is invalid instead
// of becoming an unlimited token. For the same reason, a release that knows no limits refuses the
// line.
func parseToken(fields []string) (t token, err error) {
	isRole := func(word string) bool { return slices.Index(roleNames, word) >= int(RoleRead) }
	// at becomes the index of the role, which is the first such word after the name and the hash.
	at := min(2, len(fields))
	for at < len(fields) && !isRole(fields[at]) {
		at++
	}
	if at+1 < len(fields) {
		t.verifier = fields[at+1]
	}
	// A limit after the role, also with a typing error, must not pass for a verifier.
	if at == len(fields) || at+2 < len(fields) || misplacedLimit.MatchString(t.verifier) {
		return t, errors.New("want NAME SHA256 [until=TIME] [accounts=PREFIX,… [client=NAME] | " +
			"monitor | manage] read|submit|admin [VERIFIER]")
	}
	hash, err := hex.DecodeString(fields[1])
	if err != nil || len(hash) != sha256.Size {
		return t, errors.New("want the SHA-256 of the token as 64 hexadecimal digits")
	}
	t.name, t.hash = fields[0], [sha256.Size]byte(hash)
	t.role = Role(slices.Index(roleNames, fields[at]))
	limit := fields[2:at]
	if t.until, limit, err = cutExpiry(limit); err != nil {
		return t, err
	}
	t.monitor = slices.Contains(limit, caller.MonitorMark)
	t.manager = slices.Contains(limit, manage.Mark)
	isLimit := func(word string) bool { return word != caller.MonitorMark && word != manage.Mark }
	switch limited := slices.ContainsFunc(limit, isLimit); {
	case limited && t.role == RoleAdmin:
		return t, errors.New("an admin has its client's whole authority, and cannot be limited")
	case limited && t.monitor:
		return t, errors.New("a monitor sees the statements of all tokens, and cannot be limited")
	case limited && t.manager:
		return t, errors.New("a managing token issues tokens, and cannot be limited")
	case !limited:
		return t, nil
	}
	t.accounts, err = caller.ParseLimit(strings.Join(limit, " "))
	return t, err
}

// misplacedLimit matches a word that belongs before the role, also if it is written like a flag, as
// in --account.
var misplacedLimit = regexp.MustCompile(`^(?i:-*(account|client|until|monitor$|manage$))`)

const tokenLineBytesMax = 64 << 10

// Login is a token in the form that a protocol with user names needs.
type Login struct {
	Name     string
	Hash     [sha256.Size]byte // SHA-256 of the token
	Verifier string            // the word after its role; may be empty
	Role     Role
	Limit    string // the words accounts=… and client=… of its line; empty: it has none
	Monitor  bool   // it sees and ends the sessions of all tokens
}

// Logins returns the tokens that are not limited to some accounts, and do not expire.
func (t *Tokens) Logins() []Login { return t.logins(false) }

// LimitedLogins returns the tokens that are limited to some accounts, and do not expire. Whoever
// admits them must enforce Login.Limit.
func (t *Tokens) LimitedLogins() []Login { return t.logins(true) }

func (t *Tokens) logins(limited bool) []Login {
	all := []Login{}
	for _, one := range t.current() {
		if one.accounts.Limited() == limited && one.until.IsZero() {
			all = append(all, one.login())
		}
	}
	return all
}

func (t token) login() Login {
	return Login{t.name, t.hash, t.verifier, t.role, caller.FormatLimit(t.accounts), t.monitor}
}

func (t *Tokens) current() []token {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.all
}

// find returns the first token with a hash, or one that allows nothing. It compares in constant
// time, so that timing does not reveal a hash that is nearly right.
func find(all []token, hash [sha256.Size]byte) (found token) {
	for i := len(all) - 1; i >= 0; i-- {
		if subtle.ConstantTimeCompare(hash[:], all[i].hash[:]) == 1 {
			found = all[i]
		}
	}
	return found
}

// admit returns a problem unless the request's token has at least the role needs. Without a token
// file it checks where the request comes from.
func (g *Gateway) admit(r *http.Request, needs Role) error {
	if needs == RoleNone {
		return nil
	}
	if g.options.Tokens == nil {
		return admitWithoutTokens(r)
	}
	if err := g.checkHost(r); err != nil {
		return err
	}
	given := g.credentialOf(r)
	found := given.lookup(g.options.Tokens.current())
	role := found.role
	switch {
	case role >= needs:
		return g.options.Tokens.checkSuspended()
	case role == RoleNone:
		return given.reject(r, found)
	}
	return &problem{
		Status: http.StatusForbidden,
		Title: fmt.Sprintf("The token allows to %s, and this needs one to %s", roleNames[role],
			roleNames[needs]),
	}
}

// mayRead reports whether admit would allow a request to read. It is for a request that is already
// refused, and so logs no failed login.
func (g *Gateway) mayRead(r *http.Request) bool {
	if g.options.Tokens == nil {
		return admitWithoutTokens(r) == nil
	}
	return g.checkHost(r) == nil && g.options.Tokens.checkSuspended() == nil &&
		g.credentialOf(r).lookup(g.options.Tokens.current()).role >= RoleRead
}

// admitReading returns a problem unless the request may use a level of read consistency. An ordered
// read is a command in the log, so it needs POST and the role submit.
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
