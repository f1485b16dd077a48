package cometbft

import (
	"encoding/hex"
	"slices"
	"strings"

	"github.com/cometbft/cometbft/p2p"

	"juno"
)

// introduction says which member a peer is. In CometBFT's handshake a peer proves that it has the
// key of its peer ID, which lasts as long as its directory and which no membership names. So the
// peer also shows signatures of that ID by its node keys, which a membership may name. Nobody else
// can use these signatures without the key of the peer ID.
//
// The text replaces CometBFT's moniker, the free text in the handshake. It has the node's name,
// such as "node5", and for each node key the key (32) and its signature (64) in hexadecimal.
type introduction struct {
	node juno.NodeID
	keys []juno.PublicKey // those that have signed
}

const (
	// introductionTag begins the signed message. The ledger's id (32), the node (4) and the peer's
	// ID follow.
	introductionTag = "juno1/comet-peer"
	// introductionKeys is how many keys a node shows: the one in force, the one that may be next,
	// and the one before.
	introductionKeys = 3
	// introductionBytesMax bounds the text. Each key takes 193 bytes.
	introductionBytesMax = 1024
)

// introductionOf returns what is signed.
func introductionOf(ledger juno.ClusterID, node juno.NodeID, peer p2p.ID) []byte {
	b := append([]byte(introductionTag), ledger[:]...)
	return append(juno.AppendU32(b, uint32(node)), peer...)
}

// introduce returns the text for a peer.
func introduce(
	ledger juno.ClusterID, node juno.NodeID, peer p2p.ID, keys []juno.PrivateKey,
) string {
	message := introductionOf(ledger, node, peer)
	words := []string{node.String()}
	for _, key := range keys[:min(len(keys), introductionKeys)] {
		public, signature := key.Public(), key.Sign(message)
		words = append(words, hex.EncodeToString(append(public[:], signature[:]...)))
	}
	return strings.Join(words, " ")
}

// readIntroduction parses an introduction, and keeps only the keys whose signatures are valid for
// this peer. It skips malformed keys. A text that does not begin with a node's name, or another
// peer's text, gives no keys.
func readIntroduction(ledger juno.ClusterID, peer p2p.ID, text string) introduction {
	words := strings.Fields(text[:min(len(text), introductionBytesMax)])
	if len(words) == 0 {
		return introduction{}
	}
	node, err := juno.ParseNodeID(words[0])
	if err != nil {
		return introduction{}
	}
	who, message := introduction{node: node}, introductionOf(ledger, node, peer)
	for _, word := range words[1:min(len(words), 1+introductionKeys)] {
		b, err := hex.DecodeString(word)
		if err != nil || len(b) != juno.PublicKeyBytes+juno.SignatureBytes {
			continue
		}
		key := juno.PublicKey(b[:juno.PublicKeyBytes])
		if juno.VerifySignature(key, message, juno.Signature(b[juno.PublicKeyBytes:])) {
			who.keys = append(who.keys, key)
		}
	}
	return who
}

// isMember reports whether a membership names the node with one of its keys.
func (i *introduction) isMember(c *juno.EpochConfig) bool {
	m, _, ok := c.Member(i.node)
	return ok && slices.Contains(i.keys, m.Public)
}
