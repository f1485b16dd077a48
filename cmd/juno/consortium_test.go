//go:build unix

package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
	"juno/internal/test/typist"
)

// TestConsortiumGuide follows docs/operate/CONSORTIUM.md as four Unix users.
func TestConsortiumGuide(t *testing.T) {
	testenv.Long(t)
	t.Run("as written", func(t *testing.T) {
		c := newConsortium(t)
		c.secrets = newSecretSearch(c.root)
		c.checkHomesArePrivate()
		c.followGuide("")
		for _, name := range partyNames {
			c.must(name, "juno verify node2 --ledger NEWHASH")
		}
		c.must("ben", "juno verify receipt.json --ledger HASH")
		c.must("ben", "juno verify receipt.json --genesis shared/genesis2 --ledger NEWHASH")
		c.checkOldAdministrator()
		c.checkHomesArePrivate()
		c.checkLeaksAreFound()
	})
	// Chance seldom gives the second survivor the higher head.
	t.Run("ann is behind", func(t *testing.T) { newConsortium(t).followGuide("ann") })
}

// followGuide types the guide, and compares the books before and after the disaster. The node of
// behind, if any, misses the last entries before it.
func (c *consortium) followGuide(behind string) {
	t := c.t
	turns := typist.Turns(t, filepath.Join("..", "..", "docs", "operate", "CONSORTIUM.md"))
	disaster := slices.IndexFunc(turns, func(turn typist.Turn) bool {
		return strings.HasPrefix(turn.Command, "kill -9")
	})
	if disaster < 0 {
		t.Fatal("the guide has no disaster")
	}
	c.follow(turns[:disaster])
	if behind != "" {
		c.must(behind, "kill $(jobs -p); wait; tail -f /dev/null &") // a job for the guide to stop
		c.must("ann", "juno shell books --as ann-ops -c 'AdjustAccount ben 7%1'")
	}
	before := c.must("ben", "juno shell books --as ben --read ordered "+booksQueries)
	for _, want := range []string{"assets:bank,-750", "2026-01-05,Dues", "2026-01-09,Rent"} {
		if !strings.Contains(before, want) {
			t.Fatalf("the books lack %q:\n%s", want, before)
		}
	}
	c.follow(turns[disaster:])

	if c.agreed["HASH"] == c.agreed["NEWHASH"] {
		t.Errorf("the recovered ledger has the old hash, %s", c.agreed["HASH"])
	}
	c.must("ann", "juno status --connect books --wait 1m")
	for _, name := range partyNames {
		if after := c.must(name, "juno shell node2 "+booksQueries); after != before {
			t.Errorf("the new node of %s has\n%s\nwant\n%s", name, after, before)
		}
	}
}

// booksQueries print the balances and the journal.
const booksQueries = `--format csv ` +
	`-c 'SELECT name, balance FROM accounts WHERE balance <> 0 ORDER BY name' ` +
	`-c 'SELECT date, memo, reference, log_index, committed_at FROM journal ORDER BY 4, 1' ` +
	`-c 'SELECT * FROM postings ORDER BY log_index, entry, account'`

var partyNames = []string{"ann", "ben", "cem", "dan"}

// firstUser is the uid and gid of the first party. Debian gives this range to no account.
const firstUser = 65100

// consortium is the parties' homes and the shared folder, side by side in root.
type consortium struct {
	t       *testing.T
	root    string
	parties map[string]*guideParty
	agreed  map[string]string // HASH and NEWHASH, as the first party typed them
	secrets *secretSearch     // nil: no search
}

type guideParty struct {
	*typist.User
	read map[string]string // HASH and NEWHASH, as this party last read them
}

func newConsortium(t *testing.T) *consortium {
	root, err := os.MkdirTemp("", "juno-consortium-") // only its owner can reach t.TempDir
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		logs, _ := filepath.Glob(filepath.Join(root, "*", "*.log"))
		for _, log := range logs {
			if text, err := os.ReadFile(log); err == nil && t.Failed() {
				t.Logf("%s:\n%s", log, text)
			}
		}
		if err := os.RemoveAll(root); err != nil {
			t.Error(err)
		}
	})
	c := &consortium{t, root, map[string]*guideParty{}, map[string]string{}, nil}
	shared, bin := filepath.Join(root, "shared"), t.TempDir()
	c.check(os.Chmod(root, 0o755), os.Mkdir(shared, 0o700), os.Chmod(shared, os.ModeSticky|0o777),
		os.Chmod(filepath.Dir(bin), 0o755), os.Chmod(bin, 0o755))
	for i, name := range partyNames {
		home, id := filepath.Join(root, name), firstUser+i
		c.check(os.Mkdir(home, 0o700), os.Symlink(shared, filepath.Join(home, "shared")))
		testenv.Privileged(t, "change the owner of a file", os.Chown(home, id, id))
		c.parties[name] = &guideParty{typist.NewUser(t, uint32(id), home, bin), map[string]string{}}
		umask := []string{"077", "022", "077", "077"}[i]
		got := c.must(name, "umask "+umask+"; echo $(id -u) $(id -G)")
		if want := fmt.Sprint(id, id); strings.TrimSpace(got) != want {
			t.Fatalf("%s has the uid and groups %s, want %s", name, got, want)
		}
	}
	program, err := exec.LookPath("juno") // that of TestMain, in a private folder
	c.check(err)
	c.check(exec.Command("install", "-m", "755", program, bin).Run())
	return c
}

func (c *consortium) check(errs ...error) {
	c.t.Helper()
	if err := errors.Join(errs...); err != nil {
		c.t.Fatal(err)
	}
}

var (
	hashWord   = regexp.MustCompile(`\b(NEW)?HASH\b`)
	hashSource = regexp.MustCompile(`^juno (genesis|recover approve) `)
	hashLine   = regexp.MustCompile(`(?m)^(?:ledger|new ledger:) +([0-9a-f]{64})\b`)
)

// follow types commands of the guide, and has each party note the hashes that it is shown.
func (c *consortium) follow(turns []typist.Turn) {
	c.t.Helper()
	for _, turn := range turns {
		shown := hashLine.FindStringSubmatch(c.must(turn.Party, turn.Command))
		if shown == nil || !hashSource.MatchString(turn.Command) {
			continue
		}
		if read := c.parties[turn.Party].read; read["HASH"] == "" {
			read["HASH"] = shown[1]
		} else if read["HASH"] != shown[1] {
			read["NEWHASH"] = shown[1]
		}
	}
}

// run types a command with the hashes that the party has read, and then searches for secrets.
func (c *consortium) run(name, command string) (out string, code int) {
	c.t.Helper()
	p := c.parties[name]
	if p == nil {
		c.t.Fatalf("%s$ %s: no such party", name, command)
	}
	out, code = p.Run(hashWord.ReplaceAllStringFunc(command, func(word string) string {
		if c.agreed[word] == "" {
			c.agreed[word] = p.read[word]
		}
		if p.read[word] == "" || p.read[word] != c.agreed[word] {
			c.t.Fatalf("%s has read %s %q, another party %q", name, word, p.read[word],
				c.agreed[word])
		}
		return p.read[word]
	}))
	c.t.Logf("%s$ %s\n%s", name, command, strings.TrimSpace(out))
	if c.secrets != nil {
		c.check(c.secrets.inFiles(), c.secrets.in("the output", []byte(out)))
	}
	return out, code
}

func (c *consortium) must(name, command string) string {
	c.t.Helper()
	out, code := c.run(name, command)
	if code != 0 {
		c.t.Fatalf("%s$ %s: exit code %d", name, command, code)
	}
	return out
}

func (c *consortium) mustFail(name, command, message string) {
	c.t.Helper()
	if out, code := c.run(name, command); code == 0 || !strings.Contains(out, message) {
		c.t.Errorf("%s$ %s: exit code %d, want a failure with %q", name, command, code, message)
	}
}

func (c *consortium) checkHomesArePrivate() {
	for _, name := range partyNames {
		for _, other := range partyNames {
			out, _ := c.parties[name].Run(fmt.Sprintf(": < ../%s; : < ../%[1]s/%[1]s.admin", other))
			if denied := strings.Count(out, "Permission denied") == 2; denied != (other != name) {
				c.t.Errorf("%s opens the home and the key of %s: %q", name, other, out)
			}
		}
	}
}

// checkOldAdministrator tries the key that Dan has replaced: first as the guide installs a key,
// then copied into place, and last as a client's, so that it is the nodes that refuse it.
func (c *consortium) checkOldAdministrator() {
	c.must("dan", "cmp dan2.admin books/keys/dan.admin && cp -R books old")
	c.must("dan", "juno shell old -c 'SELECT count(*) FROM journal'")
	c.mustFail("dan", "juno join old --key dan.admin --replace", "was retired")
	c.must("dan", "cp dan.admin old/keys/dan.admin")
	c.mustFail("dan", "juno admin threshold old 2 --sign-only approval", "no administrator's key")
	c.must("dan", "mv old/keys/dan.admin old/keys/dan-ops.key")
	c.mustFail("dan", "juno shell old -c 'SELECT count(*) FROM journal'", "not admitted")
}

// checkLeaksAreFound shows that the search for secrets can fail.
func (c *consortium) checkLeaksAreFound() {
	// Four keys of administrators and of nodes, one replacement of each, two operators', two
	// clients', and four of new nodes.
	if n := len(c.secrets.keys); n != 18 {
		c.t.Errorf("found %d keys, want 18", n)
	}
	key, err := os.ReadFile(filepath.Join(c.root, "ann", "ann.admin"))
	c.check(err)
	for file, text := range map[string]string{
		"ben/copy": string(key), "shared/copy": string(key), "ann/other.log": "read " + string(key),
	} {
		path := filepath.Join(c.root, file)
		c.check(os.WriteFile(path, []byte(text), 0o600))
		if c.secrets.inFiles() == nil {
			c.t.Errorf("Ann's key was not found in %s", file)
		}
		c.check(os.Remove(path))
		c.check(c.secrets.inFiles())
	}
}
