//go:build unix

package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"juno/internal/test/testenv"
)

// serviceUser is the system user of a service.
const serviceUser = 4711

// TestBooksBelongToTheOwnerOfTheirRoot runs as the superuser, as an operator does with sudo.
func TestBooksBelongToTheOwnerOfTheirRoot(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	for _, root := range []string{"keyed", "backed"} {
		s.must(os.Mkdir(s.path(root), 0o700))
		testenv.Privileged(t, "change the owner of a file",
			os.Chown(s.path(root), serviceUser, serviceUser))
	}
	old := s.serveManaged("tenants")
	s.signUp(old, "early")
	s.issue(old, "early", "leaked")
	s.run("backup", "--books", "tenants", "monday")
	s.run("restore", "--books", "vault", "keyed", "--master-key", "saved.key")
	s.storeDeletion(old, "early/tokens/leaked")
	s.signUp(old, "late")
	old.Kill()
	s.must(filepath.Walk(s.path("vault"), func(path string, _ fs.FileInfo, _ error) error {
		return os.Chown(path, serviceUser, serviceUser)
	}))
	s.run("restore", "--books", "monday", "backed", "--from", "vault")
	s.run("promote", "--books", "keyed")
	s.run("init", "keyed/manual", "--clients", "bank")
	s.wantOwnedByService("keyed", "keyed/late", "backed", "vault")
}

func (s site) wantOwnedByService(folders ...string) {
	for _, folder := range folders {
		s.must(filepath.Walk(s.path(folder), func(path string, info fs.FileInfo, err error) error {
			if err == nil && info.Sys().(*syscall.Stat_t).Uid != serviceUser {
				s.t.Errorf("the service cannot open %s", path)
			}
			return err
		}))
	}
}

// The superuser is the first to name a book in an archive, and the first to begin a tail there.
func TestFoldersOfAnArchiveBelongToItsOwner(t *testing.T) {
	testenv.Slow(t)
	s := newSite(t)
	for _, archive := range []string{"vault", "mirror"} {
		s.must(os.Mkdir(s.path(archive), 0o700))
		testenv.Privileged(t, "change the owner of a file",
			os.Chown(s.path(archive), serviceUser, serviceUser))
	}
	p := s.serveManaged("tenants")
	s.signUp(p, "acme")
	s.must(p.Stop())
	s.run("archive", "--books", "tenants", "--to", "mirror")
	s.wantOwnedByService("mirror/books/acme", "mirror", "vault")
}
