package budget

import "testing"

func TestCachesYieldToEachOtherAndToStatements(t *testing.T) {
	const total, share = 8000, 8000 / cacheShare
	SetTotal(total + Used())
	defer SetTotal(TotalBytesDefault)
	var a, b Cache[int]
	first, second := new(1), new(2)
	check := func(when string, wantA, wantB *int, bytes int64) {
		t.Helper()
		if a.Load() != wantA || b.Load() != wantB || Cached() != bytes {
			t.Fatalf("%s: values %v and %v in %d bytes, want %v and %v in %d", when, a.Load(),
				b.Load(), Cached(), wantA, wantB, bytes)
		}
	}
	a.Store(first, 400)
	b.Store(second, 400)
	a.Grow(first, 200)
	check("at the limit", first, second, share)
	a.Grow(first, 1)
	check("beyond the limit", first, nil, 601)
	b.Grow(second, 100)
	check("after an evicted value grew", first, nil, 601)
	b.Store(second, share+1)
	check("after a value that never fits", first, nil, 601)
	a.Store(second, 300)
	a.Grow(first, 100)
	check("after a replaced value grew", second, nil, 300)

	var statement Account
	statement.Begin(nil, total, nil)
	defer statement.End()
	if err := statement.Take(total - 300); err != nil {
		t.Fatal(err)
	}
	check("beside a large statement", second, nil, 300)
	if err := statement.Take(300); err != nil {
		t.Fatalf("a cache caused a refusal: %v", err)
	}
	check("after a statement took all memory", nil, nil, 0)
	statement.Drop(total)
	a.Store(first, 10)
	if got, again := a.Take(), a.Take(); got != first || again != nil {
		t.Errorf("took %v and then %v", got, again)
	}
	check("after Take", nil, nil, 0)
}
