package postgres

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/xdg-go/scram"

	"juno/internal/access/caller"
)

// Login holds a user's credentials and rights. Either Password or Verifier is enough. With both,
// SCRAM is used.
type Login struct {
	// Password is the SHA-256 of the password, for clients that send it: over TLS, or on this
	// machine.
	Password [sha256.Size]byte
	// Verifier is a result of the function Verifier. With it the client proves by SCRAM that it
	// knows the password, without sending it.
	Verifier string
	// Writes allows the user to write. Options.Sign signs the commands.
	Writes bool
	// Plain denies the user's commands the rights of an operator; see caller.Rights.
	Plain bool
	// Limit restricts the login to some accounts. It has the syntax of a token file: accounts=…,
	// optionally followed by client=…, which also shows the login the commands that this client has
	// signed. If it is empty, there is no limit.
	Limit string
	// Monitor lets a login without a limit see and end the sessions of all users.
	Monitor bool
}

const (
	mechanism = "SCRAM-SHA-256"
	// mechanismBound is SCRAM with channel binding, which ties the exchange to the server's TLS
	// certificate.
	mechanismBound = mechanism + "-PLUS"
	// iterations is PostgreSQL's default. Tokens are long and random, so more iterations would only
	// cost time.
	iterations = 4096
	saltBytes  = 16
)

// Verifier returns a SCRAM verifier for a password, with a random salt, in PostgreSQL's format:
// SCRAM-SHA-256$4096:salt$stored key:server key.
func Verifier(password string) (string, error) {
	var salt [saltBytes]byte
	if _, err := rand.Read(salt[:]); err != nil {
		return "", err
	}
	return verifierWith(password, scram.KeyFactors{Salt: string(salt[:]), Iters: iterations})
}

func verifierWith(password string, factors scram.KeyFactors) (string, error) {
	client, err := scram.SHA256.NewClient("", password, "")
	if err != nil {
		return "", err
	}
	c, err := client.GetStoredCredentialsWithError(factors)
	if err != nil {
		return "", err
	}
	text := base64.StdEncoding.EncodeToString
	return fmt.Sprintf("%s$%d:%s$%s:%s", mechanism, factors.Iters, text([]byte(factors.Salt)),
		text(c.StoredKey), text(c.ServerKey)), nil
}

// errVerifier says what a verifier looks like.
var errVerifier = errors.New("want " + mechanism + "$iterations:salt$stored key:server key")

// CheckVerifier returns an error unless the text has the format that Verifier returns.
func CheckVerifier(text string) error {
	_, err := readVerifier(text)
	return err
}

func readVerifier(text string) (c scram.StoredCredentials, err error) {
	parts := strings.FieldsFunc(text, func(r rune) bool { return r == '$' || r == ':' })
	if len(parts) != 5 || parts[0] != mechanism {
		return c, errVerifier
	}
	var decoded [3][]byte
	for i := range decoded {
		if decoded[i], err = base64.StdEncoding.DecodeString(parts[i+2]); err != nil {
			return c, errVerifier
		}
	}
	c.Salt, c.StoredKey, c.ServerKey = string(decoded[0]), decoded[1], decoded[2]
	c.Iters, err = strconv.Atoi(parts[1])
	if err != nil || c.Iters < 1 || len(c.StoredKey) != sha256.Size ||
		len(c.ServerKey) != sha256.Size {
		return c, errVerifier
	}
	return c, nil
}

// limit gives an authenticated session the scope of its login.
func (s *session) limit() (err error) {
	if s.scope, err = caller.ParseLimit(s.login.Limit); err != nil {
		return fail("28000", "user %q: %v", s.parameters["user"], err)
	}
	if !s.mayLock() {
		s.tx.ForbidLocks()
	}
	if !s.scope.Limited() {
		return nil
	}
	// Only a guarded ledger enforces the scope in the context of a call.
	if _, guarded := s.server.ledger.(caller.Guarded); !guarded {
		return caller.ErrUnguarded
	}
	// The shared caches know all tables of contracts, including the ones that this login may not
	// see, so the session gets its own.
	s.texts, s.catalogs = &texts{}, &catalogs{}
	return nil
}

// mayLock reports whether the session may take row locks. Its login must be allowed to submit. If
// the server signs writes, the login must also be allowed to act as the signer's client.
func (s *session) mayLock() bool {
	signer := s.server.options.Sign
	return s.submits && (signer == nil || caller.CheckSigner(s.scope, signer.Name()) == nil)
}

// authenticate checks the client's password, if the server has logins, and sets the session's right
// to write.
func (s *session) authenticate() (err error) {
	logins, user := *s.server.logins.Load(), s.parameters["user"]
	own := logins[user]
	if len(own) > 0 { // an unknown name may be a token in the wrong field, and is not logged
		s.caller.Token = user
	}
	// Without logins the system user counts, and no password. SCRAM needs a verifier for each of
	// the user's passwords, so otherwise the password itself is requested. An unknown user gets
	// SCRAM.
	switch {
	case logins == nil:
		if err := caller.CheckUser(s.raw); err != nil {
			return fail("28000", "%v", err).advise(caller.TokensHint)
		}
	case slices.ContainsFunc(own, func(l Login) bool { return l.Verifier == "" }):
		s.login, err = s.askPassword(user, own)
	default:
		s.login, err = s.askProof(user, own)
	}
	s.submits = logins == nil || s.login.Writes
	s.writes = s.submits && s.server.options.Sign != nil
	return err
}

// logLogin logs the result of authentication. A client that hangs up is not logged as a failed
// login, because psql disconnects before it asks its user for the password.
func (s *session) logLogin(err error) {
	refusal, refused := errors.AsType[*failure](err)
	switch {
	case err == nil:
		s.caller.LogLogin()
	case !refused:
	case s.caller.Token == "":
		s.caller.LogFailedLogin("unknown user")
	case refusal.state == "28P01":
		s.caller.LogFailedLogin("wrong password")
	default:
		s.caller.LogFailedLogin("SQLSTATE " + refusal.state)
	}
}

func refusePassword(user string) error {
	return fail("28P01", "password authentication failed for user %q", user).
		advise("The password is the token, and the user its name in the file of tokens.")
}

// answerTo sends an authentication request, and returns the body of the client's response.
func (s *session) answerTo(m pgproto3.BackendMessage) ([]byte, error) {
	s.out.send(m)
	if err := s.out.flush(); err != nil {
		return nil, err
	}
	kind, body, err := s.in.next()
	if err == nil && kind != 'p' {
		err = fail("08P01", "expected password response, got message type %q", kind)
	}
	return body, err
}

// askPassword requests the cleartext password, unless it would cross the network unencrypted. It
// returns the login that has this password.
func (s *session) askPassword(user string, logins []Login) (Login, error) {
	address, isTCP := s.raw.RemoteAddr().(*net.TCPAddr)
	if !s.secure() && isTCP && !address.IP.IsLoopback() {
		refusal := fail("28000", "user %q would send the password for everybody to read", user)
		return Login{}, refusal.
			advise("Connect with sslmode=require, or give the token a verifier: juno help token.")
	}
	body, err := s.answerTo(&pgproto3.AuthenticationCleartextPassword{})
	if err != nil {
		return Login{}, err
	}
	given := sha256.Sum256([]byte(strings.TrimSuffix(string(body), "\x00")))
	for _, login := range logins {
		if subtle.ConstantTimeCompare(given[:], login.Password[:]) == 1 {
			return login, nil
		}
	}
	return Login{}, refusePassword(user)
}

// askProof authenticates by SCRAM, and returns the login whose password the client knows. A user
// may have several passwords, so it runs one conversation for each (passwords.go). An unknown user
// gets the same exchange, and fails as for a wrong password.
func (s *session) askProof(user string, logins []Login) (Login, error) {
	var binding scram.ChannelBinding
	offered := []string{mechanism}
	if conn, secure := s.in.conn.(*encrypted); secure && conn.binding.IsSupported() {
		binding, offered = conn.binding, []string{mechanismBound, mechanism}
	}
	talks, err := scramConversations(logins, s.server.nobody(s.decoyName()), binding)
	if err != nil {
		return Login{}, err
	}
	body, err := s.answerTo(&pgproto3.AuthenticationSASL{AuthMechanisms: offered})
	if err != nil {
		return Login{}, err
	}
	var first pgproto3.SASLInitialResponse
	if err := first.Decode(body); err != nil {
		return Login{}, malformed(err)
	}
	var challenge string // the same in all conversations
	for _, talk := range talks {
		if challenge, err = talk.Step(string(first.Data)); err != nil {
			return Login{}, fail("28P01", "SCRAM: %v", err)
		}
	}
	body, err = s.answerTo(&pgproto3.AuthenticationSASLContinue{Data: []byte(challenge)})
	if err != nil {
		return Login{}, err
	}
	for i, talk := range talks {
		if final, err := talk.Step(string(body)); err == nil && talk.Valid() && len(logins) > 0 {
			s.out.send(&pgproto3.AuthenticationSASLFinal{Data: []byte(final)})
			return logins[i], nil
		}
	}
	return Login{}, refusePassword(user)
}

// secure reports whether the connection uses TLS.
func (s *session) secure() bool {
	_, secure := s.in.conn.(*encrypted)
	return secure
}

// bindingOf returns the SCRAM channel binding, which is the hash of the server's certificate. There
// is none for certificates that RFC 5929 does not cover.
func bindingOf(config *tls.Config) scram.ChannelBinding {
	if config == nil || len(config.Certificates) == 0 {
		return scram.ChannelBinding{}
	}
	chain, err := x509.ParseCertificates(slices.Concat(config.Certificates[0].Certificate...))
	if err != nil || len(chain) == 0 {
		return scram.ChannelBinding{}
	}
	// The library expects the state of a client's connection, in which the server is the peer.
	binding, _ := scram.NewTLSServerEndpointBinding(&tls.ConnectionState{
		PeerCertificates: chain,
	})
	return binding
}

// nobody returns decoy credentials for an unknown user. While the server runs, they are the same at
// each attempt with that name, as a real user's would be.
func (s *Server) nobody(user string) scram.StoredCredentials {
	h := hmac.New(sha256.New, s.decoy[:])
	h.Write([]byte(user))
	sum := h.Sum(nil)
	return scram.StoredCredentials{
		KeyFactors: scram.KeyFactors{Salt: string(sum[:saltBytes]), Iters: iterations},
		StoredKey:  sum, ServerKey: sum,
	}
}
