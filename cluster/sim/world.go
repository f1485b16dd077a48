package sim

import (
	"errors"
	"fmt"
	"math/rand/v2"

	"juno"
	"juno/cluster/consensus"
	"juno/db/state"
)

// World is one run: a cluster, its clients and its adversary, in virtual time, on one goroutine.
type World struct {
	plan    Plan
	rng     *rand.Rand
	now     Micros
	queue   eventQueue
	genesis *juno.Genesis
	initial *snapshot // the state before the first entry
	book    *keyBook
	began   juno.Millis // the time on a correct clock when the run starts

	before   *World   // the predecessor; nil unless the ledger was recovered
	founded  int      // the first epoch that is not inherited
	keeper   *node    // a correct node that was seeded, and never loses its disk or state
	archive  *archive // nil in a run without a disaster
	archived int      // the number of proofs in the archive when this ledger had stopped
	struck   bool     // the disaster has happened
	doomed   *node    // the node that will lose the end of its log, or nil
	fenced   bool     // administrators have sent a permanent halt

	parties   []*party // indexed by node id - 1
	nodes     []*node  // all processes, including the adversary's
	honest    []*node  // the first process of each correct party, sorted by id
	links     links
	oracle    *oracle
	adversary *adversary
	clients   []*client
	admin     admin

	latest juno.Millis // the latest time that the clock of any correct node has shown
	// inFlight is the number of packets on their way, except for the ones that the adversary
	// launches or delays itself.
	inFlight  int
	healed    bool
	copied    bool       // the fault PutBack or Twin has happened, or was given up
	wellAt    Micros     // since when only repairs are outstanding; 0 before that
	checkedAt Micros     // time of the last check by isWell
	target    juno.Index // the index that every correct node must execute after healing
	// history holds the answered operations of the clients, except for atomic batches.
	history []Operation
	holds   int        // the number of hold names that were used
	payees  [Holds]int // the payee account in the newest Place of each hold name
	digest  uint64     // a hash of the messages that nodes have sent and received
	log     []string   // the trace; nil unless logging is set
	logging bool
	Stats   Stats
}

// newWorld builds the cluster of a plan; nothing has happened in it yet.
func newWorld(p Plan) *World {
	w := newEmptyWorld(p)
	w.book = newKeyBook(p.Real)
	w.makeGenesis()
	w.oracle = newOracle(w, newTree(w.book.cluster))
	if p.Disaster != nil {
		w.archive = newArchive()
	}
	w.populate()
	w.makeClients()
	return w
}

// newEmptyWorld returns a world that has parties, and no ledger yet.
func newEmptyWorld(p Plan) *World {
	w := &World{plan: p, rng: rand.New(rand.NewPCG(p.Seed, 0x776f726c64)), began: genesisTime}
	w.makeParties()
	return w
}

// clock returns the correct time.
func (w *World) clock() juno.Millis { return w.began + juno.Millis(w.now/millisecond) }

// populate makes the network, the adversary and the nodes.
func (w *World) populate() {
	w.links = newLinks(len(w.parties))
	w.adversary = newAdversary(w)
	for _, party := range w.parties {
		hosts := 1
		if party.byzantine {
			hosts = w.adversary.hosts(party.id)
		}
		for twin := range hosts {
			n := w.newNode(party, twin)
			party.hosts = append(party.hosts, n)
			w.nodes = append(w.nodes, n)
			if !party.byzantine {
				w.honest = append(w.honest, n)
			}
		}
	}
}

// makeParties draws which of the voters belong to the adversary.
func (w *World) makeParties() {
	for i := range w.plan.Voters + w.plan.Spares {
		w.parties = append(w.parties, &party{id: juno.NodeID(i + 1)})
	}
	for _, i := range w.rng.Perm(w.plan.Voters)[:w.plan.Byzantine] {
		w.parties[i].byzantine = true
	}
}

// genesisTime is when the ledgers of the simulator begin.
const genesisTime juno.Millis = 1_700_000_000_000

// makeGenesis creates the genesis and the state before the first entry. The ledger is open, so
// anyone may debit an account or adjust its balance. Two of its three administrators must sign a
// change.
func (w *World) makeGenesis() {
	g := &juno.Genesis{
		Created: genesisTime, Open: true,
		Config: juno.EpochConfig{
			FirstLeader: juno.NodeID(1 + w.rng.IntN(w.plan.Voters)), AdminThreshold: 2,
			CheckpointEvery: w.plan.CheckpointEvery,
		},
	}
	for _, p := range w.parties {
		m := juno.Member{ID: p.id, Public: w.book.add(nodeKeyOf(p.id, 0, 0)).public}
		if int(p.id) <= w.plan.Voters {
			g.Config.Voters = append(g.Config.Voters, m)
		} else {
			g.Config.Observers = append(g.Config.Observers, m)
		}
	}
	for i := range uint32(3) {
		g.Config.Admins = append(g.Config.Admins, juno.Admin{
			Name: string(rune('x' + i)), Public: w.book.add(secretKeyOf(holderAdmin+i, 0)).public,
		})
	}
	if w.plan.Contracts {
		g.Contracts = juno.RulesVersion()
	}
	// The one additional client is the adversary's.
	for i := range uint32(w.plan.Clients) + 1 {
		g.Clients = append(g.Clients, juno.ClientKey{
			Name: clientName(int(i)), Role: juno.RoleClient,
			Public: w.book.add(secretKeyOf(holderClient+i, 0)).public,
		})
	}
	all, err := state.Genesis(g)
	if err != nil {
		panic(fmt.Sprintf("genesis: %v", err))
	}
	w.genesis, w.book.cluster = g, g.ID()
	w.initial = &snapshot{pos: juno.Pos{Hash: w.book.cluster}, view: newElements(all)}
}

// isByzantine reports whether a node belongs to the adversary.
func (w *World) isByzantine(id juno.NodeID) bool {
	return id > 0 && int(id) <= len(w.parties) && w.parties[id-1].byzantine
}

// byzantineIn returns how many voters of an epoch belong to the adversary.
func (w *World) byzantineIn(c *juno.EpochConfig) int {
	n := 0
	for i := range c.Voters {
		if w.isByzantine(c.Voters[i].ID) {
			n++
		}
	}
	return n
}

// hash folds an event into the digest of the run.
func (w *World) hash(words ...uint64) {
	w.digest = mix(w.digest, uint64(w.now))
	for _, word := range words {
		w.digest = mix(w.digest, word)
	}
}

// unknownEpoch reports whether a message could not be verified because this node is behind.
func unknownEpoch(err error) bool { return errors.Is(err, consensus.ErrUnknownEpoch) }
