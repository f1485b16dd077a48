package cosign

import (
	"context"
	"errors"
	"fmt"
	"os"

	"juno"
	"juno/client"
	"juno/datadir"
	"juno/internal/admin/enrol"
	"juno/internal/command/describe"
)

// ErrOtherChange is returned for a file that holds another change than the party has asked for.
var ErrOtherChange = errors.New("not the change that was asked for")

// Change is a membership change that a party has drafted, or has checked against its own request.
type Change struct {
	*juno.ConfigChange
	// Description says everything that the change does, with the fingerprints of its keys.
	Description string
	// InForce says that the change has begun an epoch already, and needs no more signatures.
	InForce bool
	// NewKey is the key that the change enrols, or zero if it enrols none. Node is the node
	// that the change adds or affects, and is 0 for a change of the administrators.
	NewKey juno.PublicKey
	Node   juno.NodeID
	// Home is the directory that holds NewKey: the party's own, or the request's NodeDir. It is
	// nil if neither has the key.
	Home *datadir.Directory

	party    *Party
	request  Request
	newcomer string   // the holder of NewKey, such as "node3", or ""
	held     *heldKey // the file of NewKey in Home, or nil
}

// Draft begins a change. It signs nothing, but may generate a node's new key in r.NodeDir.
func (p *Party) Draft(r Request) (*Change, error) {
	if err := p.resolve(&r); err != nil {
		return nil, err
	}
	var key juno.PublicKey
	switch {
	case r.Member != nil:
		key = r.Member.Public
	case r.Action.NewKeyRole() == 0: // the action needs no new key
	case r.NodeDir == "" || r.Fingerprint != "":
		return nil, errors.New("a new change needs the new key itself: give --member FILE.pub; " +
			"--fingerprint only confirms the key of a change that was begun elsewhere")
	default:
		// No key is generated for a change that cannot be made.
		if _, err := p.Members().Draft(r.edit(key)); err != nil {
			return nil, err
		}
		var err error
		if key, err = p.generateNodeKey(&r); err != nil {
			return nil, err
		}
	}
	change, err := p.draft(&r, p.Members(), key)
	if err != nil {
		return nil, err
	}
	return p.newChange(&r, p.Members(), change)
}

// resolve checks a request, and completes it from the directory of a node that is rotated.
func (p *Party) resolve(r *Request) error {
	if err := r.check(); err != nil || r.Action != NodeRotate || r.NodeDir == "" {
		return err
	}
	dir, err := p.openNode(r.NodeDir)
	if err != nil {
		return err
	}
	if r.Node, err = dir.NodeID(); err != nil {
		return err
	}
	epochs, _ := dir.Epochs() // optional: they only avoid a change for an old epoch
	return p.Learn(epochs)
}

// openNode opens a node's directory, and refuses one that belongs to another ledger.
func (p *Party) openNode(path string) (*datadir.Directory, error) {
	dir, err := datadir.Open(path)
	if err == nil && dir.Genesis.ID() != p.Dir.Genesis.ID() {
		err = fmt.Errorf("%s is of ledger %s, want %s", path, dir.Genesis.ID().Short(),
			p.Dir.Genesis.ID().Short())
	}
	return dir, err
}

// generateNodeKey returns the new key in the request's NodeDir. It creates the directory and the
// key if they are missing.
func (p *Party) generateNodeKey(r *Request) (juno.PublicKey, error) {
	if r.Action == NodeRotate {
		_, m, err := client.DrawNode(r.NodeDir, p.Dir.Genesis, p.Members())
		return m.Public, err
	}
	id := r.Node
	if r.Action == NodeAdd {
		id = client.FreeNode(p.Members())
	}
	settings, err := p.Dir.Settings(os.LookupEnv)
	if err != nil {
		return juno.PublicKey{}, err
	}
	dir, m, err := client.PrepareNode(r.NodeDir, p.Dir.Genesis, id, p.Members())
	if err == nil {
		err = dir.SetTransport(settings.Transport)
	}
	return m.Public, err
}

// draft returns the change that a request makes to the membership before. key is the new key,
// or zero if the action needs none. It refuses a key that is in use, or was in an earlier
// epoch.
func (p *Party) draft(r *Request, before *juno.EpochConfig, key juno.PublicKey) (
	*juno.ConfigChange, error,
) {
	holder, epoch := enrol.LastUse(p.Dir.Genesis, p.all, before.Epoch, key)
	switch {
	case holder == "":
		return before.Draft(r.edit(key))
	case epoch == before.Epoch:
		return nil, fmt.Errorf("duplicate key: %s is that of %s already", enrol.Fingerprint(key),
			holder)
	}
	return nil, fmt.Errorf("%s was the key of %s until epoch %d, and a retired key never comes "+
		"back: generate a new one", enrol.Fingerprint(key), holder, epoch)
}

// Review reads a change that was begun elsewhere, and refuses it unless it is exactly what the
// party requests. file names it in errors. It signs nothing.
func (p *Party) Review(r Request, file string, payload []byte) (*Change, error) {
	if err := p.resolve(&r); err != nil {
		return nil, err
	}
	begun, err := juno.ParseConfigChange(payload)
	if err != nil || begun.Recovers() || begun.Next.Epoch == 0 {
		return nil, errors.Join(fmt.Errorf("%s holds no change for juno %s", file, r.Action), err)
	}
	epoch := begun.Next.Epoch
	if epoch-1 > p.Members().Epoch {
		return nil, fmt.Errorf("%s begins epoch %d, and %s knows only epoch %d, so the change "+
			"cannot be checked and was not signed: %s", file, epoch, p.Dir.Path, p.Members().Epoch,
			p.updateHint())
	}
	before := p.all.Of(epoch - 1).Config()
	if begun.Previous != before.Hash() {
		return nil, fmt.Errorf("%s does not follow epoch %d: it belongs to another ledger",
			file, before.Epoch)
	}
	// Take the new key from the file, draft the requested change with it, and compare the two
	// changes. A key that the request names must be that key.
	var key juno.PublicKey
	fresh := describe.KeysOnlyIn(&begun.Next, before)
	if len(fresh) > 0 && r.Action.NewKeyRole() != 0 {
		key = fresh[0].Key
	}
	asked, err := p.draft(&r, before, key)
	if err != nil || asked.Next.Hash() != begun.Next.Hash() ||
		r.Member != nil && r.Member.Public != key ||
		r.Fingerprint != "" && r.Fingerprint != enrol.Fingerprint(key) {
		return nil, errors.Join(fmt.Errorf("%s is %w: in it, %s", file, ErrOtherChange,
			describeConfig(p.Dir.Genesis.ID(), before, &begun.Next)), err)
	}
	// If the party knows the change's epoch already, that epoch has begun either with this
	// change, which is then in force, or with another one that has overtaken it.
	began := p.all.Of(epoch)
	if began != nil && began.Config().Hash() != begun.Next.Hash() {
		return nil, fmt.Errorf("%w: epoch %d began with %q; nothing of %s is in force: begin the "+
			"change anew with --sign-only, in a directory with the current epochs",
			client.ErrOvertaken, epoch, describe.Differences(before, began.Config()), file)
	}
	if began == nil {
		if err := p.checkSignatures(begun, key); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
	}
	c, err := p.newChange(&r, before, begun)
	if err != nil {
		return nil, err
	}
	c.InForce = began != nil
	return c, nil
}

// checkSignatures refuses a change with a signature that the nodes would refuse.
func (p *Party) checkSignatures(c *juno.ConfigChange, newKey juno.PublicKey) error {
	// The signed bytes are the payload without its two lists, the proofs of possession and the
	// approvals. An empty list takes one byte.
	body := (&juno.ConfigChange{Previous: c.Previous, Next: c.Next}).Payload()
	body = body[:len(body)-2]
	message := juno.AppendSigningBytes(nil, juno.KindProof, p.Dir.Genesis.ID(), body)
	for _, proof := range c.Possessed {
		if proof.Key != newKey.ID() || !juno.VerifySignature(newKey, message, proof.Signature) {
			return fmt.Errorf("the proof of possession of key %s has a %w: the file was altered, "+
				"or is of another ledger", proof.Key, juno.ErrBadSignature)
		}
	}
	return p.checkApprovals(juno.KindConfig, body, c.Approvals)
}

// newChange wraps a change of the membership before in a Change, and looks for its new key.
func (p *Party) newChange(r *Request, before *juno.EpochConfig, change *juno.ConfigChange) (
	*Change, error,
) {
	c := &Change{
		ConfigChange: change, party: p, request: *r, Node: r.Node,
		Description: describeConfig(p.Dir.Genesis.ID(), before, &change.Next),
	}
	fresh := describe.KeysOnlyIn(&change.Next, before)
	if len(fresh) == 0 {
		return c, nil
	}
	c.NewKey, c.Node, c.newcomer = fresh[0].Key, fresh[0].Node, fresh[0].Name
	return c, c.findNewKey()
}

// findNewKey looks for the new key in the party's directory, and in the request's NodeDir.
func (c *Change) findNewKey() error {
	r, dirs := &c.request, []*datadir.Directory{c.party.Dir}
	if r.NodeDir != "" {
		// Every administrator may repeat the same command line, also on a machine that does not
		// have the directory, so a missing one is no error.
		if dir, err := c.party.openNode(r.NodeDir); err == nil {
			dirs = append(dirs, dir)
		} else if !errors.Is(err, datadir.ErrNoLedger) {
			return err
		}
	}
	name := ""
	if r.Member != nil {
		name = r.Member.Name
	}
	for _, dir := range dirs {
		keys, err := heldKeys(dir, r.Action.NewKeyRole(), name)
		if err != nil {
			return err
		}
		for _, h := range keys {
			if h.Public == c.NewKey {
				c.Home, c.held = dir, h
			}
		}
	}
	return nil
}

// Sign adds the approvals of the party's administrators, and the proof of possession if the party
// holds the new key.
func (c *Change) Sign(ctx context.Context) error {
	p, r := c.party, &c.request
	approvers, err := p.pending(c.Approvals)
	switch {
	// The party holds only the new key, and just countersigns.
	case errors.Is(err, ErrNoAdminKey) && c.held != nil && len(p.by) == 0:
	case errors.Is(err, ErrNoAdminKey) && c.newcomer != "" && len(p.by) == 0:
		return fmt.Errorf("%w, and not the new key of %s either, which juno join installs", err,
			c.newcomer)
	case err != nil:
		return err
	}
	// An administrator must not approve a key that is known only from the file.
	named := r.Member != nil || r.Fingerprint != "" || c.held != nil
	if c.newcomer != "" && !named && len(approvers) > 0 {
		return fmt.Errorf("nothing was signed, because the command does not name the new key of "+
			"%s: add --member FILE.pub, or ask the key's owner for its fingerprint and add "+
			"--fingerprint", c.newcomer)
	}
	if c.held != nil {
		if err := c.countersign(ctx); err != nil {
			return err
		}
	}
	if len(approvers) == 0 {
		return nil
	}
	return p.Approve(ctx, c.Approvals, c.Approve)
}

// countersign proves possession of the new key. For a node's key, it first prepares the node's
// directory.
func (c *Change) countersign(ctx context.Context) error {
	if c.Node != 0 {
		if err := c.readyNode(); err != nil {
			return err
		}
	}
	if has(c.Possessed, c.NewKey) {
		return nil
	}
	return c.held.sign(ctx, func(key juno.PrivateKey) { c.Possess(key, c.Home.Genesis.ID()) })
}

// readyNode gives a new node's directory its number and the known epochs. For a next key in an
// existing node's directory, it only checks that the change rotates that node.
func (c *Change) readyNode() error {
	if c.held.next {
		id, err := c.Home.NodeID()
		if err == nil && (id != c.Node || c.request.Action != NodeRotate) {
			err = fmt.Errorf("%s is the next key of %s, and serves only juno node rotate of that "+
				"node: a new or recovered node needs a new directory", c.held.Path, id)
		}
		return err
	}
	if err := c.Home.Renumber(c.Node); err != nil || len(c.party.epochs) == 0 {
		return err
	}
	// The new node needs the epochs, because the voters of the genesis may all have other keys
	// by now.
	return c.Home.NoteEpochs(c.party.epochs)
}

// Progress returns who has signed the change, and who still has to.
func (c *Change) Progress() Progress {
	s := c.party.Progress(c.Approvals)
	if c.newcomer != "" && !has(c.Possessed, c.NewKey) {
		s.Newcomer = c.newcomer
	}
	return s
}
