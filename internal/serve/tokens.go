package serve

import (
	"bytes"
	"cmp"
	"fmt"
	"log/slog"
	"time"

	"juno"
	"juno/internal/admin/bookroot"
	"juno/internal/admin/revocations"
	"juno/internal/serve/gateway"
	"juno/internal/serve/postgres"
)

// tokenFile is the tokens of one ledger, for both ports. Once they are served, only the goroutine
// that watches the file uses it, except for checkAge.
type tokenFile struct {
	watched
	options  Options
	tokens   *gateway.Tokens
	expiry   time.Time        // when the next token expires; zero if none will
	sessions *postgres.Server // nil until attach is called
	shared   *sharedTokens    // nil unless share has found an archive

	// isBook says that the file is in the directory of a book.
	isBook bool
	// revocations is nil until the ledger's directory is known.
	revocations *revocations.Directory
	// applied is the content that was last put into effect, and refused names its revoked tokens.
	applied []byte
	refused string
	age     tokensAge
	// binding has the ledger hashes that the file named when its tokens were put into effect.
	binding bookroot.Binding
	// ledger is the genesis that was passed to bind. While it is nil, no binding is checked.
	ledger *juno.Genesis
}

// newTokenFile returns the token file that o names. It admits nobody until the file is loaded.
func newTokenFile(o Options) *tokenFile {
	f := &tokenFile{options: o, tokens: &gateway.Tokens{}}
	f.watched = watched{
		what: "tokens", paths: []string{o.Tokens}, apply: f.setTokens, onCheck: f.poll,
		onUnreadable: f.admitNobody, afterFailure: "only the tokens of valid lines are admitted",
	}
	return f
}

// setTokens gives both ports the tokens of a file, whose text is contents[0]. A token is valid only
// while its line is in the file, so no previous token survives an error. An invalid line admits
// nobody, and the other lines still count. A file of another ledger admits nobody.
func (f *tokenFile) setTokens(contents [][]byte) error {
	binding := bookroot.ReadBinding(contents[0])
	if f.ledger != nil {
		if err := binding.Check(f.ledger, f.paths[0]); err != nil {
			f.admitNobody()
			return err
		}
	}
	if f.shared != nil && !bytes.Equal(f.applied, contents[0]) {
		f.shared.noteContent(contents[0])
	}
	f.applied = contents[0]
	valid := f.withoutRevoked(contents[0])
	tokens, err := gateway.ReadTokens(bytes.NewReader(valid))
	if f.options.Postgres != "" {
		var errVerifiers error
		tokens, errVerifiers = withValidVerifiers(tokens)
		err = cmp.Or(err, errVerifiers)
		f.warnOfSalts(tokens)
	}
	f.binding = binding
	f.admit(tokens)
	if err != nil {
		return fmt.Errorf("%s: %w", f.paths[0], err)
	}
	return nil
}

// applyAgain puts the revocations into effect, if they have changed.
func (f *tokenFile) applyAgain() {
	if f.revocations != nil && f.revocations.Changed() && f.handled.contents != nil {
		_ = f.setTokens(f.handled.contents) // the reload has reported an invalid line
	}
}

func (f *tokenFile) admitNobody() { f.admit(&gateway.Tokens{}) }

// withValidVerifiers removes the tokens whose verifiers the PostgreSQL port cannot read. The error
// names the first of them.
func withValidVerifiers(tokens *gateway.Tokens) (_ *gateway.Tokens, invalid error) {
	valid, _ := tokens.ValidLogins()
	for _, l := range valid {
		if err := postgres.CheckVerifier(l.Verifier); err != nil && l.Verifier != "" {
			tokens = tokens.Without(l.Hash)
			invalid = cmp.Or(invalid, fmt.Errorf("tokens: %s: %w", l.Name, err))
		}
	}
	return tokens, invalid
}

// warnOfSalts warns of tokens that the PostgreSQL port cannot use. Several tokens may have the same
// name, and are then passwords of one user, but a SCRAM exchange uses only one salt.
func (f *tokenFile) warnOfSalts(tokens *gateway.Tokens) {
	users, _ := logins(tokens)
	for name, own := range users {
		if usable, _ := postgres.UsableLogins(own); len(usable) < len(own) {
			fmt.Fprintf(f.options.Err, "warning: %s: a later secret of %s has another salt, so "+
				"the PostgreSQL port refuses it while the first is valid: create it with juno "+
				"token --tokens FILE\n", f.paths[0], name)
		}
	}
}

// bind fails if the tokens in effect are for another ledger. Otherwise it makes every reload refuse
// such tokens, until unbind is called.
func (f *tokenFile) bind(ledger *juno.Genesis) error {
	if err := f.binding.Check(ledger, f.paths[0]); err != nil {
		return err
	}
	f.ledger = ledger
	return nil
}

func (f *tokenFile) unbind() { f.ledger = nil }

// admit puts the unexpired tokens of a file into effect, and ends the reads and sessions of all
// other tokens.
func (f *tokenFile) admit(tokens *gateway.Tokens) {
	var users map[string][]postgres.Login
	// The next expiry is found before Replace revokes the expired tokens. In the other order, a
	// token that expired between the two steps would never be revoked by poll.
	users, f.expiry = logins(tokens)
	f.tokens.Replace(tokens)
	if f.sessions == nil {
		return
	}
	for name, own := range users {
		users[name], _ = postgres.UsableLogins(own) // setTokens has checked them
	}
	f.sessions.SetLoginLists(users)
}

// attach makes the tokens the users of a PostgreSQL server, from now on.
func (f *tokenFile) attach(sessions *postgres.Server) {
	f.age.mu.Lock()
	defer f.age.mu.Unlock()
	f.sessions = sessions
	f.admit(f.tokens)
	f.suspend(f.age.suspended.Load())
}

// poll runs after every check of the file. It records for the metrics whether the last reload has
// failed, and revokes the tokens that have expired or that another machine has revoked.
func (f *tokenFile) poll(log *slog.Logger) {
	f.applyShared()
	f.tokens.NoteInvalid(f.failed)
	if expiry := f.expiry; !expiry.IsZero() && !time.Now().Before(expiry) {
		f.admit(f.tokens)
		log.Warn("a token has expired", "event", "token_expired", "file", f.paths[0],
			"until", expiry)
	}
}

// logins returns the valid tokens as users with passwords, and when the next one expires.
func logins(tokens *gateway.Tokens) (map[string][]postgres.Login, time.Time) {
	valid, expiry := tokens.ValidLogins()
	users := make(map[string][]postgres.Login)
	for _, l := range valid {
		users[l.Name] = append(users[l.Name], postgres.Login{
			Password: l.Hash, Verifier: l.Verifier, Writes: l.Role >= gateway.RoleSubmit,
			Plain: l.Role == gateway.RoleSubmit, Limit: l.Limit, Monitor: l.Monitor,
		})
	}
	return users, expiry
}
