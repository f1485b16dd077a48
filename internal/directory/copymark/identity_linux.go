package copymark

import "golang.org/x/sys/unix"

func identify(path string) (identity, error) {
	id, err := inodeOf(path)
	// Old kernels, some sandboxes and some file systems report no birth time.
	var s unix.Statx_t
	if unix.Statx(unix.AT_FDCWD, path, 0, unix.STATX_BTIME, &s) == nil &&
		s.Mask&unix.STATX_BTIME != 0 {
		id.Born = s.Btime.Sec*1e9 + int64(s.Btime.Nsec)
	}
	return id, err
}
