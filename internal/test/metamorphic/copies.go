package metamorphic

import (
	"os"

	"juno/embedded"
)

// copyOf makes a copy of a running node in a random way. marked is whether Juno has made it.
func (w *world) copyOf(n *node) (path string, marked bool) {
	path = w.newPath("copy")
	var keys []string
	if w.isCluster() {
		w.certify() // the directory of one voter does not show that a later entry is committed
	} else {
		keys = []string{"--keys", n.path}
	}
	switch method := oneOf(w.rand, "backup", "backup", "cp", "export", "state", "archive"); method {
	case "backup":
		w.juno("backup", n.path, path)
	case "cp":
		w.whileStopped(n, func() { must(w.execute("cp", "-Rp", n.path, path)) })
		return path, false
	case "archive":
		w.certify()
		archive := w.archivePath()
		if n.retention != "archived" {
			archive = w.newPath("archive")
		}
		w.juno("archive", n.path, "--to", archive)
		w.juno(append([]string{"restore", archive, path}, keys...)...)
	default:
		export := []string{"snapshot", "export", n.path, path + ".juno"}
		if n.retention == "archived" || method == "export" && n.Dropped() == 0 {
			export = append(export, "--whole")
		} else {
			w.shortened = true
		}
		w.juno(export...)
		w.juno(append([]string{"snapshot", "import", path + ".juno", path}, keys...)...)
	}
	return path, true
}

// checkedCopy returns a copy that was read, and has the rows of its original.
func (w *world) checkedCopy(n *node) string {
	same := w.remember(n)
	path, marked := w.copyOf(n)
	w.read(path, marked)
	reader := must(embedded.OpenReader(path, embedded.Options{}))
	defer reader.Close()
	same("its copy", reader)
	return path
}

func checkCopy(w *world, n *node) {
	shortened := w.shortened
	w.checkedCopy(n)
	w.shortened = shortened // only the copy may have lost history
}

// restoreCopy continues an embedded ledger in a copy.
func restoreCopy(w *world, n *node) {
	path := w.checkedCopy(n)
	w.whileStopped(n, func() {
		check(os.RemoveAll(n.path))
		n.path, w.home = path, path
	})
}
