package node

import (
	"fmt"
	"os"
)

// protectKeys makes the key files private that all users may read, as they may after a checkout or
// after unpacking a zip file. Access for a group is the operator's choice, for example for a
// gateway that runs as another user, and so is a read-only mount. Those files are only reported.
func (l *Ledger) protectKeys() error {
	paths, err := l.dir.SharedKeys()
	if err != nil {
		return err
	}
	var protected, shared []string
	for _, path := range paths {
		info, err := os.Stat(path)
		if err == nil && info.Mode().Perm()&0o007 != 0 && os.Chmod(path, 0o600) == nil {
			protected = append(protected, path)
		} else {
			shared = append(shared, path)
		}
	}
	report := func(paths []string, what string) {
		if n := len(paths) - 1; n > 0 {
			l.warn(fmt.Sprintf("%s and %d more %s", paths[0], n, what))
		} else if n == 0 {
			l.warn(paths[0] + " " + what)
		}
	}
	report(protected, "could be read by all users, and can now be read only by the owner; rotate "+
		"the key if it may have been read")
	report(shared, "can be read by others than the owner, who can then sign with it; chmod 600 "+
		"it, and rotate the key if it may have been read")
	return nil
}
