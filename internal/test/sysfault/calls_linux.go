//go:build amd64 || arm64

package sysfault

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// kind is a kind of call: how it fails, and how its arguments name a file.
type kind struct {
	name  string
	errno unix.Errno
	file  func(*notification) string
}

var kinds = map[int32]kind{
	unix.SYS_OPENAT:    {"open", unix.ENOSPC, pathArgument},
	unix.SYS_MKDIRAT:   {"mkdir", unix.ENOSPC, pathArgument},
	unix.SYS_RENAMEAT:  {"rename", unix.EIO, pathArgument},
	unix.SYS_RENAMEAT2: {"rename", unix.EIO, pathArgument},
	unix.SYS_UNLINKAT:  {"unlink", unix.EIO, pathArgument},
	unix.SYS_FTRUNCATE: {"truncate", unix.EIO, descriptorArgument(0)},
	unix.SYS_FALLOCATE: {"allocate", unix.ENOSPC, descriptorArgument(0)},
	unix.SYS_WRITE:     {"write", unix.ENOSPC, descriptorArgument(0)},
	unix.SYS_PWRITE64:  {"write", unix.ENOSPC, descriptorArgument(0)},
	unix.SYS_FSYNC:     {"fsync", unix.EIO, descriptorArgument(0)},
	unix.SYS_FDATASYNC: {"fsync", unix.EIO, descriptorArgument(0)},
	unix.SYS_MMAP:      {"mmap", unix.ENOMEM, descriptorArgument(4)},
	unix.SYS_MREMAP:    {"mremap", unix.ENOMEM, addressArgument},
	unix.SYS_MSYNC:     {"msync", unix.EIO, addressArgument},
}

// notification and response are struct seccomp_notif and struct seccomp_notif_resp.
type (
	notification struct {
		id        uint64
		thread, _ uint32
		call, _   int32
		_         uint64
		arguments [6]uint64
	}
	response struct {
		id    uint64
		_     int64
		errno int32
		flags uint32
	}
)

func (n *notification) proc(name string) string {
	return fmt.Sprintf("/proc/%d/%s", n.thread, name)
}

func descriptorArgument(i int) func(*notification) string {
	return func(n *notification) string {
		path, _ := os.Readlink(n.proc(fmt.Sprint("fd/", int32(n.arguments[i]))))
		return strings.TrimSuffix(path, " (deleted)")
	}
}

// pathArgument reads a directory's descriptor and a path that may be relative to it.
func pathArgument(n *notification) string {
	memory, err := os.Open(n.proc("mem"))
	if err != nil {
		return ""
	}
	defer memory.Close()
	b := make([]byte, unix.PathMax)
	_, _ = memory.ReadAt(b, int64(n.arguments[1])) // a mapping may end after the path
	path, _, _ := bytes.Cut(b, []byte{0})
	if filepath.IsAbs(string(path)) {
		return string(path)
	}
	return filepath.Join(descriptorArgument(0)(n), string(path))
}

func addressArgument(n *notification) string {
	mappings, _ := os.ReadFile(n.proc("maps"))
	for line := range strings.Lines(string(mappings)) {
		var from, to uint64
		_, _ = fmt.Sscanf(line, "%x-%x", &from, &to)
		_, path, isFile := strings.Cut(line, " /")
		if isFile && from <= n.arguments[0] && n.arguments[0] < to {
			return "/" + strings.TrimSuffix(strings.TrimSpace(path), " (deleted)")
		}
	}
	return ""
}
