package transaction

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"juno"
)

const (
	sweepNow     = `Post ref "p" debit "a" all USD, credit "b" rest USD`
	sweepPending = `Post ref "p" pending debit "a" all USD, credit "b" rest USD`
	sweptSQL     = "SELECT balance + pending_credits FROM accounts WHERE name = 'b'"
)

// eachSweep runs a test after a sweep that is alone, or follows more writes than a trial repeats.
func eachSweep(t *testing.T, test func(b *bank)) {
	for _, text := range []string{sweepNow, sweepPending} {
		for _, before := range []int{0, repeatedMax + 1} {
			b := newBank(t)
			for i := range before {
				b.call(fmt.Sprintf(`Post ref "%d" debit "c" 1 USD, credit "d" 1 USD`, i), false)
			}
			b.call(text, false)
			test(b)
		}
	}
}

func (b *bank) wantSwept(want string) {
	b.t.Helper()
	if got := b.read(sweptSQL); got != want {
		b.t.Errorf("swept %q, want %q", got, want)
	}
}

func (b *bank) wantConflict() {
	b.t.Helper()
	_, err := b.session.Commit(b.t.Context())
	if e, ok := errors.AsType[*Error](err); !ok || e.State != "40001" {
		b.t.Errorf("got %v, want a serialization failure", err)
	}
}

func TestUnseenSweepTakesWhatIsThereAtCommit(t *testing.T) {
	eachSweep(t, func(b *bank) {
		b.read("SELECT 1")
		b.read("SELECT balance FROM accounts WHERE name = 'd'")
		b.do("AdjustAccount a 5 USD")
		must(b.session.Commit(t.Context()))
		b.wantSwept("105")
	})
}

func TestSweepHasItsValueAtCommit(t *testing.T) {
	for _, level := range []Isolation{ReadCommitted, RepeatableRead, Serializable} {
		b := newBank(t)
		b.session.Rollback()
		b.session.Begin(level)
		if got := b.call(sweepNow, false); got != "" {
			t.Errorf("%v: the trial shows %q", level, got)
		}
		b.do("AdjustAccount a 5 USD")
		o, err := b.session.Commit(t.Context())
		if want := "all 105.00 USD, rest 105.00 USD"; err != nil || o.Result.Value != want {
			t.Errorf("%v: got %q, %v, want %q", level, o.Result.Value, err, want)
		}
	}
}

// busy is a bank whose account a receives 1 USD just before each submission.
type busy struct{ *bank }

func (b busy) Submit(
	ctx context.Context, first juno.RequestID, texts []string, mode juno.Mode,
) ([]juno.Outcome, error) {
	b.do("AdjustAccount a 1 USD")
	return b.bank.Submit(ctx, first, texts, mode)
}

func TestUnseenSweepBesideOtherWritesHasNoConflict(t *testing.T) {
	for _, texts := range [][]string{
		{`Capture "h"`, sweepNow},
		{`Group { Void "h"; ` + sweepNow + `; SetAccount "a" status blocked }`},
	} {
		b := newBank(t)
		b.do(`Post ref "h" pending debit "c" 1 USD, credit "d" 1 USD`)
		b.session = New(busy{b}, new(Coordinator))
		b.session.Begin(ReadCommitted)
		for _, text := range texts {
			b.call(text, false)
		}
		if _, err := b.session.Commit(t.Context()); err != nil {
			t.Errorf("%q: %v", texts, err)
		}
		b.wantSwept("101")
	}
}

func TestSweepCommitsTheAmountThatAQueryShowed(t *testing.T) {
	eachSweep(t, func(b *bank) {
		b.do("AdjustAccount a 5 USD")
		b.wantSwept("105")
		b.wantSwept("105")
		must(b.session.Commit(t.Context()))
		b.wantSwept("105")
	})
}

func TestSweepFailsIfTheAmountThatAQueryShowedHasChanged(t *testing.T) {
	eachSweep(t, func(b *bank) {
		b.wantSwept("100")
		b.do("AdjustAccount a 5 USD")
		b.wantConflict()
		if got := b.read("SELECT available FROM accounts WHERE name = 'a'"); got != "105" {
			t.Errorf("%s is available, want 105", got)
		}
	})
}

func TestEveryQueryThatShowsASweepPinsIt(t *testing.T) {
	for _, text := range []string{
		"SELECT amount FROM pending_postings WHERE reference = 'p'",
		"SELECT amount FROM postings WHERE reference = 'p'",
		"SELECT sum(amount) FROM transfers",
		"SELECT available FROM accounts WHERE name = 'a'",
	} {
		eachSweep(t, func(b *bank) {
			shows := b.read(text) != ""
			if b.do("AdjustAccount a 5 USD"); shows {
				b.wantConflict()
			}
		})
	}
}

func TestSharedAdjustmentIsPinned(t *testing.T) {
	b := newBank(t)
	b.do(`Post ref "h" pending debit "a" 10 USD, credit "b" 5 USD, credit "d" 5 USD`)
	b.call(`Adjust "h" amount 4 USD prorata`, false)
	b.wantSwept("2")
	b.do(`Capture "h" debit "a" 4 USD, credit "d" 4 USD keep`)
	b.wantConflict()
}
