package metamorphic

import (
	"path/filepath"

	"juno/internal/node"
	"juno/internal/serve/backend"
)

// updateAuditCopy brings an auditor's copy of the ledger up to date after every second event, so
// that updates cross restarts, restores, and changes of keys and members. It must have the rows of
// a node.
func (w *world) updateAuditCopy(n *instance, same func(string, backend.Queried)) {
	w.happened++
	if w.happened%2 == 0 || w.shortened { // the entries after the copy may be gone then
		return
	}
	w.certify()
	path := filepath.Join(w.temp, "audit-"+n.Directory().Genesis.ID().Short())
	args := []string{"restore", "--update", n.path, path}
	if w.isCluster() {
		args = []string{"restore", "--update", "--connect", w.home, "--as", operator, path}
	} else if n.Dropped() > 0 {
		args = append(args, "--from", w.archivePath())
	}
	w.juno(args...)
	reader := must(node.OpenReader(path, node.Options{}))
	defer reader.Close()
	same("the auditor's copy", reader)
}
