package cosign

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"juno"
	"juno/client"
	"juno/internal/admin/enrol"
)

// Action is a kind of membership change, named as its subcommand.
type Action string

// The actions.
const (
	NodeAdd        Action = "node add"
	NodePromote    Action = "node promote"
	NodeMove       Action = "node move"
	NodeRemove     Action = "node remove"
	NodeRecover    Action = "node recover"
	NodeRotate     Action = "node rotate"
	AdminAdd       Action = "admin add"
	AdminRemove    Action = "admin remove"
	AdminRotate    Action = "admin rotate"
	AdminThreshold Action = "admin threshold"
)

// NewKeyRole returns the role of the key that the action enrols; 0 if it enrols none.
func (a Action) NewKeyRole() juno.Role {
	switch a {
	case NodeAdd, NodeRecover, NodeRotate:
		return juno.RoleNode
	case AdminAdd, AdminRotate:
		return juno.RoleAdmin
	}
	return 0
}

// OfAdmins reports whether the action changes the administrators, and not the nodes.
func (a Action) OfAdmins() bool { return strings.HasPrefix(string(a), "admin ") }

// Request is the membership change that a party asks for.
type Request struct {
	Action    Action
	Node      juno.NodeID // the existing node to change; NodeRotate can take it from NodeDir
	Address   string      // the node's new address, if any
	Admin     string      // the administrator's name, unless Member gives it
	Threshold *int        // how many administrators must approve later changes; nil: unchanged

	// Member and Fingerprint each name the new key. If both are given, they must agree.
	Member      *juno.KeyRequest
	Fingerprint string
	// NodeDir is a node's directory. If it holds the new key, that names the key too. For a new
	// change without Member, the key is generated there.
	NodeDir string
}

// check returns an error unless Member, if it is given, agrees with the role that the action
// needs, and with Address and Fingerprint.
func (r *Request) check() error {
	m := r.Member
	switch role := r.Action.NewKeyRole(); {
	case m == nil:
	case m.Role != role:
		return fmt.Errorf("the request of %s is for the role %s, and juno %s needs %s", m.Name,
			m.Role, r.Action, role)
	case r.Address != "" && r.Address != m.Address:
		return fmt.Errorf("the request of %s is for the address %s, not %s", m.Name, m.Address,
			r.Address)
	case r.Fingerprint != "" && r.Fingerprint != enrol.Fingerprint(m.Public):
		return fmt.Errorf("the request of %s has the key %s, not %s", m.Name,
			enrol.Fingerprint(m.Public), r.Fingerprint)
	}
	return nil
}

// edit returns the edit of a membership that the request asks for. key is the new key, if the
// action needs one.
func (r *Request) edit(key juno.PublicKey) juno.ConfigEdit {
	address := r.Address
	if r.Member != nil {
		address = r.Member.Address
	}
	return func(next *juno.EpochConfig) error {
		switch r.Action {
		case NodeAdd:
			m := juno.Member{ID: client.FreeNode(next), Address: address, Public: key}
			return juno.AddObserver(m)(next)
		case NodePromote:
			if _, _, member := next.Member(r.Node); !member {
				return fmt.Errorf("promote %s: it is no member", r.Node)
			}
			return juno.Promote(r.Node)(next)
		case NodeMove:
			return juno.MoveMember(r.Node, address)(next)
		case NodeRemove:
			return juno.RemoveMember(r.Node)(next)
		case NodeRecover, NodeRotate:
			return r.replaceNode(next, key, address)
		}
		return r.editAdmins(next, key)
	}
}

// replaceNode gives a member a new key. NodeRecover may also change its address, and NodeRotate
// may not.
func (r *Request) replaceNode(next *juno.EpochConfig, key juno.PublicKey, address string) error {
	m, _, ok := next.Member(r.Node)
	switch {
	case !ok:
		return fmt.Errorf("%s is no member", r.Node)
	case address == "":
	case r.Action == NodeRotate && address != m.Address:
		return fmt.Errorf("%s is at %s, and the request is for %s: see juno node move", m.ID,
			juno.Clean(m.Address), address)
	default:
		m.Address = address
	}
	m.Public = key
	return juno.ReplaceMember(m)(next)
}

// editAdmins applies an action on the administrators to next, and checks the resulting
// threshold.
func (r *Request) editAdmins(next *juno.EpochConfig, key juno.PublicKey) error {
	name := r.Admin
	if r.Member != nil {
		name = r.Member.Name
	}
	at := slices.IndexFunc(next.Admins, func(a juno.Admin) bool {
		return a.Name == name || r.Action == AdminAdd && strings.EqualFold(a.Name, name)
	})
	switch {
	case r.Action == AdminThreshold && *r.Threshold == next.AdminThreshold:
		return fmt.Errorf("the threshold is %d already", next.AdminThreshold)
	case r.Action == AdminThreshold:
	case r.Action == AdminAdd && at >= 0:
		return fmt.Errorf("duplicate name: %s is an administrator already; juno admin rotate "+
			"replaces the key", next.Admins[at].Name)
	case r.Action == AdminAdd:
		next.Admins = append(next.Admins, juno.Admin{Name: name, Public: key})
		enrol.SortAdmins(next.Admins)
	case at < 0:
		return fmt.Errorf("%s is no administrator", juno.Clean(name))
	case r.Action == AdminRotate:
		next.Admins[at].Public = key
	default:
		next.Admins = slices.Delete(next.Admins, at, at+1)
	}
	if r.Threshold != nil {
		next.AdminThreshold = *r.Threshold
	}
	err := enrol.CheckThreshold(next)
	if err != nil && r.Action == AdminRemove && r.Threshold == nil && len(next.Admins) > 0 {
		err = errors.New(err.Error() + "; add another one first, or lower it with --threshold")
	}
	return err
}
