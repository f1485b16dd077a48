package state

import (
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/access/scope"
)

// Trial describes what a command would do.
type Trial struct {
	Result juno.Result
	hopper.Effects
	// Writes are the elements that the command would change, without the session elements. There
	// are none if it is refused.
	Writes []Write
	// Moves is the digest of the command's payments, for "Group expect moves". It is empty if the
	// command is refused.
	Moves string
}

// Try executes a command right after the state in the view, as if it were in entry e and the given
// keys had signed it. The first signer is the sender. Try changes nothing. It makes the checks of
// the command's execution, but not the checks that Apply makes before it: the request id, the
// command's expiry, the validity of the keys, and the cosigners' signatures.
//
// If the view belongs to a limited reader, the command also runs within that reader's scope.
func (m *Machine) Try(
	view View, e *juno.Entry, signers []*juno.KeyRecord, c *juno.Command,
) (*Trial, error) {
	r, err := m.trial(view, e)
	if err != nil {
		return nil, err
	}
	r.signer, r.cosigners, r.client = signers[0], signers[1:], signers[0].Subject
	result, err := r.execute(c)
	if err != nil {
		return nil, err
	}
	t := &Trial{Result: result}
	if result.Status != juno.StatusOK {
		return t, nil
	}
	t.Writes, t.Moves = r.fx.Writes, r.movesDigest(r.fx.Ops)
	// The result of a program has its operations and changes. For other commands they are derived
	// from the text and the writes.
	if result.Gas != 0 && c.Language != juno.LanguageJournal {
		did, err := hopper.ParseEffects([]byte(result.Program))
		if err == nil {
			t.Effects = *did
			t.Diff = slices.DeleteFunc(t.Diff, Concealed)
		}
		return t, err
	}
	if st, refusal := Parse(c.Language, c.Text); refusal == nil {
		t.Ops = st.Did()
	}
	for i := range r.fx.statements {
		t.Ops = append(t.Ops, r.fx.statements[i].Operations()...)
	}
	for i := range r.fx.Writes {
		w := &r.fx.Writes[i]
		key, err := ParseKey(w.Key)
		if err != nil {
			return nil, err
		}
		switch key.Kind {
		case kindBooks, kindReference, kindClaim, kindPending:
			// Programs have no item for these elements, so a Change cannot describe them.
			continue
		}
		if r.hidesBalance(w.Key) || onlyMarks(w) {
			continue
		}
		change, err := ItemChange(key.item(), w.Before, w.After)
		if err != nil {
			return nil, err
		}
		t.Diff = append(t.Diff, change)
	}
	return t, nil
}

// trial returns a run whose effects are not kept. It works on a view of any past entry, which has
// no session elements of its own. Only "expect unchanged" and Rehearsal.findDue read one of them,
// the progress, which may then belong to a later entry.
func (m *Machine) trial(view View, e *juno.Entry) (*run, error) {
	r := &run{m: m, view: view, entry: e, fx: &Effects{}, guardGas: hopper.GasDefault, trying: true}
	if limited, ok := view.(scope.Reader); ok {
		r.scope, r.plain, r.delegated = limited.Scope(), limited.Plain(), limited.Plain()
	}
	version, err := r.contracts()
	if version >= juno.RulesJournal {
		r.progress.setRules(version, 0)
		// The run does not read the progress, so it must assume that there are quotas and scopes.
		r.progress.quotas, r.progress.scopes = true, true
	}
	if err != nil {
		return nil, err
	}
	return r, r.readHeldAt()
}

// item returns the item under which programs know the element.
func (k *ElementKey) item() hopper.Item {
	switch k.Kind {
	case KindAccount:
		return hopper.Item{Kind: hopper.ItemAccount, Name: k.Name}
	case KindBalance:
		return hopper.Item{Kind: hopper.ItemBalance, Name: k.Name, Part: k.Currency}
	case KindCurrency:
		return hopper.Item{Kind: hopper.ItemCurrency, Name: k.Currency}
	case KindGuard:
		return hopper.Item{Kind: hopper.ItemGuard, Name: k.Name}
	case KindModule:
		return hopper.Item{Kind: hopper.ItemModule, Name: k.Name}
	case KindRow:
		return hopper.Item{Kind: hopper.ItemRow, Name: k.Name, Part: k.Table, Key: k.Row}
	}
	return hopper.Item{Kind: hopper.ItemParam, Name: k.Name}
}

// Did returns the operations of the statement if it is not refused, in the form that programs
// report.
func (st *Statement) Did() []hopper.Op {
	switch st.Verb {
	case VerbCreateAccount:
		return []hopper.Op{{Kind: hopper.OpAccount, Account: st.Accounts[0]}}
	case VerbCreateCurrency:
		return []hopper.Op{{Kind: hopper.OpCurrency, Currency: st.Currency}}
	}
	var all []hopper.Op
	for _, op := range st.AppendOps(nil) {
		all = append(all, hopper.Op{
			Kind: hopper.OpKind(op.Kind.String()), Account: op.Source, Target: op.Target,
			Currency: op.Currency, Amount: hopper.RatOfAmount(op.Amount), Name: op.Label,
		})
	}
	return all
}

// Call calls a read-only function of a module with SQL values as its arguments.
func (m *Machine) Call(
	view View, e *juno.Entry, function string, args []juno.Value,
) (juno.Value, error) {
	r, err := m.trial(view, e)
	if err != nil {
		return juno.Value{}, err
	}
	// A reader that is no client may not ask whether a hidden account exists (programView.Get).
	r.anonymous = r.scope.Client() == ""
	out, err := m.programs().Call(r.programState(), new(r.baseEnv()), function, args)
	if err != nil {
		return juno.Value{}, err
	}
	if out.Err != nil {
		// The error of a SQL statement has one line, so leave out the source line.
		brief := *out.Err
		brief.Line = ""
		return juno.Value{}, refuse(brief.Code, "%s",
			strings.ReplaceAll(brief.Explain(), "\n  ", "; "))
	}
	return hopper.CellOf(out.Value), nil
}
