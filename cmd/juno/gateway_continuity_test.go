package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"juno"
	"juno/datadir"
	"juno/internal/storage/coverage"
	"juno/internal/test/testenv"
	"juno/vfs"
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

// reached returns the entry with which the newest round of a directory has ended.
func (s site) reached(name string) juno.Index {
	dir, err := datadir.Open(s.path(name))
	s.must(err)
	return (&coverage.Tracker{FS: vfs.OS{}, Dir: dir}).Last().Reached
}

// TestReplacedArchiveIsNotCounted takes the archive away from a primary. No exit code may then say
// that a switch-over is safe, until the archive is back or an operator has given it up.
func TestReplacedArchiveIsNotCounted(t *testing.T) {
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
			flags := []string{"east", "--archive", "vault", "--archive-every", "1h"}
			round := []string{"archive", "east", "--to", "vault"}
			east := s.serve("gateway", flags...)
			east.mustPay(t, "before")
			s.must(east.Stop())
			s.run("restore", "vault", "west", "--update", "--keys", "east")

			// The archive is replaced after the first round, which takes this entry.
			s.run("shell", "east", "-c", `Open "stopped"`)
			before := s.reached("east")
			east = s.serve("gateway", flags...)
			s.until("the first round", func() bool { return s.reached("east") > before })
			s.must(os.Rename(s.path("vault"), s.path("share")))
			replace(s)
			east.mustPay(t, "during")
			wantExitCode(t, east.Stop(), 1)
			s.fails(1, "lacks entry .* First mount .*--accept-loss", round...)
			s.fails(3, "lacks entry", "status", "east")

			east = s.serve("gateway", flags...)
			s.awaitMessage(east, "a promotion of a standby cannot be seen")
			east.mustPay(t, "restarted")
			s.must(os.RemoveAll(s.path("vault")))
			s.must(os.Rename(s.path("share"), s.path("vault")))
			s.must(east.Stop())
			s.run("restore", "vault", "west", "--update", "--keys", "east")
			s.wantPayments("west", []string{"before", "during", "restarted"})

			s.must(os.RemoveAll(s.path("vault")))
			replace(s)
			east = s.serve("gateway", flags...)
			s.awaitMessage(east, "round failed")
			remedy := s.fails(1, `archive east --to \S+ --accept-loss`, round...)
			s.run(strings.Fields(remedy)...)
			east.mustPay(t, "accepted")
			s.must(east.Stop())
			s.run("promote", "west")
			s.wantPayments("west", []string{"accepted"})
		})
	}
}

// TestOldPrimaryIsToldWhatToDo lets an old primary return, first without its archive.
func TestOldPrimaryIsToldWhatToDo(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	s.create("east")
	flags := []string{"east", "--archive", "vault", "--archive-every", "20ms"}
	s.must(s.serve("gateway", flags...).Stop())
	s.run("restore", "vault", "west", "--update", "--keys", "east")
	if status := s.run("status", "west"); !strings.Contains(status, "juno promote") {
		t.Errorf("the status of a standby does not name juno promote:\n%s", status)
	}
	s.run("promote", "west")

	s.must(os.Rename(s.path("vault"), s.path("share")))
	east := s.serve("gateway", flags...)
	s.awaitMessage(east, "a promotion of another copy cannot be seen")
	s.awaitMessage(east, "round failed")
	east.mustPay(t, "abandoned")
	s.must(os.Rename(s.path("share"), s.path("vault"))) // it fails if a second archive was begun
	wantExitCode(t, east.Stop(), 1)
	if strings.Contains(east.Tail(), "to repeat the round") {
		t.Errorf("a fenced gateway advises a round:\n%s", east.Tail())
	}

	status := s.fails(3, `(?s).*fenced, because.*`, "status", "east")
	if strings.Contains(status, "damage") || strings.Contains(status, "differs") {
		t.Errorf("a fence is reported as damage:\n%s", status)
	}
	list := regexp.MustCompile(`log east --from \d+`).FindString(status)
	if entries := s.run(strings.Fields(list)...); !strings.Contains(entries, "abandoned") {
		t.Errorf("juno %s lacks the payment:\n%s", list, entries)
	}

	// A standby that has followed a mistaken promotion needs a replacement that follows too.
	standby := regexp.MustCompile(`restore \S+ NEWDIR --update --follow --keys east`)
	follow := strings.Fields(standby.FindString(status))
	s.run(strings.Fields(strings.Replace(strings.Join(follow, " "), "--follow", "", 1))...)
	s.run("shell", "west", "-c", `Open "test"`)
	s.run("archive", "west", "--to", "vault")
	s.run("restore", "vault", "NEWDIR", "--update")
	s.run("promote", "east", "--abandon")
	s.fails(3, `juno log NEWDIR --from \d+.* --update --follow --keys`, follow...)

	out, err := s.command("promote", "east").CombinedOutput()
	if err != nil || !strings.Contains(string(out), "since an earlier promotion, at entry") {
		t.Errorf("the earlier abandoned entries have no date: %v\n%s", err, out)
	}
}
