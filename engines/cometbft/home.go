package cometbft

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/crypto/ed25519"
	cmtjson "github.com/cometbft/cometbft/libs/json"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/privval"
	"github.com/spf13/viper"

	"juno"
	"juno/internal/sys/vfs"
)

// HomeName is the name of the folder with CometBFT's files, in a node's directory.
const HomeName = "comet"

const (
	// gossipSleep is how long a validator waits before it checks again for news for a peer.
	// CometBFT's default of 100 ms would be most of a command's latency. With more peers than
	// gossipPeers it grows in proportion, because the polling would take too much CPU time.
	gossipSleep = 5 * time.Millisecond
	gossipPeers = 7
	// flushThrottle is how long small messages wait to be sent together.
	flushThrottle = time.Millisecond
	// bytesPerSecond is what a peer may send and get.
	bytesPerSecond = 100 << 20
	// emptyBlocksEvery is how often an idle ledger gets a block. A block's time is when the
	// previous block was agreed on, so an entry's timestamp can be this much too early.
	emptyBlocksEvery = 5 * time.Second
	// proposedWithin is how long validators wait for a proposal before the next validator has its
	// turn. CometBFT lengthens it in each round that fails.
	proposedWithin = time.Second
	// proposedLater is the least increase for each failed round. The largest block takes seconds to
	// send, and each round sends it again.
	proposedLater = 3 * time.Second
	// precommitWithin is how long a failed round waits for the last votes. A voter that is down
	// never sends them, and CometBFT's default of one second would double the delay each time that
	// it is that voter's turn to propose.
	precommitWithin = 100 * time.Millisecond
	// mempoolSize is how many transactions may wait.
	mempoolSize = 20_000
	// mempoolBytes is how many bytes they may have.
	mempoolBytes = 256 << 20
)

// CreatePeer makes the home of a new node, with the key from which its peer ID is derived. It
// returns how the other validators reach the node at an address: ID@host:port. The ID stays when
// the node gets another key in the membership.
func CreatePeer(home, address string) (string, error) {
	for _, dir := range []string{config.DefaultConfigDir, config.DefaultDataDir, historyPath("")} {
		if err := os.MkdirAll(filepath.Join(home, dir), 0o700); err != nil {
			return "", err
		}
	}
	key, err := p2p.LoadOrGenNodeKey(filepath.Join(home, config.DefaultConfigDir,
		config.DefaultNodeKeyName))
	if err != nil {
		return "", err
	}
	return p2p.IDAddressString(key.ID(), address), nil
}

// CreateHome fills the directory of CreatePeer for a node of that name, which listens for the other
// validators at address and looks for them at peers. Its file config.toml is CometBFT's own.
func CreateHome(home, name, address string, peers []string) error {
	c := config.DefaultConfig()
	c.SetRoot(home)
	c.Moniker = name
	c.RPC.ListenAddress, c.TxIndex.Indexer = "", "null" // Juno answers, from its own tables
	c.P2P.ListenAddress, c.P2P.PersistentPeers = "tcp://"+address, strings.Join(peers, ",")
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return fmt.Errorf("address of a validator: %w", err)
	}
	// CometBFT's strict address book accepts only publicly routable addresses.
	if ip := net.ParseIP(host); ip != nil && !ip.IsGlobalUnicast() || ip.IsPrivate() {
		c.P2P.AddrBookStrict = false
	}
	c.P2P.AllowDuplicateIP = true // members may share a host
	c.P2P.FlushThrottleTimeout = flushThrottle
	c.P2P.SendRate, c.P2P.RecvRate = bytesPerSecond, bytesPerSecond
	c.Mempool.Size, c.Mempool.CacheSize = mempoolSize, 2*mempoolSize
	c.Mempool.MaxTxBytes, c.Mempool.MaxTxsBytes = atomicBytesMax, mempoolBytes
	c.Consensus.TimeoutPropose = proposedWithin
	// The next height begins as soon as a block is decided, without CometBFT's pause for late
	// votes.
	c.Consensus.TimeoutCommit, c.Consensus.SkipTimeoutCommit = 0, true
	c.Consensus.CreateEmptyBlocksInterval = emptyBlocksEvery
	c.Consensus.PeerGossipSleepDuration = gossipSleep
	if err := c.ValidateBasic(); err != nil {
		return err
	}
	config.WriteConfigFile(configPath(home), c)
	// A new node gets an empty voting record, so that a missing one always means a loss.
	none, err := cmtjson.MarshalIndent(privval.FilePVLastSignState{}, "", "  ")
	if err != nil {
		return err
	}
	return vfs.WriteFile(vfs.OS{}, statePath(home), none)
}

// fitAtomic raises settings that are too low for the largest atomic batch, as earlier releases
// wrote them. A node with a lower limit would disconnect a peer that sends such a batch.
func fitAtomic(c *config.Config) {
	c.Mempool.MaxTxBytes = max(c.Mempool.MaxTxBytes, atomicBytesMax)
	c.Consensus.TimeoutProposeDelta = max(c.Consensus.TimeoutProposeDelta, proposedLater)
}

// fitPrecommit replaces CometBFT's default precommit timeout by precommitWithin. It is done at each
// start because CreateHome, in all releases, writes that default to config.toml.
func fitPrecommit(c *config.Config) {
	if c.Consensus.TimeoutPrecommit == config.DefaultConsensusConfig().TimeoutPrecommit {
		c.Consensus.TimeoutPrecommit = precommitWithin
	}
}

// fitGossip lengthens the default pause of the gossip in a large cluster.
func fitGossip(c *config.Config, peers int) {
	if pause := &c.Consensus.PeerGossipSleepDuration; *pause == gossipSleep {
		*pause = gossipSleep * time.Duration(max(gossipPeers, peers)) / gossipPeers
	}
}

func configPath(home string) string {
	return filepath.Join(home, config.DefaultConfigDir, config.DefaultConfigFileName)
}

// statePath returns the path of the voting record.
func statePath(home string) string {
	return filepath.Join(home, config.DefaultDataDir, config.DefaultPrivValStateName)
}

// readConfig reads config.toml.
func readConfig(home string) (*config.Config, error) {
	v := viper.New()
	v.SetConfigFile(configPath(home))
	if err := v.ReadInConfig(); err != nil {
		return nil, fmt.Errorf("%w; juno-comet init makes the files of CometBFT", err)
	}
	c := config.DefaultConfig()
	if err := v.Unmarshal(c); err != nil {
		return nil, fmt.Errorf("%s: %w", configPath(home), err)
	}
	c.SetRoot(home)
	// With state sync enabled, ValidateBasic demands the addresses of RPC servers. The members
	// replace those servers here; see finder.
	behind := c.StateSync.Enable
	c.StateSync.Enable = false
	if err := c.ValidateBasic(); err != nil {
		return nil, fmt.Errorf("%s: %w", configPath(home), err)
	}
	c.StateSync.Enable = behind
	return c, nil
}

// privateKey converts a node's key for CometBFT, which signs its votes with it. The messages that
// the key signs for Juno begin with other bytes, so the two cannot be confused.
func privateKey(key juno.PrivateKey) ed25519.PrivKey {
	seed, public := key.Seed(), key.Public()
	return ed25519.PrivKey(append(seed[:], public[:]...))
}

// signer returns the signer of CometBFT's votes. It records its last vote in a file, and never
// contradicts it.
func signer(home string, key juno.PrivateKey) (*privval.FilePV, error) {
	last, err := readVote(home)
	if err != nil {
		return nil, err
	}
	pv := privval.NewFilePV(privateKey(key), "", statePath(home))
	s := &pv.LastSignState
	s.Height, s.Round, s.Step = last.Height, last.Round, last.Step
	s.Signature, s.SignBytes = last.Signature, last.SignBytes
	return pv, nil
}

// readVote reads the node's last vote. If the file is lost, the key must not vote again.
func readVote(home string) (*privval.FilePVLastSignState, error) {
	b, err := os.ReadFile(statePath(home))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%w: what this node has voted for is lost, and a vote against it "+
			"would be a lie: give the node another key and directory", err)
	}
	if err != nil {
		return nil, err
	}
	last := &privval.FilePVLastSignState{}
	if err := cmtjson.Unmarshal(b, last); err != nil {
		return nil, fmt.Errorf("%s: %w", statePath(home), err)
	}
	return last, nil
}

// CheckVotes returns an error unless the node's voting record can be read. Without it, the node
// must not vote again after ResetHome.
func CheckVotes(home string) error {
	_, err := readVote(home)
	return err
}

// ResetHome removes the blocks of a node, which gets them from the others again. It keeps the
// voting record.
func ResetHome(home string) error {
	// These files describe the blocks and the state that are removed.
	for _, path := range []string{noted(home), receivedPath(home)} {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	data := filepath.Join(home, config.DefaultDataDir)
	files, err := os.ReadDir(data)
	if err != nil {
		return err
	}
	for _, f := range files {
		if f.Name() == config.DefaultPrivValStateName {
			continue
		}
		if err := os.RemoveAll(filepath.Join(data, f.Name())); err != nil {
			return err
		}
	}
	return nil
}

// HasMoved reports whether the ledger of a node had entries before it moved to CometBFT. No block
// holds them.
func HasMoved(home string) (bool, error) {
	_, err := os.Stat(genesisPath(home))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// Follow copies two files from the home of another node, if they exist there: genesis.json, which
// only a ledger that has moved needs, and the record of which peers are members.
func Follow(home, from string) error {
	for _, path := range []func(string) string{genesisPath, acquaintancesPath} {
		text, err := vfs.ReadFile(vfs.OS{}, path(from), genesisBytesMax)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err == nil {
			err = vfs.WriteFile(vfs.OS{}, path(home), text)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// CatchUp configures how a node without blocks catches up. With byState it installs a state, if the
// others have one. Otherwise it executes all blocks from the first, unless it needs a state to
// begin with, as in a ledger that has moved; see chooseSync.
func CatchUp(home string, byState bool) error {
	c, err := readConfig(home)
	if err != nil {
		return err
	}
	c.StateSync.Enable = byState
	config.WriteConfigFile(configPath(home), c)
	return nil
}

// noted returns the path of the file of heights.
func noted(home string) string { return filepath.Join(home, "executed") }

// Peers returns how to reach a node and the validators that it knows, from its files. The node
// itself is left out if its private key is not among them.
func Peers(home string) ([]string, error) {
	c, err := readConfig(home)
	if err != nil {
		return nil, err
	}
	others := strings.Split(c.P2P.PersistentPeers, ",")
	key, err := p2p.LoadNodeKey(c.NodeKeyFile())
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
		return others, nil
	}
	if err != nil {
		return nil, err
	}
	own := p2p.IDAddressString(key.ID(), strings.TrimPrefix(c.P2P.ListenAddress, "tcp://"))
	return append([]string{own}, others...), nil
}

// NextPort returns the address with its port number increased by the given amount.
func NextPort(address string, by int) (string, error) {
	host, text, err := net.SplitHostPort(address)
	if err != nil {
		return "", err
	}
	port, err := strconv.Atoi(text)
	if err != nil || port+by > 65535 || port+by < 0 {
		return "", fmt.Errorf("address %.80q: want host:port with a port below %d", address,
			65536-by)
	}
	return net.JoinHostPort(host, strconv.Itoa(port+by)), nil
}

// portOf returns the port of an address in config.toml, or 0.
func portOf(address string) uint32 {
	port, _ := strconv.ParseUint(address[strings.LastIndexByte(address, ':')+1:], 10, 16)
	return uint32(port)
}
