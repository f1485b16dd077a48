package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// fails runs juno, and wants an exit code and a pattern in its output. It returns the match.
func (s site) fails(code int, pattern string, words ...string) string {
	s.t.Helper()
	out, err := s.command(words...).CombinedOutput()
	wantExitCode(s.t, err, code)
	match := regexp.MustCompile(pattern).FindString(string(out))
	if match == "" {
		s.t.Fatalf("juno %v does not say %s:\n%s", words, pattern, out)
	}
	return match
}

func (s site) awaitMessage(p served, text string) {
	s.t.Helper()
	s.until(text, func() bool { return strings.Contains(s.output(p), text) })
}

// TestTailDoesNotBeginInAReplacedArchive gives --archive to a directory that has archived before,
// while its archive is not mounted, or is an older copy.
func TestTailDoesNotBeginInAReplacedArchive(t *testing.T) {
	testenv.Slow(t)
	replacements := map[string]func(s site){
		"missing": func(site) {},
		"empty":   func(s site) { s.must(os.Mkdir(s.path("vault"), 0o700)) },
		"older":   func(s site) { s.must(os.CopyFS(s.path("vault"), os.DirFS(s.path("old")))) },
	}
	for name, replace := range replacements {
		t.Run(name, func(t *testing.T) {
			s := newSite(t)
			s.create("east")
			s.run("archive", "east", "--to", "old")
			s.must(os.CopyFS(s.path("vault"), os.DirFS(s.path("old"))))
			s.must(s.serve("gateway", "east", "--archive", "vault").Stop())
			s.run("archive", "east", "--detach")
			s.must(os.Rename(s.path("vault"), s.path("share")))
			replace(s)
			s.fails(3, "lacks entry", "status", "east")
			if name != "older" {
				s.fails(1, "Try again", "archive", "east", "--to", "vault", "--accept-loss")
				s.run("archive", "east", "--to", "vault", "--detach")
			}
			remedy := s.fails(1, `archive east --to \S+ --accept-loss`, "gateway", "east",
				"--listen", "127.0.0.1:0", "--archive", "vault")
			s.run(strings.Fields(remedy)...)
			s.serve("gateway", "east", "--archive", "vault").mustPay(t, "accepted")
			s.run("restore", "vault", "west")
			s.wantPayments("west", []string{"accepted"})
		})
	}
}
