//go:build unix

package main

import (
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"juno/internal/test/testenv"
)

// TestBooksBelongToTheOwnerOfTheirRoot runs as the superuser, as an operator does with sudo.
func TestBooksBelongToTheOwnerOfTheirRoot(t *testing.T) {
	testenv.Slow(t)
	const service = 4711
	s := newSite(t)
	for _, root := range []string{"keyed", "backed"} {
		s.must(os.Mkdir(s.path(root), 0o700))
		testenv.Privileged(t, "change the owner of a file",
			os.Chown(s.path(root), service, service))
	}
	old := s.serveManaged("tenants")
	s.signUp(old, "early")
	s.issue(old, "early", "leaked")
	s.run("backup", "--books", "tenants", "monday")
	s.run("restore", "--books", "vault", "keyed", "--master-key", "saved.key")
	s.manage(old, http.StatusOK, "DELETE early/tokens/leaked", "")
	s.signUp(old, "late")
	old.Kill()
	s.must(filepath.Walk(s.path("vault"), func(path string, _ fs.FileInfo, _ error) error {
		return os.Chown(path, service, service)
	}))
	s.run("restore", "--books", "monday", "backed", "--from", "vault")
	s.run("promote", "--books", "keyed")
	s.run("init", "keyed/manual", "--clients", "bank")
	for _, folder := range []string{"keyed", "keyed/late", "backed", "vault"} {
		s.must(filepath.Walk(s.path(folder), func(path string, info fs.FileInfo, err error) error {
			if err == nil && info.Sys().(*syscall.Stat_t).Uid != service {
				t.Errorf("the service cannot open %s", path)
			}
			return err
		}))
	}
}
