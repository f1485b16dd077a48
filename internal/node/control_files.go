package node

import "juno/internal/recovery/takeover"

// checkControlFiles records which of the directory's control files are damaged, and which no longer
// are. Other processes write some of them, so it reads them again at each call.
func (l *Ledger) checkControlFiles() {
	for _, file := range takeover.ControlFiles(l.fsys, l.dir.Path) {
		if file.Damage != "" {
			l.damage.note(file.Path, file.Damage)
		} else if l.damage.has(file.Path) {
			l.damage.noteRepair(file.Path, file.Path+" was written again or removed")
		}
	}
}
