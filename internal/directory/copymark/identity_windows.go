package copymark

import (
	"os"
	"syscall"
)

func identify(path string) (identity, error) {
	info, err := os.Stat(path)
	if err != nil {
		return identity{}, err
	}
	born := info.Sys().(*syscall.Win32FileAttributeData).CreationTime
	return identity{Born: born.Nanoseconds()}, nil
}
