package embedded

import (
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"juno"
	"juno/internal/test/testenv"
)

// moments are answers to one question about many moments. Whoever asks again must hear the same.
type moments struct {
	mu                 sync.Mutex
	answers            map[juno.Millis]string
	questions, changed int
}

func (m *moments) note(at juno.Millis, answer string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.questions++
	if first, known := m.answers[at]; known && first != answer {
		m.changed++
		return
	}
	m.answers[at] = answer
}

// TestMomentsStay asks for the state at the present time again and again while others write, and
// all of it once more at the end: no answer may have changed.
func TestMomentsStay(t *testing.T) {
	testenv.Long(t)
	const askers, questionsEach, writers = 20, 500, 4
	l := open(t, newLedger(t, true))
	defer l.Close()
	must(t, l, "operator", "CreateAccount a", "CreateAccount b", "AdjustAccount a 1000000%1")
	m := moments{answers: map[juno.Millis]string{}}
	ask := func(at juno.Millis) {
		m.note(at, query(t, l, fmt.Sprintf("SELECT index_at('%s'), balance "+
			"FROM accounts AS OF TIMESTAMP '%[1]s' WHERE name = 'b'", at)))
	}
	stop := make(chan struct{})
	var writing, asking sync.WaitGroup
	for range writers {
		writing.Go(func() {
			for {
				select {
				case <-stop:
					return
				default:
					must(t, l, "operator", pay(1)...)
				}
			}
		})
	}
	for seed := range uint64(askers) {
		asking.Go(func() {
			random := rand.New(rand.NewPCG(seed, 0))
			for range questionsEach {
				ask(juno.Millis(time.Now().UnixMilli() - random.Int64N(3)))
			}
		})
	}
	asking.Wait()
	close(stop)
	writing.Wait()
	for at := range m.answers {
		ask(at)
	}
	if m.changed > 0 || len(m.answers) < questionsEach {
		t.Errorf("%d of %d answers about %d moments have changed", m.changed, m.questions,
			len(m.answers))
	}
}
