package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"juno/internal/test/testenv"
)

// newOverlappingSite returns a site whose archive was repaired as release 0.9.0 did it. The first
// file is lost, and one long file has all entries from 1 on. Only that file has the account hidden,
// and its name sorts before the names of the standby's newest entries. short is the number of
// further files with one command each that precede the account.
func newOverlappingSite(t *testing.T, short int) failoverSite {
	top := t.TempDir()
	s := failoverSite{
		t, filepath.Join(top, "east"), filepath.Join(top, "west"), filepath.Join(top, "vault"),
	}
	s.must("init", s.east, "--clients", "bank")
	if err := os.WriteFile(s.east+"/juno.conf", []byte("archive = "+s.vault), 0o600); err != nil {
		t.Fatal(err)
	}
	// An update lists the files of the last 500 entries in any case, so there must be more.
	commands := slices.Concat([]string{`Open "first"`},
		slices.Repeat([]string{`batch test:200 Open "same"`}, 4),
		slices.Repeat([]string{`Open "same"`}, short))
	for _, command := range commands {
		s.try("shell", s.east, "--as", "bank", "-c", command)
		s.must("archive", s.east, "--to", s.vault)
	}
	s.must("restore", s.vault, s.west, "--update", "--keys", s.east)
	s.must("shell", s.east, "-c", `Open "hidden"`)
	other := filepath.Join(top, "other")
	s.must("archive", s.east, "--to", other)
	files, _ := filepath.Glob(s.vault + "/*/0*.juno")
	long, _ := filepath.Glob(other + "/*/0*.juno")
	if err := os.Remove(files[0]); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(long[0], s.vault+strings.TrimPrefix(long[0], other)); err != nil {
		t.Fatal(err)
	}
	return s
}

func (s failoverSite) wantHidden(dir string) {
	s.Helper()
	got := s.must("shell", dir, "-c", "SELECT name FROM accounts")
	if !strings.Contains(got, "hidden") {
		s.Errorf("%s lacks the newest archived entry, and has the accounts %s", dir, got)
	}
}

func TestReadersFindALongFile(t *testing.T) {
	testenv.Slow(t)
	for name, read := range map[string]func(failoverSite){
		"update": func(s failoverSite) { s.must("restore", s.vault, s.west, "--update") },
		"promote": func(s failoverSite) {
			s.must("promote", s.west, "--accept-loss")
			files, _ := filepath.Glob(s.vault + "/timelines/*/*/000000000001-*.juno")
			if len(files) > 0 {
				s.Errorf("the promotion has abandoned the long file, and written %s", files)
			}
			s.must("verify", s.vault, "--unpinned")
			s.must("restore", s.vault, s.west+"-restored")
			s.wantHidden(s.west + "-restored")
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newOverlappingSite(t, 1)
			read(s)
			s.wantHidden(s.west)
		})
	}
}
