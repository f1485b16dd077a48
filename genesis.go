package juno

import (
	"crypto/sha256"
	"errors"
	"fmt"
)

// ClientKey is a client that is registered in the genesis.
type ClientKey struct {
	Name   string
	Role   Role // RoleClient or RoleOperator
	Public PublicKey
}

// genesisClientsMax bounds the clients that a ledger can start with; more are registered later.
const genesisClientsMax = 10_000

// Genesis is the configuration that a ledger starts from. Unless the ledger was recovered, its hash
// is the ClusterID, which is part of the signatures of commands and votes, and is the chain hash
// before the first entry, so two ledgers can never be confused. The genesis of a recovered ledger
// consists of the genesis of the original ledger and all recoveries since.
type Genesis struct {
	Created Millis
	Nonce   Hash // drawn at random, so that no two ledgers are equal
	// Open selects the behavior of the Juno prototype: a payment creates the accounts that it pays,
	// anyone may debit an account, there is no overdraft limit, and anyone may adjust a balance.
	Open    bool
	Config  EpochConfig // the membership of epoch 0
	Clients []ClientKey // the order is part of the hash; names are unique
	// Contracts is the rules version that the ledger begins with; ModeChange.Rules raises it. With
	// 0 the ledger runs no programs until an operator enables them, which gives version 1.
	Contracts uint8
	// ProtectClients makes the ledger begin with client protection: an operator alone can neither
	// take over a client's name nor debit its accounts (docs/CONCEPTS.md). It needs RulesJournal
	// and administrators.
	ProtectClients bool
	// Recoveries are in the order of the log. The last one gives the ledger its identity.
	Recoveries []Recovery
}

const (
	genesisVersion = 1
	// programsVersion is the encoding version of a genesis whose Contracts is not 0, which adds a
	// last byte.
	programsVersion = 2
	// recoveredVersion is the encoding version of a genesis with recoveries.
	recoveredVersion = 3
	// ContractsVersion is the rules version that introduced genesis version 2. New ledgers get
	// RulesVersion.
	ContractsVersion = 2
	// ContractsMovable is the rules version since which a command moves only amounts that pass
	// [Amount.Movable].
	ContractsMovable = 2
	// RulesJournal is the rules version since which a ledger executes LanguageJournal.
	RulesJournal = 3
	// RulesAtomic is the rules version since which a ledger executes atomic batches, and every
	// spelling of a payment follows the same rules.
	RulesAtomic = 4
	// RulesHold is the rules version since which deadlines can be held (ModeChange.HoldDeadlines),
	// captures and refunds keep their postings as written, and payments can be forced
	// (JournalEntry.Force).
	RulesHold = 5
	// RulesParties is the rules version for parties who hold their own keys, such as the cosigners
	// of a deal. It differs from RulesHold by accepting more commands and by corrections;
	// docs/reference/RULES.md lists them.
	RulesParties = 6
	// RulesShares is the rules version since which a command can name its caller, and the ledger
	// computes the shares of a refund and the amount of a sweep. It also has corrections;
	// docs/reference/RULES.md lists them.
	RulesShares = 7
	// RulesControls is the rules version since which a command can carry the limits of its caller,
	// the status and the limits of an account bind the accounts below it, and the ledger computes
	// amounts on either side of an entry. docs/reference/RULES.md lists all its differences.
	RulesControls = 8
)

// RulesVersion returns the newest rules version that this program executes.
func RulesVersion() uint8 { return RulesControls }

// rulesTag begins the nonce of a genesis of RulesJournal or later, and the rules version follows
// it. The version is not in a field of its own, so that clients and verifiers of receipts, which
// execute nothing, read the genesis of a ledger whose rules are newer than they are.
const rulesTag = "juno1/rules"

// protectTag follows the rules version in the nonce of a genesis with ProtectClients.
const protectTag = "/protect"

// nonce returns Nonce as it is encoded: from RulesJournal on, the tags overwrite its first bytes.
func (g *Genesis) nonce() Hash {
	nonce := g.Nonce
	if g.Contracts >= RulesJournal {
		nonce[copy(nonce[:], rulesTag)] = g.Contracts
		if g.ProtectClients {
			copy(nonce[len(rulesTag)+1:], protectTag)
		}
	}
	return nonce
}

// taggedProtect reports whether Nonce says that clients are protected.
func (g *Genesis) taggedProtect() bool {
	return g.Contracts >= RulesJournal &&
		string(g.Nonce[len(rulesTag)+1:][:len(protectTag)]) == protectTag
}

// checkProtect checks that ProtectClients agrees with the nonce, and that its requirements are met.
func (g *Genesis) checkProtect() error {
	switch {
	case !g.ProtectClients && g.taggedProtect():
		return errors.New("genesis: no client protection, and a nonce that says there is")
	case g.ProtectClients && g.Contracts < RulesJournal:
		return fmt.Errorf("genesis: client protection needs rules version %d", RulesJournal)
	case g.ProtectClients && g.Config.AdminThreshold == 0:
		return errors.New("genesis: client protection needs administrators")
	}
	return nil
}

// taggedRules returns the rules version that Nonce names, if it names one.
func (g *Genesis) taggedRules() (uint8, bool) {
	rules := g.Nonce[len(rulesTag)]
	return rules, string(g.Nonce[:len(rulesTag)]) == rulesTag && rules >= RulesJournal
}

const genesisTag = "juno1/genesis"

// AppendGenesis appends the canonical bytes of g: version (1), created (8), nonce (32), open (1),
// membership, clients (count, then name (text), role (1), public key (32)). With contracts it has
// version 2, and their version (1) at its end. From RulesJournal on that byte stays 2, and the
// first 12 bytes of the nonce are replaced by "juno1/rules" and the rules version; with
// ProtectClients the next 8 are replaced by "/protect".
//
// With recoveries it is version (1: 3), the bytes without them, their count, and each Recovery.
func AppendGenesis(b []byte, g *Genesis) []byte {
	if len(g.Recoveries) == 0 {
		return appendOrigin(b, g)
	}
	b = AppendUvarint(appendOrigin(append(b, recoveredVersion), g), uint64(len(g.Recoveries)))
	for i := range g.Recoveries {
		b = appendRecovery(b, &g.Recoveries[i])
	}
	return b
}

// appendOrigin appends the genesis without its recoveries.
func appendOrigin(b []byte, g *Genesis) []byte {
	version := byte(genesisVersion)
	if g.Contracts != 0 {
		version = programsVersion
	}
	b = AppendU64(append(b, version), uint64(g.Created))
	nonce := g.nonce()
	b = AppendBool(append(b, nonce[:]...), g.Open)
	b = AppendConfig(b, &g.Config)
	b = appendClients(b, g.Clients)
	if g.Contracts != 0 {
		b = append(b, min(g.Contracts, ContractsVersion))
	}
	return b
}

// ParseGenesis reads what AppendGenesis wrote, and checks it.
func ParseGenesis(b []byte) (*Genesis, error) {
	return parseWhole(b, "genesis", (*Decoder).Genesis)
}

// Genesis reads what AppendGenesis wrote, and checks it.
func (d *Decoder) Genesis() *Genesis {
	version := d.U8()
	recovered := version == recoveredVersion
	if recovered {
		version = d.U8()
	}
	g := d.origin(version)
	if recovered {
		for range d.Count(recoveriesMax) {
			if d.err == nil {
				g.Recoveries = append(g.Recoveries, d.recovery())
			}
		}
		if d.err == nil && len(g.Recoveries) == 0 {
			d.fail("genesis of version %d without a recovery", recoveredVersion)
		}
	}
	if d.err == nil {
		if err := g.Check(); err != nil {
			d.fail("%v", err)
		}
	}
	return g
}

// origin reads what appendOrigin wrote after the version.
func (d *Decoder) origin(version uint8) *Genesis {
	if d.err == nil && version != genesisVersion && version != programsVersion {
		d.failUnknown(version, recoveredVersion,
			"genesis has version %d, this program knows %d to %d",
			version, genesisVersion, recoveredVersion)
	}
	g := &Genesis{Created: Millis(d.U64()), Nonce: d.Hash(), Open: d.Bool()}
	g.Config = *d.Config()
	g.Clients = d.clients()
	if version == programsVersion {
		if g.Contracts = d.U8(); g.Contracts == 0 || g.Contracts > ContractsVersion {
			d.fail("contracts of version %d, this program knows 1 and 2", g.Contracts)
		}
		// From RulesJournal on, the last byte stays at ContractsVersion, and the nonce holds the
		// real rules version. See rulesTag.
		if rules, ok := g.taggedRules(); ok && g.Contracts == ContractsVersion {
			g.Contracts = rules
			g.ProtectClients = g.taggedProtect()
		}
	}
	return g
}

// Check reports the first thing that is wrong with the genesis. It costs 10 µs for each key.
func (g *Genesis) Check() error {
	if err := g.Config.Check(); err != nil {
		return fmt.Errorf("genesis: %w", err)
	}
	if err := g.Config.checkKeys(); err != nil {
		return fmt.Errorf("genesis: %w", err)
	}
	if len(g.Clients) > genesisClientsMax {
		return fmt.Errorf("genesis: %d clients, at most %d; the others are registered later",
			len(g.Clients), genesisClientsMax)
	}
	if g.Config.Epoch != 0 || g.Created < 0 {
		return fmt.Errorf("genesis: epoch %d created at %d, want epoch 0 and a time after 1970",
			g.Config.Epoch, g.Created)
	}
	// ParseGenesis would take the rules version from this nonce, and so return a different genesis.
	if rules, ok := g.taggedRules(); ok && g.Contracts == ContractsVersion {
		return fmt.Errorf("genesis: rules version %d, and a nonce that says %d", g.Contracts, rules)
	}
	if err := g.checkProtect(); err != nil {
		return err
	}
	if err := checkClients(g.Clients); err != nil {
		return err
	}
	if _, err := g.Keyring(); err != nil {
		return err
	}
	return g.checkRecoveries()
}

// ID returns the ledger's ClusterID: its Origin, or the chain hash of its last recovery.
func (g *Genesis) ID() ClusterID {
	if n := len(g.Recoveries); n > 0 {
		return g.Recoveries[n-1].Pos().Hash
	}
	return g.Origin()
}

// Origin returns the chain hash before the first entry: SHA-256 of "juno1/genesis" and the
// canonical bytes without the recoveries.
func (g *Genesis) Origin() Hash { return sha256.Sum256(appendOrigin([]byte(genesisTag), g)) }

// Keyring returns the clients' keys as they are before the first entry.
func (g *Genesis) Keyring() (*Keyring, error) {
	records := make([]KeyRecord, len(g.Clients))
	for i, c := range g.Clients {
		records[i] = KeyRecord{
			ID: c.Public.ID(), Subject: c.Name, Role: c.Role, Public: c.Public,
			From: 1,
		}
	}
	return NewKeyring(g.Origin(), records)
}

func appendClients(b []byte, all []ClientKey) []byte {
	b = AppendUvarint(b, uint64(len(all)))
	for _, c := range all {
		b = append(AppendText(b, c.Name), byte(c.Role))
		b = append(b, c.Public[:]...)
	}
	return b
}

func (d *Decoder) clients() (all []ClientKey) {
	for range d.Count(genesisClientsMax) {
		if d.err != nil {
			return all
		}
		c := ClientKey{Name: d.Name(), Role: Role(d.U8())}
		copy(c.Public[:], d.Fixed(PublicKeyBytes))
		all = append(all, c)
	}
	return all
}

func checkClients(all []ClientKey) error {
	names := make(map[string]bool, len(all))
	for _, c := range all {
		if err := CheckName(c.Name); err != nil {
			return fmt.Errorf("genesis: client: %w", err)
		}
		if names[c.Name] {
			return fmt.Errorf("genesis: client %q is there twice", c.Name)
		}
		if c.Role != RoleClient && c.Role != RoleOperator {
			return fmt.Errorf("genesis: client %s has role %s, want client or operator",
				c.Name, c.Role)
		}
		if err := c.Public.Check(); err != nil {
			return fmt.Errorf("genesis: client %s: %w", c.Name, err)
		}
		names[c.Name] = true
	}
	return nil
}
