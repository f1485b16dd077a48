package postgres

import (
	"crypto/rand"
	"errors"

	"github.com/xdg-go/scram"

	"juno/internal/sys/inside"
)

// A user has two passwords while its token is rotated. SCRAM announces one salt before the client
// proves anything, so their verifiers must share it.

// InternalVerifierBeside is Verifier for a further password of the user that has another verifier.
// It is for Juno's own programs.
func InternalVerifierBeside(_ inside.Key, other, password string) (string, error) {
	c, err := readVerifier(other)
	if err != nil {
		return "", err
	}
	return verifierWith(password, c.KeyFactors)
}

// InternalCheckLogins returns why one user cannot have these logins. It is for Juno's own programs.
func InternalCheckLogins(_ inside.Key, logins []Login) error {
	salts := make(map[scram.KeyFactors]bool)
	for _, l := range logins {
		first := logins[0]
		if l.Writes != first.Writes || l.Limit != first.Limit || l.Monitor != first.Monitor {
			return errors.New("its lines differ in their rights, and a user has one set of them")
		}
		if l.Verifier == "" {
			continue
		}
		c, err := readVerifier(l.Verifier)
		if err != nil {
			return err
		}
		salts[c.KeyFactors] = true
	}
	if len(salts) > 1 {
		return errors.New("its lines have different salts: delete the new one, and create it " +
			"with juno token --tokens FILE")
	}
	return nil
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
