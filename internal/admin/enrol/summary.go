package enrol

import (
	"fmt"
	"io"
	"slices"
	"text/tabwriter"
	"time"

	"juno"
	"juno/internal/directory/recovery"
	"juno/verify"
)

// A Holder is one key of a ledger, with its owner's name and role.
type Holder struct {
	Name        string `json:"name"` // "node3" for a node
	Role        string `json:"role"` // voter, observer, admin, operator or client
	Address     string `json:"address,omitempty"`
	Fingerprint string `json:"fingerprint"`
}

// Summary is everything that a party agrees to by joining a ledger.
type Summary struct {
	Ledger          string   `json:"ledger"`
	Created         string   `json:"created"`
	Rules           int      `json:"rules_version"`
	Open            bool     `json:"open"`
	ProtectClients  bool     `json:"protect_clients"`
	CheckpointEvery uint64   `json:"checkpoint_every"`
	FirstLeader     string   `json:"first_leader"`
	Threshold       int      `json:"threshold"`
	Members         []Holder `json:"members"`
	Warnings        []string `json:"warnings"`
	// Continues is the ledger that a recovery has ended, and After its last entry, as INDEX/HASH.
	Continues string `json:"continues,omitempty"`
	After     string `json:"after,omitempty"`

	config *juno.EpochConfig // the membership that the ledger begins with
	faulty int               // how many voters may be faulty
}

// Summarize describes a genesis.
func Summarize(g *juno.Genesis) (*Summary, error) {
	all, err := verify.FromGenesis(g, juno.ClusterID{})
	if err != nil {
		return nil, err
	}
	c := all.Newest().Config()
	s := &Summary{
		Ledger: g.ID().String(), Created: g.Created.Time().UTC().Format(time.RFC3339),
		Rules: int(g.Contracts), Open: g.Open, ProtectClients: g.ProtectClients,
		CheckpointEvery: c.CheckpointEvery, FirstLeader: c.FirstLeader.String(),
		Threshold: c.AdminThreshold, Warnings: append([]string{}, Warnings(c)...), config: c,
	}
	if recovery.IsSandbox(g) {
		s.Warnings = append(s.Warnings, "this is a sandbox, a copy for tests that anybody can "+
			"make; the clients shown are those that its original began with")
	}
	if g.Predecessor() != nil {
		r := &g.Recoveries[len(g.Recoveries)-1].Change
		s.Continues, s.After = r.Predecessor.String(), fmt.Sprint(r.Head.Index, "/", r.Head.Hash)
	}
	s.faulty = all.Newest().CorrectMin() - 1
	operators := 0
	for _, k := range g.Clients {
		if k.Role == juno.RoleOperator {
			operators++
		}
	}
	if g.ProtectClients && operators == 1 && s.Continues == "" {
		s.Warnings = append(s.Warnings, "a single operator can revoke every other client, and "+
			"then nobody could submit what the administrators approve: add a second one")
	}
	if g.Open {
		s.Warnings = append(s.Warnings, "the ledger is open: any client may debit any account")
	}
	for _, m := range slices.Concat(c.Voters, c.Observers) {
		role := "observer"
		if _, votes := c.Voter(m.ID); votes {
			role = "voter"
		}
		s.Members = append(s.Members, Holder{m.ID.String(), role, m.Address, Fingerprint(m.Public)})
	}
	for _, a := range c.Admins {
		s.Members = append(s.Members, Holder{a.Name, "admin", "", Fingerprint(a.Public)})
	}
	for _, k := range g.Clients {
		s.Members = append(s.Members, Holder{k.Name, k.Role.String(), "", Fingerprint(k.Public)})
	}
	return s, nil
}

// Print writes the summary, without its warnings, for people.
func (s *Summary) Print(out io.Writer) error {
	accounts := "only an account's owner may debit it"
	if s.Open {
		accounts = "open: any client may debit any account"
	}
	clients := "not protected: an operator alone can replace a client's key"
	if s.ProtectClients {
		clients = "protected: replacing a lost key needs the administrators"
	}
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "ledger\t%s\ncreated\t%s\nrules version\t%d\naccounts\t%s\nclients\t%s\n",
		s.Ledger, s.Created, s.Rules, accounts, clients)
	if s.Continues != "" {
		fmt.Fprintf(w, "continues\tledger %s\nafter entry\t%s\n", s.Continues, s.After)
		fmt.Fprintf(w, "\t(rules, protection and clients are shown as they were before entry 1)\n")
	}
	fmt.Fprintf(w, "voters\t%d, of which %d may be faulty; %s leads first\n", len(s.config.Voters),
		s.faulty, s.FirstLeader)
	fmt.Fprintf(w, "threshold\t%d of %d administrators\ncheckpoints\tevery %d entries\n\n",
		s.Threshold, len(s.config.Admins), s.CheckpointEvery)
	for _, h := range s.Members {
		fmt.Fprintf(w, "%s\t%s\t%s", h.Role, juno.Clean(h.Name), h.Fingerprint)
		if h.Address != "" {
			fmt.Fprintf(w, "  %s", juno.Clean(h.Address))
		}
		fmt.Fprintln(w)
	}
	return w.Flush()
}
