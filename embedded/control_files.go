package embedded

import "juno/internal/storage/takeover"

// checkControlFiles brings the record of damage up to date with the directory's control files.
// Other processes write some of them, so it reads them again each time.
func (l *Ledger) checkControlFiles() {
	for _, file := range takeover.ControlFiles(l.fsys, l.dir.Path) {
		if file.Damage != "" {
			l.damage.note(file.Path, file.Damage)
		} else if l.damage.has(file.Path) {
			l.damage.noteRepair(file.Path, file.Path+" was written again or removed")
		}
	}
}
