//go:build !linux

package bookroot

func swap(staged, path string) (displaced []byte, _ error) { return readAndRename(staged, path) }

// awaitWriters does nothing, because only Linux tells whether a file is open for writing.
func awaitWriters(string) {}
