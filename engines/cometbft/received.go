package cometbft

import (
	"errors"
	"fmt"
	"path/filepath"

	sm "github.com/cometbft/cometbft/state"
	"github.com/cometbft/cometbft/store"

	"juno"
	"juno/internal/sys/vfs"
)

// received is the bootstrap of a state that this node has installed. The node lacks the blocks to
// build it again, so it keeps it in a file. It needs it to offer the state to others until there is
// a newer one, and to resume after a crash.
type received struct {
	*bootstrap
	text []byte
}

// receivedBytesMax bounds the file, which holds a certificate for each epoch.
const receivedBytesMax = 256 << 20

func receivedPath(home string) string { return filepath.Join(home, "received") }

// readReceived returns the stored bootstrap, or nil if the file is absent or cannot be read.
func readReceived(home string) *received {
	text, err := vfs.ReadFile(vfs.OS{}, receivedPath(home), receivedBytesMax)
	if err != nil {
		return nil
	}
	b, err := parseBootstrap(text)
	if err != nil {
		return nil
	}
	return &received{b, text}
}

// keep writes the bootstrap of the state that the node is about to take over.
func (n *Node) keep(b *bootstrap) error {
	text, err := b.bytes()
	if err != nil {
		return err
	}
	n.library.mu.Lock()
	defer n.library.mu.Unlock()
	n.library.received = &received{b, text}
	return vfs.WriteFile(vfs.OS{}, receivedPath(n.home), text)
}

// isOf reports whether the state is the one at a position.
func (r *received) isOf(at juno.Pos) bool { return r != nil && r.checkpoint.Pos() == at }

var errNoCommit = errors.New("the votes for it are lost: reset the node with juno-comet reset")

// resume prepares CometBFT for a start after it has installed a state, and before it has stored a
// block. Without that it would look for the block that the state belongs to.
func (n *Node) resume(states sm.Store, blocks *store.BlockStore) error {
	at, err := states.Load()
	if err != nil || at.LastBlockHeight == 0 || blocks.Height() > 0 {
		return err
	}
	height := at.LastBlockHeight
	// The node may have stopped before CometBFT stored the commit of that block. The bootstrap has
	// it too.
	if blocks.LoadSeenCommit(height) == nil {
		r := n.library.received
		if r == nil || r.last.Height != height {
			return fmt.Errorf("go on after the state of block %d: %w", height, errNoCommit)
		}
		if err := blocks.SaveSeenCommit(height, r.last.Commit); err != nil {
			return err
		}
	}
	return states.SetOfflineStateSyncHeight(height)
}
