// Package pgserver runs this machine's PostgreSQL 15 on a loopback port, for tests and benchmarks.
//
// A server keeps its data and its log in one directory, which outlives it. If this process is
// root, the server runs as the user postgres or nobody, who must be able to reach that directory.
// It accepts every connection without a password and does not sync its files.
package pgserver

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"syscall"

	"juno/internal/sys/ports"
)

// Programs is the directory of PostgreSQL's programs.
const Programs = "/usr/lib/postgresql/15/bin"

// Server is a running server, whose superuser is juno.
type Server struct {
	Port string
	dir  string
}

// Start starts a server in a directory, with the databases that an earlier one left there.
// Settings have the form name=value.
func Start(dir string, settings ...string) (*Server, error) {
	s := &Server{dir: dir}
	if owner := owner(); owner != nil {
		if err := os.Chown(dir, int(owner.Uid), int(owner.Gid)); err != nil {
			return nil, err
		}
	}
	_, err := os.Stat(filepath.Join(dir, "data"))
	if errors.Is(err, fs.ErrNotExist) {
		err = s.run("initdb", "-A", "trust", "-U", "juno", "--locale=C.UTF-8", "-E", "UTF8",
			"--no-sync")
	}
	if err != nil {
		return nil, err
	}
	address, err := ports.Free(1)
	if err != nil {
		return nil, err
	}
	_, s.Port, _ = net.SplitHostPort(address)
	options := "-p " + s.Port + " -c listen_addresses=127.0.0.1 -c unix_socket_directories=" +
		" -c fsync=off -c timezone=UTC"
	for _, setting := range settings {
		options += " -c " + setting
	}
	return s, s.run("pg_ctl", "-l", "log", "-w", "start", "-o", options)
}

// Stop stops the server without a checkpoint.
func (s *Server) Stop() error { return s.run("pg_ctl", "-m", "immediate", "stop") }

// URL returns the connection string of a database.
func (s *Server) URL(database string) string {
	return "postgresql://juno@127.0.0.1:" + s.Port + "/" + database + "?sslmode=disable"
}

// owner returns the user to run as, or nil for the present one. PostgreSQL refuses to run as root.
func owner() *syscall.Credential {
	if os.Getuid() != 0 {
		return nil
	}
	for _, name := range []string{"postgres", "nobody"} {
		if u, err := user.Lookup(name); err == nil {
			uid, _ := strconv.Atoi(u.Uid)
			gid, _ := strconv.Atoi(u.Gid)
			return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
		}
	}
	return nil
}

func (s *Server) run(program string, args ...string) error {
	cmd := exec.Command(filepath.Join(Programs, program), append(args, "-D", "data")...)
	cmd.Dir = s.dir
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: owner()}
	log, err := os.Create(filepath.Join(s.dir, program+".out")) // a pipe would wait for the server
	if err != nil {
		return err
	}
	defer log.Close()
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Run(); err != nil {
		text, _ := os.ReadFile(log.Name())
		return fmt.Errorf("%s in %s: %w\n%s", program, s.dir, err, text)
	}
	return nil
}
