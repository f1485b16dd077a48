package serve

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"juno"
	"juno/vfs"
)

// namesFolder has a file for each ledger, with the name under which it is served.
const namesFolder = ".served"

// ledgerNames gives each ledger one name for good. A copy such as north.old, or a link, has the
// tokens and the keys of north, and would fork it, also while north is away for a restore. A backup
// that is restored under another tenant's name would show that tenant the wrong ledger.
type ledgerNames struct {
	root string

	mu       sync.Mutex
	unstored map[juno.ClusterID]string
}

// claim makes a name that of a ledger, unless the ledger has another. A name that cannot be stored
// holds until the process ends, and warn is told.
func (n *ledgerNames) claim(id juno.ClusterID, name string, warn func(string)) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	folder := filepath.Join(n.root, namesFolder)
	path := filepath.Join(folder, id.String())
	earlier := n.unstored[id]
	if stored, err := os.ReadFile(path); err == nil {
		earlier = string(stored)
	} else if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if earlier == name {
		return nil
	}
	if earlier != "" {
		return fmt.Errorf("the book %s has the same ledger, and serving a copy would fork it; if "+
			"you have renamed that book, delete %s", earlier, path)
	}
	err := vfs.MkdirAllSync(vfs.OS{}, folder)
	if err == nil {
		err = vfs.WriteFile(vfs.OS{}, path, []byte(name))
	}
	if err != nil {
		n.unstored[id] = name
		warn("after a restart, a copy of this book could be served in its place: " + err.Error())
	}
	return nil
}
