package testenv

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
)

// CopyDescriptors duplicates this process's descriptors of dir and of everything in it, until the
// test ends. A child process has such copies between fork and exec, and they share their locks with
// the originals.
func CopyDescriptors(t testing.TB, dir string) {
	t.Helper()
	dir, err := filepath.EvalSymlinks(dir)
	if err != nil {
		t.Fatal(err)
	}
	open, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Fatal(err)
	}
	copied := 0
	for _, entry := range open {
		// The descriptors of other goroutines may be closed at any moment.
		path, _ := os.Readlink("/proc/self/fd/" + entry.Name())
		fd, err := strconv.Atoi(entry.Name())
		if err != nil || !strings.HasPrefix(path+"/", dir+"/") {
			continue
		}
		second, _, errno := syscall.Syscall(syscall.SYS_FCNTL, uintptr(fd),
			syscall.F_DUPFD_CLOEXEC, 0)
		if errno == 0 {
			copied++
			t.Cleanup(func() { _ = syscall.Close(int(second)) })
		}
	}
	if copied == 0 {
		t.Fatalf("nothing in %s is open", dir)
	}
}
