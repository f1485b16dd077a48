package cometbft

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"path/filepath"
	"time"

	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/crypto/ed25519"
	"github.com/cometbft/cometbft/types"

	"juno"
	"juno/db/state"
	"juno/internal/node"
	"juno/internal/sys/vfs"
)

// beginning describes the start of a ledger's chain of blocks. If the ledger was on CometBFT from
// its first entry, it follows from the genesis, so whoever knows the ledger's id knows the first
// validators. A ledger that moved later has it in a file, CometBFT's genesis.json.
type beginning struct {
	document *types.GenesisDoc
	// state is the state hash before the first block.
	state juno.Hash
	// last is the last entry before the first block, or zero if the ledger did not move.
	last juno.Pos
	// halt is Origin.Halt, or 0 if the ledger did not move.
	halt   uint64
	rounds int64 // see Origin.Rounds; 0 for a ledger that did not move
}

// moved is Juno's own part of genesis.json, the member app_state. Entry and Hash are Origin.Last.
type moved struct {
	Entry juno.Index `json:"entry,string"`
	Hash  string     `json:"hash"`
	Halt  uint64     `json:"halt,string"`
	// Rounds is what Origin.Rounds has returned.
	Rounds int64 `json:"rounds,string"`
}

// genesisBytesMax bounds genesis.json. A membership has less than a thousand nodes.
const genesisBytesMax = 4 << 20

// readBeginning returns the beginning of a ledger's blocks for a node whose files are in home.
func readBeginning(home string, g *juno.Genesis) (*beginning, error) {
	path := genesisPath(home)
	text, err := vfs.ReadFile(vfs.OS{}, path, genesisBytesMax)
	if errors.Is(err, fs.ErrNotExist) {
		return newBeginning(g)
	}
	if err != nil {
		return nil, err
	}
	b, err := parseBeginning(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return b, nil
}

// parseBeginning reads the genesis.json of a ledger that has moved, as Origin.Write wrote it.
func parseBeginning(text []byte) (*beginning, error) {
	document, err := types.GenesisDocFromJSON(text)
	if err != nil {
		return nil, err
	}
	said := moved{}
	if err := json.Unmarshal(document.AppState, &said); err != nil {
		return nil, fmt.Errorf("app_state: %w", err)
	}
	hash, err := juno.ParseHash(said.Hash)
	if err != nil {
		return nil, fmt.Errorf("app_state: %w", err)
	}
	if len(document.AppHash) != juno.HashBytes || said.Entry == 0 {
		return nil, errors.New("want the hash of a state, and the entry that it follows")
	}
	if said.Rounds < 0 || said.Rounds > math.MaxUint32 {
		return nil, fmt.Errorf("app_state: %d rounds are left out, want 0 to %d", said.Rounds,
			uint32(math.MaxUint32))
	}
	return &beginning{
		document: document, state: juno.Hash(document.AppHash),
		last: juno.Pos{Index: said.Entry, Hash: hash}, halt: said.Halt,
		rounds: said.Rounds,
	}, nil
}

// heightOf returns the height of the block whose entries have the term t. A term consists of an
// epoch and a round, and the round of a block's entries is its height plus b.rounds.
func (b *beginning) heightOf(t juno.Term) int64 { return int64(t.Round()) - b.rounds }

// newBeginning returns the beginning of a ledger that has run on CometBFT from its genesis.
func newBeginning(g *juno.Genesis) (*beginning, error) {
	elements, err := state.Genesis(g)
	if err != nil {
		return nil, err
	}
	var set state.SetHash
	for _, e := range elements {
		set.Add(e.Key, e.Value)
	}
	b := &beginning{state: set.Hash()}
	b.document = newDocument(ChainID(g.ID()), g.Created, b.state, &g.Config)
	return b, b.document.ValidateAndComplete()
}

func newDocument(
	chain string, now juno.Millis, state juno.Hash, members *juno.EpochConfig,
) *types.GenesisDoc {
	doc := &types.GenesisDoc{
		ChainID: chain, GenesisTime: now.Time(), InitialHeight: 1,
		ConsensusParams: consensusParams(), AppHash: state[:],
	}
	for _, m := range members.Voters {
		key := publicKey(m.Public)
		doc.Validators = append(doc.Validators, types.GenesisValidator{
			Address: key.Address(), PubKey: key, Power: firstPower, Name: m.ID.String(),
		})
	}
	return doc
}

// consensusParams are the defaults of CometBFT v0.40.0, and must never change: every header hashes
// the limits of a block, so a node with others could not follow an existing chain.
func consensusParams() *types.ConsensusParams {
	return &types.ConsensusParams{
		Block: types.BlockParams{MaxBytes: 55_600_190, MaxGas: -1},
		Evidence: types.EvidenceParams{
			MaxAgeNumBlocks: 100_000, MaxAgeDuration: 48 * time.Hour, MaxBytes: 1 << 20,
		},
		Validator: types.ValidatorParams{PubKeyTypes: []string{types.ABCIPubKeyTypeEd25519}},
	}
}

// publicKey returns a voter's key for CometBFT.
func publicKey(key juno.PublicKey) ed25519.PubKey { return ed25519.PubKey(key[:]) }

// ChainID returns CometBFT's chain id for a hash, which is the ledger's id or the hash of its
// Origin. Only validators with the same chain id connect.
func ChainID(name juno.Hash) string { return fmt.Sprintf("juno-%x", name[:16]) }

func genesisPath(home string) string {
	return filepath.Join(home, config.DefaultConfigDir, config.DefaultGenesisJSONName)
}

// check verifies that the log of a ledger that has moved contains the origin's last entry, and that
// the next entry comes from a block.
func (b *beginning) check(o *node.EngineOptions) error {
	if last := o.Prefix.Last(); b.last.Index == 0 || last == 0 || o.Log.First() > b.last.Index+1 {
		// The ledger did not move, or the node is waiting for a state, or has installed a later
		// one.
		return nil
	}
	if hash, held := o.Log.HashAt(b.last.Index); !held || hash != b.last.Hash {
		return fmt.Errorf("the blocks of this ledger begin after entry %s, to which the log does "+
			"not lead: it is an older copy, or of another history", b.last)
	}
	if o.Prefix.Last() == b.last.Index {
		return nil
	}
	e, err := o.Log.Entry(b.last.Index + 1)
	if err == nil && b.heightOf(e.Term) < b.document.InitialHeight {
		err = fmt.Errorf("entry %d is in no block: Juno's own consensus went on after entry %s, "+
			"where the ledger moved to CometBFT", e.Index, b.last)
	}
	return err
}
