package bench

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"
)

const (
	// overloadFactor is how many times its best rate a cluster is offered.
	overloadFactor = 10
	// overloadPayments is the size of a request. With single payments, making ten times the load
	// would take the CPU time that the cluster on the same machine needs.
	overloadPayments = 200
	// overloadTimeout is how long a caller waits for its answer.
	overloadTimeout = 2 * time.Second
	// overloadConnsMax is how many connections stay open: more than there are requests at once.
	overloadConnsMax = 1 << 16
)

// overloadCallers are the closed loops among which the best rate is found.
var overloadCallers = []int{2, 4, 8}

// overload measures how many batches a cluster's gateway answers in time when it is offered ten
// times its best rate. Each round measures the best rate anew.
func (b *bench) overload() (err error) {
	c, err := b.startCluster(b.path("overload"), mainNodes, "")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.stop()) }()
	d, err := b.startGateway("--connect", c.dir, "--sign-as", clientName(1))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.close()) }()
	load := newBatchLoad(d)
	defer load.transport.CloseIdleConnections()

	var loops []*gauge
	for _, callers := range overloadCallers {
		r := result{
			Name: "gateway/batches", Unit: "batches/s", Clients: callers, Nodes: c.size,
			Note: fmt.Sprintf("POST /v1/batches of %d payments", overloadPayments),
		}
		loops = append(loops, b.elsewhere(r, callers, func(int, *pairs) (int, error) {
			return 1, load.post(0)
		}))
	}
	var best float64
	var last offered
	of := func(name, unit, note string, sample func(*gauge) (float64, error)) *gauge {
		r := result{Name: "gateway/" + name, Unit: unit, Nodes: c.size, Note: note}
		return &gauge{result: r, sample: sample}
	}
	perSecond := func(n int) float64 { return float64(n) / b.plan.length.Seconds() }
	return b.rounds(append(loops,
		of("overload", "batches/s", "applied in time, at ten times the best rate",
			func(g *gauge) (float64, error) {
				best = 0
				for _, loop := range loops {
					best = max(best, loop.Samples[len(g.Samples)])
				}
				last = load.offer(overloadFactor*best, b.plan.warmup, b.plan.length)
				g.latencies = append(g.latencies, last.applied...)
				return perSecond(len(last.applied)), last.err
			}),
		of("overload-refused", "batches/s", "status 429",
			func(*gauge) (float64, error) { return perSecond(last.refused), nil }),
		of("overload-failed", "batches/s", "late, or without an answer",
			func(*gauge) (float64, error) { return perSecond(last.failed), nil }),
		of("overload-share", "%", "gateway/overload as a share of the best rate",
			func(*gauge) (float64, error) {
				return 100 * perSecond(len(last.applied)) / best, nil
			}),
	)...)
}

// batchLoad posts the same batch to a gateway again and again.
type batchLoad struct {
	gateway   *gatewayProcess
	transport *http.Transport
	body      []byte
}

func newBatchLoad(gateway *gatewayProcess) *batchLoad {
	entries, draw := make([]string, overloadPayments), pairs{state: 1}
	for i := range entries {
		from, to := draw.next(loadAccounts)
		entries[i] = fmt.Sprintf(`{"postings":[{"account":"a%d","debit":"1","currency":"XXX"},`+
			`{"account":"a%d","credit":"1","currency":"XXX"}]}`, from, to)
	}
	body := []byte(`{"entries":[` + strings.Join(entries, ",") + `]}`)
	return &batchLoad{gateway, &http.Transport{MaxIdleConnsPerHost: overloadConnsMax}, body}
}

var (
	errRefused    = errors.New("POST /v1/batches: status 429")
	errUnanswered = errors.New("POST /v1/batches: no answer")
)

// post sends the batch, and wants it applied. A timeout of 0 is none.
func (l *batchLoad) post(timeout time.Duration) error {
	request, err := http.NewRequestWithContext(l.gateway.ctx, http.MethodPost,
		l.gateway.url+"/v1/batches", bytes.NewReader(l.body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	answer, err := (&http.Client{Transport: l.transport, Timeout: timeout}).Do(request)
	if err != nil {
		return fmt.Errorf("%w: %w", errUnanswered, err)
	}
	defer answer.Body.Close()
	switch body, err := io.ReadAll(answer.Body); {
	case err != nil:
		return fmt.Errorf("%w: %w", errUnanswered, err)
	case answer.StatusCode == http.StatusTooManyRequests:
		return errRefused
	case !bytes.Contains(body, []byte(`"status":"applied"`)):
		return fmt.Errorf("POST /v1/batches: %s: %s", answer.Status, body)
	}
	return nil
}

// offered is the outcomes of an open loop.
type offered struct {
	applied         []time.Duration // the latencies of the batches that were in time
	refused, failed int
	err             error
}

// offer sends batches at a rate per second, whatever the answers are, and counts the requests that
// end within length. Before that, queues have the warm-up and one timeout to fill. A latency begins
// when the request was due, so a sender that falls behind does not improve the result.
func (l *batchLoad) offer(rate float64, warmup, length time.Duration) (o offered) {
	var mu sync.Mutex
	var callers sync.WaitGroup
	begin := time.Now().Add(warmup + overloadTimeout)
	end, every := begin.Add(length), time.Duration(float64(time.Second)/rate)
	for due := time.Now(); due.Before(end) && l.gateway.ctx.Err() == nil; {
		sent := due
		callers.Go(func() {
			err := l.post(overloadTimeout)
			now := time.Now()
			mu.Lock()
			defer mu.Unlock()
			switch {
			case now.Before(begin) || now.After(end):
			case errors.Is(err, errUnanswered) || now.Sub(sent) > overloadTimeout:
				o.failed++
			case errors.Is(err, errRefused):
				o.refused++
			case err != nil:
				o.err = err
			default:
				o.applied = append(o.applied, now.Sub(sent))
			}
		})
		due = due.Add(every)
		time.Sleep(time.Until(due))
	}
	callers.Wait()
	o.err = errors.Join(o.err, l.gateway.ctx.Err())
	return o
}
