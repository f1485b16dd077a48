package postgres

import (
	"cmp"
	"crypto/rand"

	"github.com/xdg-go/scram"
)

// A user has two passwords while its token is rotated. SCRAM announces one salt before the client
// proves anything, so their verifiers must share it.

// VerifierBeside is Verifier for a user's second password. It reuses the salt and the
// iterations of the verifier other.
func VerifierBeside(other, password string) (string, error) {
	c, err := readVerifier(other)
	if err != nil {
		return "", err
	}
	return verifierWith(password, c.KeyFactors)
}

// UsableLogins returns the logins of one user that a single SCRAM exchange can check, and the
// ones without a verifier. It drops a login whose salt or iterations differ from the first
// verifier's.
func UsableLogins(logins []Login) (usable []Login, _ error) {
	var first scram.KeyFactors
	for _, l := range logins {
		if l.Verifier != "" {
			c, err := readVerifier(l.Verifier)
			if err != nil {
				return nil, err
			}
			if first = cmp.Or(first, c.KeyFactors); c.KeyFactors != first {
				continue
			}
		}
		usable = append(usable, l)
	}
	return usable, nil
}

// scramConversations returns a conversation for each login, or one with the decoy if there is
// none. They share a nonce, so that one exchange with the client serves them all.
func scramConversations(
	logins []Login, decoy scram.StoredCredentials, binding scram.ChannelBinding,
) (talks []*scram.ServerConversation, err error) {
	all := []scram.StoredCredentials{decoy}
	if len(logins) > 0 {
		all = make([]scram.StoredCredentials, len(logins))
	}
	for i, l := range logins {
		if all[i], err = readVerifier(l.Verifier); err != nil {
			return nil, err
		}
	}
	nonce := rand.Text()
	for _, c := range all {
		server, err := scram.SHA256.NewServer(func(string) (scram.StoredCredentials, error) {
			return c, nil
		})
		if err != nil {
			return nil, err
		}
		server = server.WithNonceGenerator(func() string { return nonce })
		talks = append(talks, server.NewConversationWithChannelBinding(binding))
	}
	return talks, nil
}
