package lanes

import (
	"slices"
	"testing"
)

func TestSelfTestPasses(t *testing.T) {
	if got, want := fastest, detect(); got != want {
		t.Errorf("%s is in use on a processor with %s", names[got], names[want])
	}
}

// faulty returns an operation that is the portable one, except that some variants get one bit of
// the last lane wrong.
func faulty(op func(*Sum, *Key), variants ...variant) operation {
	return func(s *Sum, v variant, key *Key) {
		op(s, key)
		if slices.Contains(variants, v) {
			s.Words[len(s.Words)-1] += 1 << 48
		}
	}
}

func TestFallback(t *testing.T) {
	for _, c := range []struct {
		add, sub []variant // that are faulty
		want     variant
	}{
		{nil, nil, vaes},
		{[]variant{vaes}, nil, aesni},
		{nil, []variant{vaes}, aesni},
		{[]variant{vaes}, []variant{aesni}, portable},
	} {
		add, sub := faulty((*Sum).addPortable, c.add...), faulty((*Sum).subPortable, c.sub...)
		if got := firstCorrect(vaes, add, sub); got != c.want {
			t.Errorf("faulty additions %v and subtractions %v: got %s, want %s", c.add, c.sub,
				names[got], names[c.want])
		}
	}
}
