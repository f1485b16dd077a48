package node

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"juno/db"
	"juno/internal/recovery/salvage"
)

// oldStateSuffix is appended to the name of a state's folder to keep the last state that was
// replaced while the log was shortened.
const oldStateSuffix = ".old"

// rebuildState deletes a state that cannot be used because of cause, and returns a new one, into
// which the caller replays the log.
//
// If the log is shortened, the old state may have history that nothing else has, so it is moved
// aside instead of being deleted. That is not needed for a reader's temporary state, or for an
// interim state, whose history the archive has.
func (l *Ledger) rebuildState(o db.Options, cause error) (*db.Ledger, error) {
	shortened := l.Dropped() > 0
	if l.reader != nil {
		cause = fmt.Errorf("%s cannot be used", l.dir.StatePath())
	} else if shortened && (l.archive == nil || o.Dir != l.interimPath()) {
		if errors.Is(cause, fs.ErrPermission) {
			return nil, fmt.Errorf("%w; give this user access to that file: the log begins at "+
				"entry %d, so a rebuild would lose the history before it", cause, l.Dropped()+1)
		}
		old := o.Dir + oldStateSuffix
		if err := l.moveState(o.Dir, old); err != nil {
			return nil, fmt.Errorf("%w; keep it as %s: %w", cause, old, err)
		}
		cause = fmt.Errorf("%w; it is kept as %s", cause, old)
	}
	text := fmt.Sprintf("%v; computing the state again from the log", cause)
	if errors.Is(cause, db.ErrDamaged) {
		l.damage.note(l.wholePath(), text)
	} else {
		l.warn(text)
	}
	opened, err := db.Rebuild(o)
	if errors.Is(err, db.ErrNoBase) && l.archive != nil {
		return l.rebuildFromArchive(err)
	}
	if err == nil && shortened && l.archive == nil {
		l.warn(fmt.Sprintf("the log was shortened, so history now begins at index %d: earlier "+
			"states, and the entries up to it, can no longer be queried", opened.FirstEntry()-1))
	}
	return opened, err
}

// rebuildFromArchive executes the dropped entries from the archive, and returns the state. It is
// for a shortened log without a usable snapshot, where no interim state can serve meanwhile.
func (l *Ledger) rebuildFromArchive(cause error) (*db.Ledger, error) {
	if l.reader == nil {
		if err := l.fsys.Remove(l.markerPath()); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
	}
	opened, err := l.openUpToLog()
	if err != nil {
		return nil, fmt.Errorf("%w; the archive does not replace it: %w", cause, err)
	}
	l.derived.baseLost.Store(true)
	return opened, nil
}

// borrowArchive uses the first archive among the sources as if the settings named it, and reports
// whether there is one. It changes the settings, so nothing else may be running yet.
func (l *Ledger) borrowArchive() bool {
	for _, s := range l.repairer.Sources(l.derived.ctx) {
		if s.Kind == salvage.Archive {
			l.settings.Archive = s.Store.String()
			l.openArchive()
			return true
		}
	}
	return false
}

// moveState durably renames a state directory, replacing the target.
func (l *Ledger) moveState(from, to string) error {
	if err := os.RemoveAll(to); err != nil {
		return err
	}
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return l.fsys.SyncDir(l.dir.Path)
}
