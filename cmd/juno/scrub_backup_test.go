package main

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

const backupSegment = "log/00000001.wal"

// backupScene is a site with the backup "good", whose last entry pays "third". The backup "older"
// ends before that entry, "equal" and "equal.juno" end with it, and "books" also pays "fourth".
type backupScene struct {
	site
	segment []byte // the log of "good"
}

func newBackupScene(t *testing.T) backupScene {
	s := newSite(t)
	s.create("books")
	pay := func(reference string) {
		s.run("shell", "books", "-c",
			fmt.Sprintf(`Post ref %q debit "cash" 1 USD, credit "shop" 1 USD`, reference))
	}
	pay("first")
	pay("second")
	s.run("backup", "books", "older")
	pay("third")
	s.run("backup", "books", "good")
	s.run("backup", "books", "equal")
	s.run("snapshot", "export", "books", "equal.juno", "--whole")
	pay("fourth")
	segment, err := os.ReadFile(s.path("good/" + backupSegment))
	s.must(err)
	return backupScene{s, segment}
}

// damage makes a copy of "good" in which the bytes [from, to) of the log are wrong. Without tip, it
// is like a backup of release 0.9.0, which has no file TIP.
func (s backupScene) damage(name string, from, to int, tip bool) {
	s.must(os.CopyFS(s.path(name), os.DirFS(s.path("good"))))
	segment := bytes.Clone(s.segment)
	for at := from; at < min(to, len(segment)); at++ {
		segment[at] ^= 0x55
	}
	s.must(os.WriteFile(s.path(name+"/"+backupSegment), segment, 0o600))
	if !tip {
		s.must(os.RemoveAll(s.path(name + "/log/TIP")))
	}
}

// findsDamage runs juno, wants exit code 3, and returns all that it has printed.
func (s backupScene) findsDamage(words ...string) string {
	s.t.Helper()
	cmd := s.command(words...)
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != 3 {
		s.t.Fatalf("juno %v: %v, want exit code 3\n%s", words, err, out)
	}
	return string(out)
}

// logFiles returns the contents of the files of a log, apart from its lock.
func (s backupScene) logFiles(name string) map[string]string {
	paths, err := filepath.Glob(s.path(name + "/log/*"))
	s.must(err)
	files := map[string]string{}
	for _, path := range paths {
		content, err := os.ReadFile(path)
		s.must(err)
		files[filepath.Base(path)] = string(content)
	}
	delete(files, "LOCK")
	return files
}

var printedScrub = regexp.MustCompile(`juno (scrub \S+( --from SOURCE)?)`)

// repair runs the last remedy that juno verify prints for a backup, and checks the result. It
// returns the number of verify's findings.
func (s backupScene) repair(name, source string) (findings int) {
	s.t.Helper()
	said := s.findsDamage("verify", name)
	remedies := printedScrub.FindAllStringSubmatch(said, -1)
	if remedies == nil {
		s.t.Fatalf("juno verify %s printed:\n%s", name, said)
	}
	words := strings.Fields(strings.Replace(remedies[len(remedies)-1][1], "SOURCE", source, 1))
	out, err := s.command(words...).CombinedOutput()
	if err != nil || bytes.Contains(out, []byte("ends early")) {
		s.t.Fatalf("juno %v: %v\n%s", words, err, out)
	}
	s.run("verify", name)
	paid := s.references(name)
	if !paid["first"] || !paid["third"] || paid["fourth"] != (words[len(words)-1] == "books") {
		s.t.Errorf("after juno %v, the payments are %v", words, paid)
	}
	return strings.Count(said, "BAD")
}

func TestThePrintedRemedyRepairsABackup(t *testing.T) {
	testenv.Slow(t)
	s := newBackupScene(t)
	// The rounds divide the log evenly, and go through all combinations of the other choices.
	const rounds = 24
	random, step := rand.New(rand.NewPCG(1, 1)), len(s.segment)/rounds
	for n := range rounds {
		at := len(s.segment) - 1 - n*step - random.IntN(step)
		tip, length := n%4 == 3, []int{1, 4, 200}[random.IntN(3)]
		name := fmt.Sprintf("at%d-bytes%d-tip-%t", at, length, tip)
		s.damage(name, at, at+length, tip)
		findings := s.repair(name, []string{"equal", "books", "equal.juno"}[n%3])
		if length == 1 && findings != 1 {
			t.Errorf("%s: one damaged byte has %d findings", name, findings)
		}
	}
}

// The original may be gone, so damage that spares the entries must need no source.
func TestABackupRepairsItsRecordsAlone(t *testing.T) {
	testenv.Slow(t)
	s := newBackupScene(t)
	s.damage("copy", len(s.segment)-200, len(s.segment), true)
	if findings := s.repair("copy", "missing"); findings != 1 {
		t.Errorf("one damaged range has %d findings", findings)
	}
}

// A source that ends too early must not make a shorter history pass for the whole backup.
func TestAnOlderSourceLeavesABackupUnchanged(t *testing.T) {
	testenv.Slow(t)
	s := newBackupScene(t)
	last := bytes.LastIndex(s.segment, []byte("third"))
	for name, to := range map[string]int{"entry": last + 1, "batch": last + 400} {
		s.damage(name, last, to, false)
		s.damage(name+"-tip", last, to, true)
		before := s.logFiles(name)
		s.findsDamage("scrub", name, "--from", "older")
		if name == "batch" && !maps.Equal(before, s.logFiles(name)) {
			t.Error("the failed repair has changed the log")
		}
		s.findsDamage("scrub", name+"-tip", "--from", "older")
		for _, name := range []string{name, name + "-tip"} {
			s.run("scrub", name, "--from", "equal")
			if s.run("verify", name); !s.references(name)["third"] {
				t.Errorf("%s lacks its last entry", name)
			}
		}
	}
}
