package transaction

import (
	"cmp"
	"context"
	"slices"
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

// unpack builds all items of a packed statement, and puts them into b, which has only their size.
func (s *Session) unpack(ctx context.Context, p *packed, b *buffer) error {
	if err := s.reserveBeside(ctx, s.growing.itemsMemory()); err != nil {
		return err
	}
	for items := range p.chunks {
		b.items = append(b.items, items...)
	}
	b.statements, b.length = 1, len(b.items)
	return nil
}
