package serve

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"juno"
	"juno/datadir"
	"juno/vfs"
)

// namesFolder has a file for each ledger, with the name under which it was last served.
const namesFolder = ".served"

// ledgerNames gives each ledger one name. A copy such as north.old, or a link, has the tokens and
// the keys of north, and would fork it. The names are stored, so that the copy cannot come first
// after a restart.
type ledgerNames struct {
	root string

	mu    sync.Mutex
	known map[juno.ClusterID]string
}

// claim makes a name that of a ledger, unless the directory with its earlier name still has it. A
// name that cannot be stored holds until the process ends, and warn is told.
func (n *ledgerNames) claim(id juno.ClusterID, name string, warn func(string)) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	folder := filepath.Join(n.root, namesFolder)
	path := filepath.Join(folder, id.String())
	earlier, known := n.known[id]
	if !known {
		stored, _ := os.ReadFile(path) // a new ledger has none
		earlier = string(stored)
	}
	if earlier == name {
		return nil
	}
	if bookName.MatchString(earlier) {
		dir, err := datadir.Open(filepath.Join(n.root, earlier))
		if err == nil && dir.Genesis.ID() == id {
			return fmt.Errorf("the book %s has the same ledger, and serving both would fork it: "+
				"move one of them out of %s", earlier, n.root)
		}
	}
	n.known[id] = name
	err := vfs.MkdirAllSync(vfs.OS{}, folder)
	if err == nil {
		err = vfs.WriteFile(vfs.OS{}, path, []byte(name))
	}
	if err != nil {
		warn("after a restart, a copy of this book could be served in its place: " + err.Error())
	}
	return nil
}
