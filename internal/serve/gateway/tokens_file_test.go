package gateway

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"
)

func TestTokenFilesAreReadOrRefused(t *testing.T) {
	line := fmt.Sprintf("alice %x read", sha256.Sum256([]byte("secret")))
	wide := strings.Join(strings.Split(line+"\r\n", ""), "\x00") + "\x00"
	for _, text := range []string{"# staff\r" + line + "\r", "\ufeff" + line, "\xff\xfe" + wide} {
		tokens, err := ReadTokens(strings.NewReader(text))
		if err != nil || tokens.role("secret") != RoleRead || tokens.Logins()[0].Name != "alice" {
			t.Errorf("%q: %+v, %v", text, tokens, err)
		}
	}
	for text, want := range map[string]string{
		"# staff\n" + wide: "line 2: the text has zero bytes",
		line + "\n" + strings.Replace(line, "read", "submit", 1): "line 2: the token has another",
	} {
		_, err := ReadTokens(strings.NewReader(text))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

func (t *Tokens) role(secret string) Role {
	return credential{secret: secret}.lookup(t.current()).role
}
