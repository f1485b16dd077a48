package servers

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"
	"time"

	"juno"
	"juno/internal/test/testcluster"
)

var seeds = flag.Uint64("seeds", 2, "how many seeds each test runs, from RAPID_SEED on")

// run is one seed of a generated test.
type run struct {
	*testing.T
	*rand.Rand
	seed uint64
}

// eachSeed runs a test in virtual time for each seed.
func eachSeed(t *testing.T, test func(run)) {
	t.Parallel()
	first, err := strconv.ParseUint(cmp.Or(os.Getenv("RAPID_SEED"), "1"), 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	for seed := first; seed < first+*seeds; seed++ {
		testcluster.Subtest(t, fmt.Sprint("seed", seed), func(t *testing.T) {
			test(run{t, rand.New(rand.NewPCG(seed, 0)), seed})
		})
	}
}

func (r run) check(err error) {
	r.Helper()
	if err != nil {
		r.Fatal(err)
	}
}

// count draws none, one or several.
func (r run) count() int { return []int{0, 1, 2 + r.IntN(30)}[r.IntN(3)] }

func (r run) upTo(d time.Duration) time.Duration { return time.Duration(r.Int64N(int64(d))) }

// The query countPayments returns how often the command payment was applied.
const (
	payment       = "transfer(a->b, 1%1)"
	countPayments = "SELECT count(*) FROM transfers"
)

// number returns the only value of a result.
func number(rows juno.Rows, err error) (int64, error) {
	if err != nil {
		return 0, err
	}
	defer rows.Close()
	var n int64
	for row, more := rows.Next(); more; row, more = rows.Next() {
		n = row[0].Integer
	}
	return n, rows.Err()
}

// applied returns an error unless all commands were applied.
func applied(outcomes []juno.Outcome, err error) error {
	for _, o := range outcomes {
		err = cmp.Or(err, o.Err)
		if err == nil && o.Result.Status != juno.StatusOK {
			err = fmt.Errorf("entry %d: %+v", o.Index, o.Result)
		}
	}
	return err
}
