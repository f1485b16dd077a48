package effects

import (
	"fmt"

	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// These operations in the effects of a result record facts that a reader cannot always take from
// the text of the result's command.
const (
	// opMemo and opTag record the memo and each tag of a Capture, which may come from its pending
	// entry. Name is the memo or the tag's key, and Value is the tag's value.
	opMemo hopper.OpKind = "memo"
	opTag  hopper.OpKind = "tag"
	// opExpire and opDue name a pending entry that the ledger has ended at its deadline: Name is
	// its reference, and Value its client. opExpire means that it was released. opDue means that it
	// was captured, and the operations of that Capture follow. If the capture is dated before its
	// commit day, the Version of opDue is the date.
	opExpire hopper.OpKind = "expire"
	opDue    hopper.OpKind = "due"
)

// Recorded returns the operations that a result stores for a Reverse, a Capture or an Adjust with
// prorata. Its text may lack the postings, and for a Capture also the memo and the tags, so a
// reader takes them from these.
func (a *Applied) Recorded() (ops []hopper.Op) {
	if a.Verb == journal.Capture {
		if a.Entry.Memo != "" {
			ops = append(ops, hopper.Op{Kind: opMemo, Name: a.Entry.Memo})
		}
		for _, t := range a.Entry.Tags {
			ops = append(ops, hopper.Op{Kind: opTag, Name: t.Key, Value: hopper.Text(t.Value)})
		}
	}
	if a.Verb == journal.Expire {
		return a.Operations()
	}
	return appendPostingOps(ops, a.Entry.Postings)
}

// takeCaptured reads one operation that Recorded returned for a Capture.
func (a *Applied) takeCaptured(o *hopper.Op) {
	switch e := &a.Entry; o.Kind {
	case opMemo:
		e.Memo = o.Name
	case opTag:
		value, _ := o.Value.(hopper.Text)
		e.Tags = journal.MergeTags(e.Tags, []journal.Tag{{Key: o.Name, Value: string(value)}})
	default:
		e.Postings = AppendPostings(e.Postings, o)
	}
}

// foundVersion is a flag in the field Version of an operation. It says that the ledger has looked
// up the client of the reference, which the sender did not name.
const foundVersion = 1

// HasFoundClient reports whether an operation names a client that its sender has not named, and so
// may not know.
func HasFoundClient(o *hopper.Op) bool { return o.Kind == opVoid && o.Version == foundVersion }

// targetOp returns the operation of an Adjust, a Void, an Expire or a Tag. Its Name is the
// reference of the target entry. Its Value is the client of that reference, if the statement has
// named or found one. For a Tag, the Value is a list of the key, the value, and then that client.
func (a *Applied) targetOp() hopper.Op {
	o := hopper.Op{Name: a.Target.Reference}
	if client := a.TargetName("").Client; client != "" {
		o.Value = hopper.Text(client)
	}
	if a.Found != "" {
		o.Version = foundVersion
	}
	switch a.Verb {
	case journal.Adjust:
		o.Kind = opAdjust
	case journal.Void:
		o.Kind = opVoid
	case journal.Expire:
		o.Kind = opExpire
	default:
		values := hopper.List{hopper.Text(a.Entry.Tags[0].Key), hopper.Text(a.Entry.Tags[0].Value)}
		if o.Value != nil {
			values = append(values, o.Value)
		}
		o.Kind, o.Value = opTag, values
	}
	return o
}

// Ended returns the statement with which the ledger itself ends the pending entry q at its
// deadline. verb is journal.Expire or journal.Capture. For a Capture, the caller completes the
// Entry.
func Ended(verb journal.Verb, q journal.Name) Applied {
	a := Applied{Statement: journal.Statement{
		Verb: verb, Target: &journal.Target{Reference: q.Reference, Client: q.Client},
	}}
	if verb == journal.Capture {
		a.Entry.Reference = q.Reference
	}
	return a
}

// RecordDue returns the operations that a result stores for statements that Ended has made. Due
// reads them back.
func RecordDue(all []Applied) (ops []hopper.Op) {
	for i := range all {
		a := &all[i]
		if a.Verb == journal.Capture {
			client := hopper.Text(a.Target.Client)
			ops = append(ops, hopper.Op{
				Kind: opDue, Name: a.Target.Reference, Value: client, Version: int(a.Entry.Date),
			})
		}
		ops = append(ops, a.Recorded()...)
	}
	return ops
}

// Due returns what a step did, given its result: nothing, one Capture, or some Expires. A step is a
// log entry without a command, in which the ledger ends pending entries at their deadlines
// (cost.IsStep).
func Due(r *juno.Result) (all []Applied, _ error) {
	// Only a result with gas has effects.
	if r.Gas == 0 {
		return nil, nil
	}
	did, err := hopper.ParseEffects([]byte(r.Program))
	if err != nil {
		return nil, err
	}
	for _, o := range did.Ops {
		client, _ := o.Value.(hopper.Text)
		switch q := (journal.Name{Reference: o.Name, Client: string(client)}); {
		case o.Kind == opExpire:
			all = append(all, Ended(journal.Expire, q))
		case o.Kind == opDue:
			all = append(all, Ended(journal.Capture, q))
			all[len(all)-1].Entry.Date = journal.Date(o.Version)
		case len(all) == 0:
			return nil, fmt.Errorf("%w: operation %s of no statement", juno.ErrMalformed, o)
		default:
			all[len(all)-1].takeCaptured(&o)
		}
	}
	return all, nil
}
