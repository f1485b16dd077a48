package archive

import (
	"context"
	"testing"

	"juno"
	"juno/internal/archive/objects"
	"juno/internal/sys/vfs"
)

// listCounter counts the names that are listed.
type listCounter struct {
	objects.Store
	names int
}

func (c *listCounter) List(ctx context.Context) ([]string, error) {
	all, err := c.Store.List(ctx)
	c.names += len(all)
	return all, err
}

func (c *listCounter) ListAfter(ctx context.Context, folder, after string) ([]string, error) {
	all, err := c.Store.(afterLister).ListAfter(ctx, folder, after)
	c.names += len(all)
	return all, err
}

// A round lists the end of its own ledger's parts, and all of them once in listedFor.
func TestRoundsListTheEnd(t *testing.T) {
	b, to := openBooks(t), &listCounter{Store: storeOf(t, vfs.NewMem())}
	write(t, to, "zz/another", nil)
	o := b.options(to)
	o.listing.newest = 2
	round := func() int {
		t.Helper()
		to.names = 0
		last, err := Update(t.Context(), o)
		if err != nil || b.held(o) != last {
			t.Fatal(last, err)
		}
		return to.names
	}
	for range 8 {
		b.pay(1)
		round()
	}
	if got := round(); got != 4 {
		t.Errorf("an idle round listed %d names, want the newest two, twice", got)
	}
	parts := b.parts(to)
	if err := to.Remove(t.Context(), parts[2].Name); err != nil {
		t.Fatal(err)
	}
	o.listing.listed = o.listing.listed.Add(-listedFor)
	round()
	if v, err := judge(t, to, b.id); err != nil || v.Head().Index != parts[len(parts)-1].To-1 {
		t.Errorf("the daily listing has not replaced a lost part: %+v, %v", v, err)
	}
}

// Parts of another archiver that begin before the newest known one are found at once.
func TestListingFindsOtherArchivers(t *testing.T) {
	b, to := openBooks(t), storeOf(t, vfs.NewMem())
	o := b.options(to)
	o.listing.newest = 1
	for range 3 {
		b.pay(1)
		if _, err := Update(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	b.pay(1)
	certified, err := b.Certified(t.Context())
	if err == nil {
		err = b.options(to).write(t.Context(), 0, certified, false)
	}
	if err != nil {
		t.Fatal(err)
	}
	b.pay(1)
	b.update(to)
	before, _ := to.List(t.Context())
	_, err = Update(t.Context(), o)
	if after, _ := to.List(t.Context()); err != nil || len(after) != len(before) {
		t.Errorf("%v; the parts %q became %q", err, before, after)
	}
}

type afterLister interface {
	ListAfter(ctx context.Context, folder, after string) ([]string, error)
}

func partsOf(ctx context.Context, at objects.Store, ledger juno.ClusterID) ([]Part, error) {
	_, all, err := newReader(ctx, at, ledger).sound(true, func([]Part, int, bool) error {
		return nil
	})
	return all, err
}
