package node

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"juno"
	"juno/db/sql"
	"juno/internal/sys/vfs"
)

// The file "denied" lists the newest commands that this node refused before they reached the log,
// for example because their key or their request number was not valid. It has a version (1 byte),
// and then for each command, oldest first: the time (8), the client (text), the reason (text), and
// the SHA-256 of the command (32).
//
// The file proves nothing, because anybody who sends garbage can push older rows out of it. Its
// size is limited, and a running node writes it at most once in deniedPause, so that nobody can
// fill or wear out a disk with it.
const deniedName = "denied"

const (
	deniedVersion = 1
	// deniedMax limits the rows.
	deniedMax   = 1000
	deniedPause = 5 * time.Second
	// deniedTextMax bounds the client's name and the reason, in bytes.
	deniedTextMax  = 200
	deniedBytesMax = 1 + deniedMax*(8+2*(deniedTextMax+2)+juno.HashBytes)
)

// denials are the refused commands that the node remembers.
type denials struct {
	mu   sync.Mutex
	rows []sql.DeniedRow
	// pending is the timer that will write the file. It is nil if no row has been added since the
	// last write.
	pending *time.Timer
}

// deny remembers a refused command.
func (l *Ledger) deny(client string, command []byte, reason error) {
	row := sql.DeniedRow{
		At:          juno.Millis(time.Now().UnixMilli()),
		Client:      deniedText(client),
		Reason:      deniedText(reason.Error()),
		CommandHash: sha256.Sum256(command),
	}
	d := &l.denials
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.rows) >= deniedMax {
		d.rows = slices.Delete(d.rows, 0, len(d.rows)-deniedMax+1)
	}
	d.rows = append(d.rows, row)
	if d.pending == nil {
		d.pending = time.AfterFunc(deniedPause, l.writeDenied)
	}
}

// deniedText cleans a text with juno.Clean, and cuts it between two characters to at most
// deniedTextMax bytes.
func deniedText(s string) string {
	s = juno.Clean(s)
	for i := range s {
		// The character that begins at i may have up to 4 bytes.
		if i > deniedTextMax-4 {
			return s[:i]
		}
	}
	return s
}

// writeDenied writes the file if rows have been added since the last write.
func (l *Ledger) writeDenied() {
	d := &l.denials
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.pending == nil {
		return
	}
	d.pending.Stop()
	d.pending = nil
	b := []byte{deniedVersion}
	for i := range d.rows {
		r := &d.rows[i]
		b = juno.AppendU64(b, uint64(r.At))
		b = juno.AppendText(juno.AppendText(b, r.Client), r.Reason)
		b = append(b, r.CommandHash[:]...)
	}
	if err := vfs.WriteFile(l.fsys, filepath.Join(l.dir.Path, deniedName), b); err != nil {
		l.warn(fmt.Sprintf("note what was denied: %v", err))
	}
}

// readDenied returns the rows in the file. A missing file has none, and a damaged one is an error.
func (l *Ledger) readDenied() ([]sql.DeniedRow, error) {
	b, err := vfs.ReadFile(l.fsys, filepath.Join(l.dir.Path, deniedName), deniedBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var rows []sql.DeniedRow
	d := juno.NewDecoder(b)
	for d.Version(deniedVersion, "denied"); d.Err() == nil && d.Rest() > 0; {
		rows = append(rows, sql.DeniedRow{
			At: juno.Millis(d.U64()), Client: d.Text(deniedTextMax), Reason: d.Text(deniedTextMax),
			CommandHash: d.Hash(),
		})
	}
	return rows, d.Done()
}

// loadDenied loads the rows that earlier processes have written. It discards a damaged file's rows
// with a warning.
func (l *Ledger) loadDenied() {
	rows, err := l.readDenied()
	if err != nil {
		l.warn(fmt.Sprintf("%s is damaged, and begins anew: %v", deniedName, err))
		return
	}
	l.denials.rows = rows
}

// deniedRows shows the refused commands to SQL.
func (l *Ledger) deniedRows(context.Context) ([]sql.DeniedRow, error) {
	// Another process may have the ledger open, and add rows.
	if l.reader != nil {
		rows, err := l.readDenied()
		return rows, cmp.Or(err, l.checkRecorded(deniedName, len(rows)))
	}
	l.denials.mu.Lock()
	defer l.denials.mu.Unlock()
	return slices.Clone(l.denials.rows), l.checkRecorded(deniedName, len(l.denials.rows))
}
