package state

import (
	"slices"
	"strings"

	"juno"
	"juno/db/hopper"
	"juno/internal/access/scope"
)

// Trial is what a command would do.
type Trial struct {
	Result juno.Result
	hopper.Effects
	// Writes are the elements that it would change if it is not refused, without session elements.
	Writes []Write
	// Moves is the digest of its payments, for "Group expect moves"; empty if it is refused.
	Moves string
}

// Try runs a command right after a state, as if it were in entry e and these clients had signed
// it, the first as its sender. Nothing remains of it. It says all that Apply would say of the
// command but for its request id and its signatures.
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
	t.Writes, t.Moves = r.fx.Writes, movesDigest(r.fx.Ops)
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
			continue // no items of programs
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

// trial returns a run of which nothing remains. Of the session elements, only "expect unchanged"
// reads one: the progress, which may be that of a later entry.
func (m *Machine) trial(view View, e *juno.Entry) (*run, error) {
	r := &run{m: m, view: view, entry: e, fx: &Effects{}, guardGas: hopper.GasDefault, trying: true}
	if limited, ok := view.(scope.Reader); ok {
		r.scope = limited.Scope()
	}
	version, err := r.contracts()
	if version >= juno.RulesJournal {
		r.progress.setRules(version, 0)
		r.progress.quotas, r.progress.scopes = true, true
	}
	if err != nil {
		return nil, err
	}
	return r, r.readHeldAt()
}

// item returns the item of programs that an element is.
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

// Did returns what the statement does if it is not refused, as programs say it.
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

// Call applies a function of a module that only reads to arguments as SQL has them.
func (m *Machine) Call(
	view View, e *juno.Entry, function string, args []juno.Value,
) (juno.Value, error) {
	r, err := m.trial(view, e)
	if err != nil {
		return juno.Value{}, err
	}
	r.anonymous = r.scope.Client() == ""
	out, err := m.programs().Call(r.programState(), new(r.baseEnv()), function, args)
	if err != nil {
		return juno.Value{}, err
	}
	if out.Err != nil {
		brief := *out.Err // the error of a statement is one line
		brief.Line = ""
		return juno.Value{}, refuse(brief.Code, "%s",
			strings.ReplaceAll(brief.Explain(), "\n  ", "; "))
	}
	return hopper.CellOf(out.Value), nil
}
