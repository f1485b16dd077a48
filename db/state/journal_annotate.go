package state

import (
	"juno"
	"juno/db/hopper"
	"juno/internal/command/journal"
)

// annotate executes a Tag statement, which sets or removes a tag of an earlier journal entry or
// pending entry.
func (j *journalRun) annotate(t *journal.Target, tag journal.Tag) error {
	name := t.Name(j.client)
	if name.Client != j.client {
		if ok, err := j.authorized(hopper.OperatorGuard()); err != nil {
			return err
		} else if !ok {
			return refuse(juno.CodeAuth, "only an operator may tag the entry of another client")
		}
	}
	if err := j.checkTaggable(name); err != nil {
		return err
	}
	if err := j.checkConfinedTag(name); err != nil {
		return err
	}
	all, before, err := j.annotations(name)
	if err != nil {
		return err
	}
	added := journal.Annotation{Tag: tag, Signer: j.client, Index: j.entry.Index}
	all = journal.Annotated(all, added)
	if len(all) > journal.TagsMax {
		return refuse(juno.CodeSize, "Tag sets or removes at most %d keys of one entry",
			journal.TagsMax)
	}
	j.m.staged.put(j.annotationsKey(name), before, journal.AppendAnnotations(j.m.value[:0], all))
	return nil
}

func (r *run) annotationsKey(n journal.Name) []byte {
	return journal.AppendPairKey(r.m.key[:0], journal.AnnotationsPrefix, n.Reference, n.Client)
}

// annotations returns the tags that Tag has set or removed on an entry, and the value of their
// element.
func (r *run) annotations(n journal.Name) ([]journal.Annotation, []byte, error) {
	value, err := r.view.Get(r.annotationsKey(n))
	if err == nil {
		err = r.chargeElement(value)
	}
	if err != nil {
		return nil, nil, err
	}
	all, err := journal.ParseAnnotations(value)
	return all, value, err
}

// checkTaggable refuses a reference whose tags no table would show. Only a journal entry with
// postings or a pending entry can be tagged.
func (j *journalRun) checkTaggable(q journal.Name) error {
	ref, value, err := j.referenceOf(q.Reference, q.Client)
	if err == nil {
		err = j.chargeElement(value)
	}
	switch {
	case err != nil:
		return err
	case ref == nil:
		return refuse(juno.CodeNoEntry, "%s has no entry with the reference %q", q.Client,
			q.Reference)
	case len(ref.Postings) > 0:
		return nil
	}
	if p, err := j.view.Get(j.pendingKey(q)); p != nil || err != nil {
		return err
	}
	return refuse(juno.CodeNoEntry, "%q is neither a journal entry with postings nor a pending "+
		"entry; of a group, tag its entries", q.Reference)
}
