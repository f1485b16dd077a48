//go:build unix && !linux

package copymark

func identify(path string) (identity, error) { return inodeOf(path) }
