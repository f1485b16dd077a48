package main

import (
	"context"
	"flag"
	"fmt"
	"strconv"
	"text/tabwriter"

	"juno"
	"juno/internal/admin/cosign"
	"juno/internal/admin/enrol"
	"juno/internal/cli"
)

var adminVerb = cli.Verb{
	Name:    "admin",
	Summary: "list and change a cluster's administrators",
	Help: `  juno admin list books
  juno admin add books --member eve.admin.pub --sign-only change     eve, after juno join
  juno admin add books --member eve.admin.pub --with change          each administrator
  juno admin rotate books --member ann2.admin.pub --sign-only change
  juno admin remove books dan --threshold 2
  juno admin threshold books 3
` + cosigningHelp,
	Verbs: []cli.Verb{
		{
			Name: "list", Args: "DIR", Summary: "list the administrators and their fingerprints",
			Help: "  juno admin list books\n", Setup: cli.NoFlags(listAdmins),
		},
		{
			Name: "add", Args: "DIR", Summary: "add an administrator",
			Help:  "  juno admin add books --member eve.admin.pub --sign-only change\n",
			Setup: setupAdmin(cosign.AdminAdd),
		},
		{
			Name: "remove", Args: "DIR NAME", Summary: "remove an administrator",
			Help:  "  juno admin remove books dan --sign-only change\n",
			Setup: setupAdmin(cosign.AdminRemove),
		},
		{
			Name: "rotate", Args: "DIR", Summary: "replace an administrator's key",
			Help: `  juno key generate ann2.admin --name ann --role admin
  juno join books --key ann2.admin --replace
  juno admin rotate books --member ann2.admin.pub --sign-only change

The old key need not sign, so this also replaces a key that was lost or stolen.
`,
			Setup: setupAdmin(cosign.AdminRotate),
		},
		{
			Name: "threshold", Args: "DIR K", Summary: "set how many administrators must sign",
			Help:  "  juno admin threshold books 3 --sign-only change\n",
			Setup: setupAdmin(cosign.AdminThreshold),
		},
		protectVerb,
	},
}

// setupAdmin returns the setup of a subcommand of juno admin that changes the administrators or
// their threshold.
func setupAdmin(action cosign.Action) func(*flag.FlagSet) cli.Action {
	return func(set *flag.FlagSet) cli.Action {
		m := newMembershipCall(set, action)
		threshold := func(text string) error {
			k, err := strconv.Atoi(text)
			if m.Threshold = &k; err != nil || k < 1 {
				return fmt.Errorf("want a threshold of at least 1")
			}
			return nil
		}
		if action == cosign.AdminAdd || action == cosign.AdminRemove {
			set.Func("threshold", "also set the threshold to `k`", threshold)
		}
		return func(ctx context.Context, c cli.Console, words []string) error {
			switch m.path = words[0]; {
			case action == cosign.AdminRemove:
				m.Admin = words[1]
			case action == cosign.AdminThreshold:
				if err := threshold(words[1]); err != nil {
					return cli.Usagef("%.40q: %v", words[1], err)
				}
			// The remaining actions, add and rotate, enrol a new key.
			case m.member == "":
				return cli.Usagef("want --member FILE.pub, the request of the new key")
			}
			return m.run(ctx, c)
		}
	}
}

// listAdmins implements juno admin list. It marks the administrators whose keys are in the
// directory.
func listAdmins(ctx context.Context, c cli.Console, words []string) error {
	party, err := openUpdated(ctx, c, words[0])
	if err != nil {
		return err
	}
	m := party.Members()
	fmt.Fprintf(c.Out, "epoch %d: %d of %d administrators must sign a change\n", m.Epoch,
		m.AdminThreshold, len(m.Admins))
	w := tabwriter.NewWriter(c.Out, 0, 0, 2, ' ', 0)
	for _, a := range m.Admins {
		here := ""
		if party.Holds(a.Public) {
			here = "  key is here"
		}
		fmt.Fprintf(w, "%s\t%s%s\n", juno.Clean(a.Name), enrol.Fingerprint(a.Public), here)
	}
	return w.Flush()
}
