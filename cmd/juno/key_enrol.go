package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"

	"juno"
	"juno/internal/admin/cosign"
	"juno/internal/admin/enrol"
	"juno/internal/cli"
	"juno/internal/serve/backend"
	"juno/internal/write/submit"
)

var enrolVerb = cli.Verb{
	Name: "enrol", Args: "[DIR] FILE.pub", Summary: "add a client by its key request",
	Help: `  juno key enrol books carol.key.pub --as alice
  juno key enrol books shop.key.pub --scope shop --quota '500 MiB' --as alice
  juno key enrol --connect town bank.key.pub --sign-only change --by ann   and on another machine:
  juno key enrol --connect town bank.key.pub --with change --by ben --as alice

The request comes from juno key generate; compare its fingerprint with its owner first. An operator
enrols clients. If the ledger protects its clients, administrators must approve a new operator.
Repeating the command is safe.
`,
	Setup: func(set *flag.FlagSet) cli.Action {
		limits := limitFlags(set)
		return setupKeyOp("FILE.pub", func(k *keyOpCall, ctx context.Context) error {
			return k.enrol(ctx, *limits)
		})(set)
	},
}

var replaceVerb = cli.Verb{
	Name: "replace", Args: "[DIR] FILE.pub", Summary: "replace a client's lost or stolen key",
	Help: `  juno key replace books carol.key.pub --sign-only change --by ann     and then:
  juno key replace books carol.key.pub --with change --by ben --as alice

The request comes from juno key generate, with the client's name and role. The old key becomes
invalid, and the client keeps its accounts. If the ledger protects its clients, administrators must
approve, and any other client can submit the change; otherwise an operator can make it alone.
`,
	Setup: func(set *flag.FlagSet) cli.Action {
		old := set.String("old", "", "`id` of the key to replace (default: ask the ledger)")
		return setupKeyOp("FILE.pub", func(k *keyOpCall, ctx context.Context) error {
			return k.replace(ctx, *old)
		})(set)
	},
}

// keyOpCall is one run of juno key enrol, replace or revoke. Administrators may have to approve
// these changes.
type keyOpCall struct {
	c cli.Console
	s *signing
	// path is the directory, and word is the argument after it: the file of a key request, or a key
	// id.
	path, word string
	sender     string // --as
	cluster    bool   // --connect
}

// setupKeyOp returns the setup of a subcommand that calls run. word names the argument after the
// directory in usage errors.
func setupKeyOp(
	word string, run func(*keyOpCall, context.Context) error,
) func(*flag.FlagSet) cli.Action {
	return func(set *flag.FlagSet) cli.Action {
		name := set.String("as", "", "sign as the client with this `name`")
		far := set.String("connect", "",
			"change the keys of the cluster of this client `directory`")
		s := signingFlags(set)
		return func(ctx context.Context, c cli.Console, words []string) (err error) {
			k := &keyOpCall{c: c, s: s, sender: *name, cluster: *far != ""}
			if k.path, k.word, err = place(words, *far, word); err != nil {
				return err
			}
			return run(k, ctx)
		}
	}
}

// approved reports whether the command line asks for approvals, with --by, --sign-only or --with.
// The keys of administrators never sign the change otherwise.
func (k *keyOpCall) approved() bool { return *k.s.by+*k.s.signOnly+*k.s.with != "" }

// request reads and checks the key request in the file k.word.
func (k *keyOpCall) request() (*juno.KeyRequest, error) {
	r, err := enrol.ReadRequest(k.word)
	if err != nil {
		return nil, err
	}
	if err := submit.CheckRequest(r); err != nil {
		return nil, fmt.Errorf("%s: %w", k.word, err)
	}
	return r, nil
}

// enrol adds a client with the key in the request. With --with, it continues the change in that
// file, which has the approvals so far.
func (k *keyOpCall) enrol(ctx context.Context, limits juno.ClientLimits) error {
	r, err := k.request()
	if err != nil {
		return err
	}
	// The zero id says that the change ends no old key.
	op := juno.NewKeyOp(r, juno.KeyID{})
	if err := op.Limit(limits); err != nil {
		return cli.Usagef("%v", err)
	}
	if *k.s.with != "" {
		if op, err = k.begun(func(o *juno.KeyOp) bool { return sameKeyOp(o, &op) }); err != nil {
			return err
		}
	}
	return k.finish(ctx, op)
}

// replace replaces a client's key by the key in the request. oldID is the value of --old. If it is
// empty, the old key is taken from the file of --with, or else it is the client's newest key.
func (k *keyOpCall) replace(ctx context.Context, oldID string) error {
	r, err := k.request()
	var old juno.KeyID
	if err == nil && oldID != "" {
		old, err = juno.ParseKeyID(oldID)
	}
	switch {
	case err != nil:
		return err
	case *k.s.with != "":
		op, err := k.begun(func(o *juno.KeyOp) bool {
			if oldID == "" {
				old = o.Ends
			}
			return o.Action == juno.KeyReplace && sameKeyOp(o, new(juno.NewKeyOp(r, old)))
		})
		if err != nil {
			return err
		}
		return k.finish(ctx, op)
	case oldID == "":
		newest, err := k.newestKey(ctx, "subject", r.Name)
		if err != nil {
			return err
		}
		if old = newest.ID; newest.Role != r.Role {
			return fmt.Errorf("%s has the role %s, and %s asks for %s: generate the key with "+
				"--role %s, or give --old %s to change the role", r.Name, newest.Role, k.word,
				r.Role, newest.Role, old)
		}
	case old == juno.KeyID{}:
		return cli.Usagef("--old %s: no key has that id", old)
	}
	return k.finish(ctx, juno.NewKeyOp(r, old))
}

// revoke revokes the key with the id k.word. A change that administrators approve must also name
// the key's owner and role, which are looked up in the ledger.
func (k *keyOpCall) revoke(ctx context.Context) error {
	id, err := juno.ParseKeyID(k.word)
	switch {
	case err != nil:
		return fmt.Errorf("%w; to find a client's key id, run in juno shell: SELECT subject, "+
			"key_id FROM keys WHERE valid_to_index IS NULL", err)
	case !k.approved():
		return k.send(ctx, func(to keyClient) (juno.Outcome, error) { return to.Revoke(ctx, id) })
	case *k.s.with != "":
		op, err := k.begun(func(o *juno.KeyOp) bool {
			return o.Action == juno.KeyRevoke && o.Ends == id
		})
		if err != nil {
			return err
		}
		return k.finish(ctx, op)
	}
	r, err := k.newestKey(ctx, "key_id", id.String())
	if err != nil {
		return err
	}
	return k.finish(ctx,
		juno.KeyOp{Action: juno.KeyRevoke, Subject: r.Subject, Role: r.Role, Ends: id})
}

// sameKeyOp reports whether two changes agree in the fields that administrators approve, and in the
// proof of possession of the new key. The field Ends is the id of the key that a change makes
// invalid.
func sameKeyOp(a, b *juno.KeyOp) bool {
	return a.Action == b.Action && a.Subject == b.Subject && a.Role == b.Role &&
		a.Public == b.Public && a.Ends == b.Ends && a.Possessed == b.Possessed &&
		describeLimits(a.Limits()) == describeLimits(b.Limits())
}

// begun returns the change in the file of --with. It fails unless asked reports that the change
// matches the command line.
func (k *keyOpCall) begun(asked func(*juno.KeyOp) bool) (juno.KeyOp, error) {
	payload, err := readChange(*k.s.with)
	if err != nil {
		return juno.KeyOp{}, err
	}
	op, err := juno.ParseKeyOp(payload)
	if err != nil {
		return op, fmt.Errorf("%s: %w", *k.s.with, err)
	}
	if !asked(&op) {
		return op, cli.Usagef("%s holds another change than this command asks for, so nothing was "+
			"signed:\n%s", *k.s.with, describeKeyOp(&op))
	}
	return op, nil
}

// describeKeyOp describes everything that an approval covers, except for the ledger's hash.
func describeKeyOp(o *juno.KeyOp) string {
	whom := fmt.Sprintf("the %s %s", o.Role, juno.Clean(o.Subject))
	switch o.Action {
	case juno.KeyRegister:
		return fmt.Sprintf("enrol %s with key %s%s", whom, enrol.Fingerprint(o.Public),
			describeLimits(o.Limits()))
	case juno.KeyRevoke:
		return fmt.Sprintf("revoke key %s of %s", o.Ends, whom)
	}
	return fmt.Sprintf("%s key %s of %s with key %s", o.Action, o.Ends, whom,
		enrol.Fingerprint(o.Public))
}

// finish shows a change, has it approved if that is asked for, and submits it or writes it to a
// file.
func (k *keyOpCall) finish(ctx context.Context, op juno.KeyOp) error {
	out := k.c.Out
	if *k.s.signOnly == "-" {
		out = k.c.Err
	}
	fmt.Fprintln(out, describeKeyOp(&op))
	if k.approved() {
		if complete, err := k.approve(ctx, &op); !complete {
			return err
		}
	}
	var o juno.Outcome
	err := k.send(ctx, func(to keyClient) (_ juno.Outcome, err error) {
		o, err = to.SendKeyOp(ctx, op)
		return o, err
	})
	if err != nil || !o.Replayed || op.Limits().IsZero() {
		return err
	}
	return k.checkEnrolledWith(ctx, &op, o.Index)
}

func (k *keyOpCall) send(ctx context.Context, change keyChange) error {
	return changeKey(ctx, k.c, k.path, k.sender, k.cluster, change)
}

// approve signs a change with the administrators' keys in the directory. complete reports whether
// the change is to be submitted now. If it is not, approve writes it to a file, or fails if the
// command line names none.
func (k *keyOpCall) approve(ctx context.Context, op *juno.KeyOp) (complete bool, err error) {
	party, err := k.s.open(ctx, k.c, k.path)
	if err != nil {
		return false, err
	}
	if err := party.Approve(ctx, op.Approvals(), op.Approve); err != nil {
		return false, fmt.Errorf("%d of %d approvals: %w", len(op.Approvals()),
			party.Members().AdminThreshold, err)
	}
	// A payload must have a request number. The sender sets the real one.
	op.Request = 1
	clients, err := party.Dir.ClientNames()
	// Only a client can submit a change of keys. sends is true if there is one to do so.
	p, sends := party.Progress(op.Approvals()), len(clients) > 0 || k.sender != ""
	switch {
	case err != nil:
		return false, err
	case *k.s.signOnly == "" && p.Complete() && sends:
		return true, nil
	// The change is complete, but has no sender, and there is no file to write it to.
	case *k.s.signOnly+*k.s.with == "" && p.Complete():
		return false, fmt.Errorf("no client's key in %s to submit the change: --sign-only FILE "+
			"writes it to a file for any client", k.path)
	}
	command := fmt.Sprintf("key %s DIR %s", keyOpAction(op), shellWord(k.word)) +
		describeLimits(op.Limits())
	submitter := "any other client than " + juno.Clean(op.Subject)
	return false, k.s.handOnTo(k.c, op.Payload(), p, command, submitter)
}

// keyOpAction returns the subcommand that asks for a change.
func keyOpAction(op *juno.KeyOp) string {
	if op.Action == juno.KeyRegister {
		return "enrol"
	}
	return op.Action.String()
}

// newestKey returns the newest key of a client or operator whose row in the table keys has value in
// column.
func (k *keyOpCall) newestKey(ctx context.Context, column, value string) (*juno.KeyRecord, error) {
	ledger, done, err := k.reader(ctx)
	if err != nil {
		return nil, fmt.Errorf("look up the key of the client: %w", err)
	}
	defer done()
	row, err := oneRow(ctx, ledger, juno.Query{
		Text: "SELECT key_id, subject, role FROM keys WHERE role IN ('client', 'operator') AND " +
			column + " = ? ORDER BY valid_from_index DESC LIMIT 1",
		Args: juno.Args(juno.TextValue(value)),
	}, 3)
	if err != nil {
		return nil, err
	}
	if row == nil && column == "subject" {
		return nil, fmt.Errorf("no client %s; juno key enrol adds one", value)
	} else if row == nil {
		return nil, fmt.Errorf("no client has the key %s: %w; for an administrator's or a "+
			"node's key, see juno admin and juno node", value, juno.ErrUnknownKey)
	}
	id, badID := juno.ParseKeyID(row[0].Text)
	role, badRole := juno.ParseRole(row[2].Text)
	return &juno.KeyRecord{ID: id, Subject: row[1].Text, Role: role}, errors.Join(badID, badRole)
}

// reader opens the ledger for a query. It connects to a cluster with an administrator's key if the
// command line asks for approvals, and otherwise as the sender.
func (k *keyOpCall) reader(ctx context.Context) (_ backend.Queried, done func(), err error) {
	o := backendOptions(k.c)
	if !k.cluster && !backend.IsClientDirectory(k.path) {
		ledger, err := backend.OpenReader(o, k.path)
		return ledger, func() { _ = ledger.Close() }, err // only read
	}
	var remote *backend.Remote
	if k.approved() {
		var party *cosign.Party
		if party, err = k.s.open(ctx, k.c, k.path); err == nil {
			remote, err = connectParty(ctx, k.c, party, (*backend.Remote).AwaitAny)
		}
	} else {
		remote, err = backend.Connect(ctx, o, k.path, k.sender)
	}
	if err != nil {
		return nil, nil, err
	}
	return remote, remote.Close, nil
}

// oneRow returns the first row of a query, or nil if there is none. It fails if the row has another
// number of columns.
func oneRow(
	ctx context.Context, ledger backend.Queried, q juno.Query, columns int,
) ([]juno.Value, error) {
	rows, err := ledger.Query(ctx, q)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	row, ok := rows.Next()
	if !ok {
		return nil, rows.Err()
	}
	if len(row) != columns {
		return nil, fmt.Errorf("an answer of %d columns, want %d", len(row), columns)
	}
	return slices.Clone(row), nil
}
