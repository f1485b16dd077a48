package gateway

import (
	"crypto/rand"
	"crypto/sha256"
	"slices"
	"time"
)

const (
	// sessionLasts is how long a sign-in to the web UI is valid: a long working day.
	sessionLasts = 12 * time.Hour
	// sessionsMax bounds the sessions of one token. A further sign-in ends the oldest of them.
	sessionsMax = 100
)

// session is one sign-in to the web UI. The browser's cookie has a random id and not the token, so
// a copy of the cookie can only read, and only until the session ends. Sessions are kept in memory,
// and so end with the process.
type session struct {
	key    [sha256.Size]byte // the hash of its id, so that the time of a lookup reveals no id
	token  [sha256.Size]byte // the hash of the token that has signed in
	expiry *time.Timer
}

// beginSession starts a session of the token with a hash, and returns the session's id.
func (t *Tokens) beginSession(token [sha256.Size]byte) string {
	id := rand.Text()
	s := &session{key: sha256.Sum256([]byte(id)), token: token}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.sessions == nil {
		t.sessions = map[[sha256.Size]byte]*session{}
		t.signedIn = map[[sha256.Size]byte][]*session{}
	}
	if own := t.signedIn[token]; len(own) == sessionsMax {
		t.endLocked(own[0])
	}
	t.sessions[s.key], t.signedIn[token] = s, append(t.signedIn[token], s)
	s.expiry = time.AfterFunc(sessionLasts, func() { t.endSession(s) })
	return id
}

// session returns the session with an id, or nil if there is none. t may be nil.
func (t *Tokens) session(id string) *session {
	if t == nil {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.sessions[sha256.Sum256([]byte(id))]
}

// endSession ends a session, and the requests that are running in it. s may be nil.
func (t *Tokens) endSession(s *session) {
	if s == nil {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.endLocked(s)
}

func (t *Tokens) endLocked(s *session) {
	s.expiry.Stop()
	delete(t.sessions, s.key)
	t.signedIn[s.token] = slices.DeleteFunc(t.signedIn[s.token],
		func(other *session) bool { return other == s })
	if len(t.signedIn[s.token]) == 0 {
		delete(t.signedIn, s.token)
	}
	for r := range t.running {
		if r.given.session == s {
			r.revoke()
		}
	}
}

// endRevokedLocked ends the sessions whose token is gone, so that they stay ended even if the token
// is added again.
func (t *Tokens) endRevokedLocked() {
	for token, own := range t.signedIn {
		if find(t.all, token).role == RoleNone {
			for _, s := range slices.Clone(own) {
				t.endLocked(s)
			}
		}
	}
}
