package bookroot

import (
	"slices"
	"strings"
	"testing"
)

func TestLineIsRecognizedInEveryLayout(t *testing.T) {
	// This is the output of: printf 'a b' | sha256sum
	const hash = "c8687a08aa5d6ed2044328fa6a697ab8e96dc34291e8c2034ae8c38e6fcc6d65"
	wide := "\xff\xfe" + strings.Join(strings.Split("a b\r\n", ""), "\x00") + "\x00"
	for _, file := range []string{
		"a b", " a\t b \r\n\n", "# c d\ra b\r", "\n\ufeffa b\na b", wide,
	} {
		if got := LineHashes([]byte(file)); !slices.Equal(got, []string{hash}) {
			t.Errorf("%q has the hashes %v", file, got)
		}
		revoked, names := Revoke([]byte(file), only(hash))
		if len(LineHashes(revoked)) > 0 || !slices.Contains(names, "a") {
			t.Errorf("%q becomes %q, with the names %v", file, revoked, names)
		}
		same, names := Revoke([]byte(file), only("0"))
		if string(same) != file || names != nil {
			t.Errorf("%q becomes %q, although nothing is revoked", file, same)
		}
	}
}

func only(hash string) func(string) bool {
	return func(other string) bool { return other == hash }
}
