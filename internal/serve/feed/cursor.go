package feed

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"juno"
	"juno/internal/sys/vfs"
)

// cursor is the position of a feed. It is the content of the cursor file, as JSON.
type cursor struct {
	Ledger string     `json:"ledger"`
	Next   juno.Index `json:"next"` // the first entry that the receiver has not confirmed
	// Until is 0 unless a message may have been sent and is not confirmed. That message has the
	// entries [Next, Until).
	Until juno.Index `json:"until,omitempty"`
	// Hash is the chain hash of the entry before Next; empty where that is not known.
	Hash string `json:"hash,omitempty"`
	// Journal is the value of the gateway's parameter journal with which the entries are read:
	// "all", or empty to leave it out. It is fixed by the first message, so that a message that is
	// sent again has the same bytes.
	Journal string `json:"journal,omitempty"`
	// Pending is the same for the parameter pending.
	Pending string `json:"pending,omitempty"`
	// Balances says whether the entries are read with the parameter balances. It follows
	// Options.Balances, but not before the unconfirmed message has been sent again.
	Balances bool `json:"balances,omitempty"`
}

// journalAll asks a gateway for the postings of every movement of money.
const journalAll = "all"

// pendingAll also asks for every change of a pending entry, with its amounts.
const pendingAll = "all"

// cursorBytesMax is more than a cursor file can have.
const cursorBytesMax = 4096

// readCursor returns the cursor in a file. If there is no such file, it returns a new cursor that
// begins at the entry from.
func readCursor(fsys vfs.FS, path string, from juno.Index) (*cursor, error) {
	text, err := vfs.ReadFile(fsys, path, cursorBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return &cursor{Next: max(from, 1), Journal: journalAll, Pending: pendingAll}, nil
	}
	// The last write may have renamed the file without syncing its directory. The cursor must be
	// durable before it is used.
	if err == nil {
		err = fsys.SyncDir(filepath.Dir(path))
	}
	if err != nil {
		return nil, err
	}
	c := &cursor{}
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if err := d.Decode(c); err != nil {
		return nil, fmt.Errorf("cursor %s: %w", path, err)
	}
	if c.Next == 0 || c.Until != 0 && c.Until <= c.Next || c.Ledger == "" {
		return nil, fmt.Errorf("cursor %s: want a ledger, and entries in order: %s", path, text)
	}
	if c.Journal != "" && c.Journal != journalAll {
		return nil, fmt.Errorf("cursor %s: journal is %.40q, want all or none", path, c.Journal)
	}
	if c.Pending != "" && (c.Pending != pendingAll || c.Journal == "") {
		return nil, fmt.Errorf("cursor %s: pending is %.40q, want none, or all with journal", path,
			c.Pending)
	}
	return c, nil
}

func (c *cursor) write(fsys vfs.FS, path string) error {
	text, err := json.Marshal(c)
	if err != nil {
		return err
	}
	return vfs.WriteFile(fsys, path, append(text, '\n'))
}
