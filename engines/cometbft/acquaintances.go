package cometbft

import (
	"encoding/hex"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/p2p"

	"juno"
	"juno/internal/sys/vfs"
)

// acquaintances records which of the peers that config.toml names have proven to be members, and
// with which keys. A node that is behind admits such a peer even with an unknown key
// (admission.go). So a removed member could leave its old key out of its introduction, and pass for
// a new member that this node does not know yet. The record prevents that, and a file keeps it
// across restarts.
type acquaintances struct {
	path string
	all  map[p2p.ID]introduction
}

// acquaintancesBytesMax bounds the file. A line has less than 200 bytes.
const acquaintancesBytesMax = 4 << 20

func acquaintancesPath(home string) string {
	return filepath.Join(home, config.DefaultConfigDir, "members")
}

// readAcquaintances reads the file, whose lines have a peer's ID, its node and a key. Malformed
// lines are skipped.
func readAcquaintances(home string) acquaintances {
	k := acquaintances{acquaintancesPath(home), make(map[p2p.ID]introduction)}
	text, err := vfs.ReadFile(vfs.OS{}, k.path, acquaintancesBytesMax)
	if err != nil {
		return k
	}
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		if len(words) != 3 {
			continue
		}
		node, err := juno.ParseNodeID(words[1])
		key, errKey := hex.DecodeString(words[2])
		if err == nil && errKey == nil && len(key) == juno.PublicKeyBytes {
			k.note(p2p.ID(words[0]), node, juno.PublicKey(key))
		}
	}
	return k
}

// note records a key of a peer in memory, and reports whether it is new.
func (k *acquaintances) note(peer p2p.ID, node juno.NodeID, key juno.PublicKey) bool {
	who := k.all[peer]
	if slices.Contains(who.keys, key) {
		return false
	}
	k.all[peer] = introduction{node, append(slices.Clip(who.keys), key)}
	return true
}

// add records that a peer is a member with the given key. If the key is new, it rewrites the file.
func (k *acquaintances) add(peer p2p.ID, node juno.NodeID, key juno.PublicKey) error {
	if !k.note(peer, node, key) {
		return nil
	}
	var text []byte
	for peer, who := range k.all {
		for _, key := range who.keys {
			text = fmt.Appendf(text, "%s %s %x\n", peer, who.node, key[:])
		}
	}
	return vfs.WriteFile(vfs.OS{}, k.path, text)
}

// complete combines a peer's current introduction with its recorded keys. A peer ID belongs to the
// directory of one node, so an introduction that claims another node is ignored.
func (k *acquaintances) complete(peer p2p.ID, who introduction) introduction {
	before, known := k.all[peer]
	if !known {
		return who
	}
	if who.node != before.node {
		return before
	}
	return introduction{who.node, slices.Concat(who.keys, before.keys)}
}
