package cometbft

import (
	"slices"
	"sync"

	"github.com/cometbft/cometbft/crypto"
	"github.com/cometbft/cometbft/privval"
	cmtproto "github.com/cometbft/cometbft/proto/tendermint/types"

	"juno"
	"juno/internal/node"
)

// nodeKeys are the secret keys of a node: the one in force, and others that were or will be.
type nodeKeys struct {
	// find, if not nil, looks for a key that was not known at the start.
	find func(juno.PublicKey) (juno.PrivateKey, bool)

	mu  sync.Mutex
	all []juno.PrivateKey // the newest first
}

func newNodeKeys(o *node.EngineOptions) *nodeKeys {
	k := &nodeKeys{find: o.FindKey, all: append([]juno.PrivateKey{o.Key}, o.Keys...)}
	slices.Reverse(k.all)
	return k
}

// secret returns the private key for a public key. It may have been generated while the node ran.
func (k *nodeKeys) secret(public juno.PublicKey) (juno.PrivateKey, bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, key := range k.all {
		if key.Public() == public {
			return key, true
		}
	}
	if k.find == nil {
		return juno.PrivateKey{}, false
	}
	key, found := k.find(public)
	if found {
		k.all = slices.Insert(k.all, 0, key)
	}
	return key, found
}

// newestFirst returns all keys.
func (k *nodeKeys) newestFirst() []juno.PrivateKey {
	k.mu.Lock()
	defer k.mu.Unlock()
	return slices.Clone(k.all)
}

// of returns the key that a membership gives a node, or else the newest one.
func (k *nodeKeys) of(id juno.NodeID, c *juno.EpochConfig) juno.PrivateKey {
	if m, _, ok := c.Member(id); ok {
		if key, ok := k.secret(m.Public); ok {
			return key
		}
	}
	return k.newestFirst()[0]
}

// turn is the newest change of the validators. The field before is the membership whose voters
// decide the blocks below the height from. The voters of after decide the blocks from that height
// on.
type turn struct {
	from          int64
	before, after *juno.EpochConfig
}

// turnAfter is how many blocks CometBFT needs for a change of the validators.
const turnAfter = 2

// at returns the membership whose voters decide a block.
func (t *turn) at(height int64) *juno.EpochConfig {
	if height < t.from {
		return t.before
	}
	return t.after
}

// voter signs the votes of a node under the key that it has at their height. It remembers the last
// vote in a file, and never contradicts it.
type voter struct {
	node *Node
	mu   sync.Mutex
	file *privval.FilePV
	// anonymous makes the next GetPubKey return the key of no validator: see newVoter.
	anonymous bool
}

// newVoter returns the signer for comet.NewNode. CometBFT uses the result of the first GetPubKey to
// see whether the other validators can decide blocks without this node. If they cannot, it leaves
// block sync before it has caught up, and then gains only one block per round trip.
//
// CometBFT rounds a third of the voting power down, so it wrongly concludes that the others cannot
// if there are four voters, or five with firstPower. The first GetPubKey therefore hides the key if
// the cluster tolerates a fault.
func newVoter(n *Node, file *privval.FilePV) *voter {
	members := n.prefix.Config()
	if n.options.Known.Epoch > members.Epoch {
		members = n.options.Known
	}
	return &voter{node: n, file: file, anonymous: members.Faulty() > 0}
}

// use makes the file sign with the key for a height. The caller holds mu.
func (v *voter) use(height int64) {
	n := v.node
	key := n.keys.of(n.options.ID, n.turn.Load().at(height))
	if k := privateKey(key); !v.file.Key.PrivKey.Equals(k) {
		v.file.Key = privval.NewFilePV(k, "", "").Key
	}
}

// GetPubKey implements types.PrivValidator, for the next block.
func (v *voter) GetPubKey() (crypto.PubKey, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.anonymous {
		v.anonymous = false
		return publicKey(juno.PublicKey{}), nil
	}
	v.use(v.node.done.Load() + 1)
	return v.file.GetPubKey()
}

// SignVote implements types.PrivValidator.
func (v *voter) SignVote(chain string, vote *cmtproto.Vote) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.use(vote.Height)
	return v.file.SignVote(chain, vote)
}

// SignProposal implements types.PrivValidator.
func (v *voter) SignProposal(chain string, proposal *cmtproto.Proposal) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.use(proposal.Height)
	return v.file.SignProposal(chain, proposal)
}
