package transaction

import (
	"cmp"
	"context"
	"slices"

	"juno/internal/command/lookalike"
	"juno/internal/query"
)

// checkPacked builds and checks every command of a packed statement, as checkUnpacked does. It adds
// their number and size to b, but not the items. It returns the size of the texts that differ from
// the rows' texts, such as the entries that postings form.
func (s *Session) checkPacked(
	ctx context.Context, st *Statement, p *packed, b *buffer,
) (newBytes int, err error) {
	p.request, p.seed, p.identifies = st.Request, randomName(), b.identifiesReturned(st)
	longest := slices.MaxFunc(p.commands, func(a, b packedCommand) int {
		return cmp.Compare(a.rows, b.rows)
	})
	if err := s.reserveBeside(ctx, 2*postingBytes*int(longest.rows)); err != nil {
		return 0, err
	}
	for i := range p.commands {
		it, err := p.build(i)
		if err != nil {
			return 0, err
		}
		one := []*item{it}
		err = cmp.Or(checkEach(one), s.checkRepeated(st, b, one), ctx.Err())
		if err != nil {
			return 0, err
		}
		b.account(it, 1)
		if it.Text != st.Texts[it.rows[0]] {
			newBytes += len(it.Text)
		}
	}
	return newBytes, nil
}

// writePacked is writeWhole for a packed statement, of which b has only the size.
func (s *Session) writePacked(
	ctx context.Context, st *Statement, p *packed, b *buffer, separate bool,
) (*Result, error) {
	r := newResult(st)
	inParts := func() bool { return separate && checkBatch(b.count, b.bytes) != nil }
	if inParts() {
		if err := s.tryPacked(ctx, st, p, b, r); err != nil {
			return nil, err
		}
	}
	// The memory of a part is reserved now, so that no later part is refused for memory.
	if inParts() {
		if err := s.reserveBeside(ctx, s.growing.partMemory(b)); err != nil {
			return nil, err
		}
		return s.writeParts(ctx, b.request, p.chunks, r)
	}
	if err := s.reserveBeside(ctx, s.growing.itemsMemory(b.count)); err != nil {
		return nil, err
	}
	for items := range p.chunks {
		b.items = append(b.items, items...)
	}
	b.statements, b.length = 1, len(b.items)
	return s.writeWhole(ctx, st, b, r, separate)
}

// packedSummary is the summary of the chunks that have been tried. Where a summary has items, it
// has the numbers of their commands.
type packedSummary struct {
	used    map[uniqueName]int32
	opened  map[string]int32
	changes map[string][]query.Change
}

// tryPacked is filterRows for a packed statement. It tries each chunk after the earlier ones, and
// takes the dropped commands out of the size of all.
func (s *Session) tryPacked(
	ctx context.Context, st *Statement, p *packed, all *buffer, r *Result,
) error {
	if err := s.findLogged(ctx, all); err != nil {
		return err
	}
	s.time = wallClock()
	m := packedSummary{map[uniqueName]int32{}, map[string]int32{}, map[string][]query.Change{}}
	var unnamed []*item // a payment that checkRepeated refuses, if there is one
	for items := range p.chunks {
		b := &buffer{
			items: items, request: all.request, logged: all.logged, loggedAt: all.loggedAt,
			independent: true,
		}
		b.statements, b.summary = 1, m.of(p, items)
		if i := slices.IndexFunc(items, (*item).paysUnnamed); i >= 0 {
			unnamed = []*item{items[i]}
		}
		err := s.admitRows(ctx, b, r)
		if err = cmp.Or(s.checkRepeated(st, b, unnamed), err); err != nil {
			return err
		}
		if err := s.checkBalanced(ctx, b); err != nil {
			return err
		}
		m.add(p, b)
		all.count, all.bytes = all.count+b.count, all.bytes+b.bytes // b has only lost items
		keys := len(m.used) + len(m.opened) + len(m.changes)
		if err := s.reserveBeside(ctx, keys*keyBytes); err != nil {
			return err
		}
	}
	return nil
}

// of returns the summary for the trial of the next items. It has the earlier items that they
// conflict with. Every row of an INSERT is plain, so no earlier one has to be executed again.
func (m *packedSummary) of(p *packed, items []*item) summary {
	next := summary{used: map[uniqueName]*item{}, opened: map[string]*item{}, changes: m.changes}
	for _, it := range items {
		for _, name := range it.names() {
			if i, used := m.used[name]; used {
				next.used[name] = p.item(int(i))
			}
		}
		if it.opens == "" {
			continue
		}
		skeleton := lookalike.Skeleton(it.opens)
		if i, opened := m.opened[skeleton]; opened {
			next.opened[skeleton] = p.item(int(i))
		}
	}
	return next
}

// add adds a chunk that has passed its trial, and marks its dropped commands.
func (m *packedSummary) add(p *packed, b *buffer) {
	tried := b.summarize()             // which adds to m.changes
	for name, it := range tried.used { // order: each by itself
		m.used[name] = int32(p.commandOf(it))
	}
	for skeleton, it := range tried.opened { // order: each by itself
		m.opened[skeleton] = int32(p.commandOf(it))
	}
	for _, it := range b.items {
		if it.dropped != 0 {
			p.commands[p.commandOf(it)].dropped = true
		}
	}
}

// checkBalanced refuses postings that do not balance. A trial lets them pass, because a later
// statement may complete them. Their commit would refuse them, but only after the earlier parts.
func (s *Session) checkBalanced(ctx context.Context, b *buffer) error {
	items := b.live()
	i := slices.IndexFunc(items, (*item).incomplete)
	if i < 0 {
		return nil
	}
	found, _, err := s.trySteps(ctx, query.Report{}, nil, items[i:i+1], 0)
	if err == nil && len(found) > 0 && isRefused(found[0].Outcome) {
		return refusedItem(items[i], found[0].Outcome)
	}
	return err
}
