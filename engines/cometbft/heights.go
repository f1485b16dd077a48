package cometbft

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"juno"
	"juno/internal/sys/vfs"
)

// heights records in a file up to which block CometBFT has everything on its own disk. Empty blocks
// leave no trace in the log, so without the file all of them since the newest entry would be
// executed again at every start. If the log has entries, an old or absent file costs only time.
type heights struct {
	path string
	// reached is the newest committed height. noted is the newest that was written, or attempted,
	// so that a full disk is not tried again at every block.
	reached, noted int64
}

const (
	// heightsEvery is how many empty blocks a start may have to execute again.
	heightsEvery   = 500
	heightsVersion = 1
	heightsTag     = "juno1/comet-height"
	heightsBytes   = 1 + 8 + juno.HashBytes
)

// commit is called for every block, and writes the file every heightsEvery blocks.
func (h *heights) commit(height int64) error {
	if h.reached = height; height < h.noted+heightsEvery {
		return nil
	}
	return h.write()
}

// write notes the newest height: version (1), height (8), SHA-256 of those under a tag.
func (h *heights) write() error {
	height := h.reached
	if h.path == "" || height <= h.noted {
		return nil
	}
	h.noted = height
	b := juno.AppendU64([]byte{heightsVersion}, uint64(height))
	if err := vfs.WriteFile(vfs.OS{}, h.path, juno.AppendSum(b, heightsTag)); err != nil {
		return fmt.Errorf("note the height %d: %w", height, err)
	}
	return nil
}

// forget removes the file of a node that executes all blocks from the first one on.
func (h *heights) forget() error {
	h.reached, h.noted = 0, 0
	if err := os.Remove(h.path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// last returns the noted height, for a log that begins after an installed state and has no entries
// yet. No term then shows the height, so a missing file is an error.
func (h *heights) last() (int64, error) {
	if height := max(h.noted, h.read()); height > 0 {
		return height, nil
	}
	return 0, fmt.Errorf("%s is lost, and with it of which block the state is: reset the "+
		"node with juno-comet reset", h.path)
}

// read returns the height that was noted; 0 for a file that is absent or damaged.
func (h *heights) read() int64 {
	b, err := vfs.ReadFile(vfs.OS{}, h.path, heightsBytes)
	body, ok := juno.CutSum(b, heightsTag)
	if err != nil || !ok || len(b) != heightsBytes || body[0] != heightsVersion {
		return 0
	}
	h.noted = int64(juno.NewDecoder(body[1:]).U64())
	return h.noted
}
