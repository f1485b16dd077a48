package state

import (
	"juno"
	"juno/db/hopper"
	"juno/internal/journal"
)

// annotate executes the verb Tag.
func (j *journalRun) annotate(t *journal.Target, tag journal.Tag) error {
	name := j.nameOf(t)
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
	key := journal.AppendPairKey(nil, journal.AnnotationsPrefix, name.Reference, name.Client)
	before, err := j.view.Get(key)
	if err != nil {
		return err
	}
	all, err := journal.ParseAnnotations(before)
	if err != nil {
		return err
	}
	added := journal.Annotation{Tag: tag, Signer: j.client, Index: j.entry.Index}
	all = journal.Annotated(all, added)
	if len(all) > journal.TagsMax {
		return refuse(juno.CodeSize, "Tag sets or removes at most %d keys of one entry",
			journal.TagsMax)
	}
	j.m.staged.put(key, before, journal.AppendAnnotations(j.m.value[:0], all))
	return nil
}

// checkTaggable refuses a reference of which no table would show the tags.
func (j *journalRun) checkTaggable(q journal.Name) error {
	ref, _, err := j.referenceOf(q.Reference, q.Client)
	switch {
	case err != nil:
		return err
	case ref == nil:
		return refuse(juno.CodeReference, "%s has no entry with the reference %q", q.Client,
			q.Reference)
	case len(ref.Postings) > 0:
		return nil
	}
	if p, err := j.pendingEntry(q); p != nil || err != nil {
		return err
	}
	return refuse(juno.CodeReference, "%q is neither a journal entry with postings nor a pending "+
		"entry; of a group, tag its entries", q.Reference)
}
