// Package coverage answers one question: do a node's log and its archive together have every entry?
//
// A node may drop old entries from its log once they are archived. A [Tracker] checks each complete
// listing of the archive against the dropped entries, which is called a survey. It stores the
// [Answer] in the node's directory, so that status and metrics need no listing. The answer
// remembers which entries the archive has had, which tells a loss from an archive that was begun
// with a snapshot. A round is one run of the archiver. Up to release 0.10.0, an archiver could
// begin an emptied archive again, which is a restart. An operator can accept a loss or a restart.
//
// The setting log_kept (datadir.LogKept) says what the log drops. With KeepAll it drops nothing.
// With KeepUncertified it drops the entries before a certified snapshot, whether or not they are
// archived. With KeepUnarchived it waits until they are archived, and so depends on the archive. An
// argument named dropped is the last entry that the log has dropped, or 0.
//
// An archive is a folder or a bucket. A marker is a small object in it whose name records an event.
// In a takeover, a copy of the ledger begins to write, and replaces the original directory. If
// an operator has ordered it, the original is fenced, and stops writing, once it learns of that
// from the archive. A recovered ledger continues the entries of its predecessor, whose files stay
// in their own folder.
//
// A survey mostly goes by the names of files, and checks only a folder's modified, empty or already
// damaged files; juno verify reads all. Package archivefile explains those names, markers and
// timelines. Read coverage.go first, then survey.go.
package coverage

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"sync"

	"juno"
	"juno/datadir"
	"juno/internal/archive/archivefile"
	"juno/internal/archive/tail"
	"juno/internal/directory/controlfile"
	"juno/internal/sys/vfs"
)

// FileName is the file of a ledger's directory that holds its Answer, as JSON.
const FileName = "archive.coverage"

// ErrEndsEarly is an archive that ends before the log begins, and is not known to have had the
// entries in between.
var ErrEndsEarly = errors.New("the archive ends before the log begins")

// Answer is how an archive complements a log. For example, if the log begins with entry 101 and the
// file with entries 1 to 40 was deleted, those are Gone and Missing.
type Answer struct {
	Archive string `json:"archive"`
	// Timeline names the writer that has begun the archive's timeline, which is its history since a
	// failover. It is empty if there has been none.
	Timeline string `json:"timeline,omitempty"`
	// Had is the entries that the archive is known to have had, and Gone the part of Had that it
	// lacks now.
	Had  Ranges `json:"had,omitempty"`
	Gone Ranges `json:"gone,omitempty"`
	// Missing is in neither the log nor the archive.
	Missing Ranges `json:"missing,omitempty"`
	// GivenUp is the part of Missing that is accepted as lost, so that the node no longer waits for
	// it.
	GivenUp Ranges `json:"given_up,omitempty"`
	// Unavailable is the dropped entries that are expected in an archive which has no file at all,
	// for example because it is not mounted.
	Unavailable Ranges `json:"unavailable,omitempty"`
	// Damaged names the files of a folder that cannot be decoded, among those with entries that the
	// log has dropped.
	Damaged []string `json:"damaged,omitempty"`
	// Modified is the newest modification time among the files of a folder, in Unix nanoseconds.
	Modified int64 `json:"modified,omitempty"`
	// Restarted says that the archive has the marker of a restart that is not among Restarts.
	// Restarts has the markers that an operator has accepted, or that were there at the first
	// survey.
	Restarted bool     `json:"restarted,omitempty"`
	Restarts  []string `json:"restarts,omitempty"`
	// Unfenced has no effect. The files of release 0.9.0 can have it.
	Unfenced bool `json:"unfenced,omitempty"`
	// Reached is the archive's last entry after the newest successful round to the archive of the
	// settings. It is 0 until a gateway or a node has archived the directory, and it outlasts a
	// change of the address.
	Reached juno.Index `json:"reached,omitempty"`
	// Lacking is the entry for whose absence the newest round was refused, or 0.
	Lacking juno.Index `json:"lacking,omitempty"`
	// Bases has the index of the snapshot in each file that begins with one, by the file's name. If
	// the index could not be read because the file was cold or damaged, it has the file's last
	// entry instead. It spares later surveys reading those files.
	Bases map[string]juno.Index `json:"bases,omitempty"`

	// forgotten says that the stored answer is damaged. It may have recorded a loss or a restart,
	// so only a complete listing of the archive replaces it.
	forgotten bool
}

// Lost returns the entries whose last copy the archive has lost.
func (a Answer) Lost() Ranges { return a.Missing.Within(a.Gone) }

// Distrusted reports whether the log must keep its entries, even those that the archive has now:
// the archive was begun again, has lost entries, or the stored answer is damaged.
func (a Answer) Distrusted() bool { return a.Restarted || len(a.Gone) > 0 || a.forgotten }

// Tracker keeps the Answer of one directory. It is safe for concurrent use.
type Tracker struct {
	FS  vfs.FS
	Dir *datadir.Directory
	// Archive is the address of the directory's regular archive. If it is empty, the archive that
	// an archiver has last recorded in the Answer is used, except that Ask does not list it if it
	// is a bucket.
	Archive string
	LogKept datadir.LogKept
	// GivenUp says that an operator has given up the files of an archive that is now empty.
	GivenUp bool
	// Stores reports whether this process may write the file.
	Stores func() bool
	// Start, unless nil, returns the position before the log's first entry. Ask lists the timeline
	// that has that position.
	Start func() juno.Pos

	mu sync.Mutex
	// unstored is the newest answer while it is not in the file, and otherwise nil.
	unstored *Answer
}

// Last returns the newest answer, without asking the archive.
func (t *Tracker) Last() Answer {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.last()
}

// last is Last under the mutex. An answer about another archive than t.Archive is discarded, except
// for Reached.
func (t *Tracker) last() Answer {
	if t.unstored != nil {
		return *t.unstored
	}
	a, err := read(t.FS, t.Dir.Path)
	if t.Archive != "" && !archivefile.Same(a.Archive, t.Archive) {
		a = Answer{Archive: archivefile.Absolute(t.Archive), Reached: a.Reached}
	}
	a.forgotten = err != nil
	return a
}

// Check returns an error if the stored answer of a directory is damaged.
func Check(fsys vfs.FS, dir string) error {
	_, err := read(fsys, dir)
	return err
}

func read(fsys vfs.FS, dir string) (Answer, error) {
	const bytesMax = 64 << 20
	return controlfile.ReadJSON[Answer](fsys, filepath.Join(dir, FileName), bytesMax)
}

// change edits the answer, and stores it if this process may. A failure to store it is an error
// only if the node would otherwise go on dropping entries. An archiver thus needs no write access
// to a directory that keeps its whole log.
func (t *Tracker) change(edit func(*Answer)) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	a := t.last()
	before, _ := json.Marshal(a) // an Answer can always be encoded
	damaged := a.forgotten
	edit(&a)
	after, _ := json.Marshal(a)
	// Nothing needs to be written if the file already has this answer.
	if bytes.Equal(before, after) && t.unstored == nil && !damaged {
		return nil
	}
	if a.forgotten && t.Stores() {
		// The edit has not seen the whole archive, so storing it would hide the damage.
		return nil
	}
	t.unstored = &a
	if !t.Stores() {
		return nil
	}
	err := controlfile.WriteJSON(t.FS, filepath.Join(t.Dir.Path, FileName), a)
	if err == nil {
		t.unstored = nil
	} else if a.Distrusted() && t.LogKept == datadir.KeepUnarchived {
		return err
	}
	return nil
}

// Add notes entries that were just written to the archive, or read back from it.
func (t *Tracker) Add(r Range) error {
	return t.change(func(a *Answer) {
		a.Had, a.Gone, a.Unavailable = a.Had.With(r), a.Gone.Without(Ranges{r}), nil
	})
}

// Reach notes the archive's last entry after a successful round.
func (t *Tracker) Reach(last juno.Index) error {
	return t.change(func(a *Answer) { a.Reached, a.Lacking = last, 0 })
}

// Forget discards all that is known of the archive, for a directory that leaves it.
func (t *Tracker) Forget() error { return t.change(func(a *Answer) { *a = Answer{} }) }

// NoteLacking records the entry for whose absence a round was refused, or 0 if it was not refused.
func (t *Tracker) NoteLacking(index juno.Index) error {
	return t.change(func(a *Answer) { a.Lacking = index })
}

// Loss returns a message that names the lost or unavailable entries and the remedies, or "" if
// there are none.
func (t *Tracker) Loss() string {
	a := t.Last()
	if len(a.Unavailable) > 0 {
		remedy := t.EmptiedRemedy()
		if t.commitsInArchive() {
			remedy = tail.OutageRemedy(t.Dir.Path)
		}
		return fmt.Sprintf("%s are in neither the log nor the archive %s, which is absent or "+
			"empty. %s", a.Unavailable, juno.Clean(a.Archive), remedy)
	}
	if len(a.Lost()) == 0 {
		return ""
	}
	return fmt.Sprintf("%s are in neither the log nor the archive %s, which has lost them. Put "+
		"its files back. To give the entries up, run %s and then take a backup",
		a.Lost(), juno.Clean(a.Archive), t.AcceptCommand())
}

// Warning returns a warning that the archive was begun again, that it lacked an entry in the last
// round, or that it lacks dropped entries which it has never had or which were given up. It returns
// "" if none of these is the case.
func (t *Tracker) Warning() string {
	a := t.Last()
	if a.Restarted {
		effect := ""
		if t.LogKept == datadir.KeepUnarchived {
			effect = ", so the node drops no entry"
		}
		return fmt.Sprintf("the archive %s was found empty and begun again%s. %s",
			juno.Clean(a.Archive), effect, tail.OutageAdvice)
	}
	if a.Lacking > 0 {
		return fmt.Sprintf("the last round was refused, because the archive %s lacked entry %d, "+
			"which was archived before", juno.Clean(a.Archive), a.Lacking)
	}
	if never := a.Missing.Without(a.Gone); len(never) > 0 {
		return fmt.Sprintf("%s are in neither the log nor the archive", never)
	}
	return ""
}

// AcceptCommand returns the command line that gives up the missing entries. A directory that
// commits in the archive must end its tail first, which fails if the tail is lost too.
func (t *Tracker) AcceptCommand() string {
	command := fmt.Sprintf("juno archive %s --to %s --accept-loss", t.Dir.Path,
		juno.Clean(t.Last().Archive))
	if t.commitsInArchive() {
		return "juno archive " + t.Dir.Path + " --detach && " + command
	}
	return command
}

func (t *Tracker) commitsInArchive() bool { return tail.ReadState(t.FS, t.Dir.Path).Binds() }
