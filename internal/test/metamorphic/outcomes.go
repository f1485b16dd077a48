package metamorphic

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os/exec"
	"slices"
	"sync"

	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/datadir"
	"juno/internal/serve"
	"juno/internal/write/submit"
	"juno/shell"
)

// told is what a payer concludes from a response, by the table of docs/develop/RETRIES.md.
type told string

const (
	toldPaid    told = "paid"
	toldNotPaid told = "not paid"
	toldUnknown told = "unknown"
)

func toldBy(paid, unknown bool) told {
	switch {
	case unknown:
		return toldUnknown
	case paid:
		return toldPaid
	}
	return toldNotPaid
}

// payer makes one payment in some way, and returns its conclusion and the response.
type payer func(reference string) (told, any)

func paymentText(client, reference string) string {
	return fmt.Sprintf(`Post ref %q debit %q 1 USD, credit "fees" 1 USD`, reference, client)
}

// payments are the payments of a run, by reference, with what each payer was told.
type payments struct {
	mu      sync.Mutex
	sent    int
	running sync.WaitGroup
	told    map[string]told
	failed  *failure
}

// begin starts a payment by each payer, which must reach one of the allowed conclusions.
func (p *payments) begin(payers map[string]payer, allowed ...told) {
	if p.told == nil {
		p.told = map[string]told{}
	}
	for name, pay := range payers {
		p.sent++
		reference := fmt.Sprint(name, " ", p.sent)
		p.running.Go(func() {
			var got told
			failed := catch(func() {
				var response any
				got, response = pay(reference)
				if !slices.Contains(allowed, got) {
					trueOutcomes.failf("%s is %s, want %q: %v", reference, got, allowed, response)
				}
			})
			p.mu.Lock()
			defer p.mu.Unlock()
			p.told[reference], p.failed = got, cmp.Or(p.failed, failed)
		})
	}
}

func (p *payments) wait() {
	p.running.Wait()
	if p.failed != nil {
		panic(p.failed)
	}
}

func (p *payments) pay(payers map[string]payer, allowed ...told) {
	p.begin(payers, allowed...)
	p.wait()
}

// check compares what the payers were told with the log, once no node holds a command any more.
func (p *payments) check(w *world) {
	for _, n := range w.running() {
		await("the end of all commands", func() bool { return n.Status().Waiting == 0 })
	}
	paid := w.ask("SELECT reference FROM journal")
	for reference, got := range p.told {
		if got != toldUnknown && slices.Contains(paid, reference) != (got == toldPaid) {
			trueOutcomes.failf("%s was reported as %s, and the log has %q", reference, got, paid)
		}
	}
}

// clusterPayers returns the ways to pay that reach all nodes.
func (w *world) clusterPayers() map[string]payer {
	ports := w.gateway(operator)
	return map[string]payer{
		"Go": w.goPayer(juno.Single, 0), "large batch": w.goPayer(juno.Atomic, 1100),
		"carried": w.carryingPayer(), "HTTP": w.httpPayer(ports), "SQL": w.sqlPayer(ports),
		"shell": w.shellPayer(w.target()),
	}
}

func toldOf(o juno.Outcome, err error) (told, any) {
	err = cmp.Or(err, o.Err)
	return toldBy(err == nil && o.Result.Status == juno.StatusOK, errors.Is(err, juno.ErrUnknown)),
		fmt.Sprint(o.Result, err)
}

// goPayer pays in a batch with so many other commands. It has a client of its own, because a large
// batch makes the numbers of concurrent commands too old.
func (w *world) goPayer(mode juno.Mode, others int) payer {
	client := operator
	if others > 0 {
		client = "ann"
	}
	signer := must(w.backend(client).Signer(client))
	return func(reference string) (told, any) {
		texts := slices.Repeat([]string{noEffect}, 1+others)
		texts[0] = paymentText(client, reference)
		outcomes, err := signer.SubmitEach(w.ctx, texts, mode, nil)
		if err != nil {
			return toldOf(juno.Outcome{}, err)
		}
		return toldOf(outcomes[0], nil)
	}
}

// carryingPayer signs by itself, as a client library does, and has another client carry that.
func (w *world) carryingPayer() payer {
	signer := must(w.backend(limited).Signer(limited))
	relay, key := w.remotes[operator], must(must(datadir.Open(w.home)).ClientKey(limited))
	return func(reference string) (told, any) {
		c := must(submit.Commands([]string{paymentText(limited, reference)}))[0]
		c.Request = must(signer.Reserve(w.ctx, 1))
		c.Sign(key, relay.Genesis().ID())
		return toldOf(relay.Carry(w.ctx, c.Payload()))
	}
}

func (w *world) httpPayer(ports *serve.Server) payer {
	return func(reference string) (told, any) {
		text := paymentText(operator, reference)
		body := must(json.Marshal(map[string]string{"text": text}))
		response, got := w.respond(ports, http.MethodPost, "/v1/commands", body)
		return toldBy(response.StatusCode == http.StatusOK,
			response.StatusCode == http.StatusGatewayTimeout), string(got)
	}
}

func (w *world) sqlPayer(ports *serve.Server) payer {
	return func(reference string) (told, any) {
		conn := must(pgconn.Connect(w.ctx, postgresURL(ports)))
		defer conn.Close(w.ctx)
		_, err := conn.Exec(w.ctx, "CALL "+paymentText(operator, reference)).ReadAll()
		e, answered := errors.AsType[*pgconn.PgError](err)
		return toldBy(err == nil, answered && e.Code == "08007"), err
	}
}

func (w *world) shellPayer(target string) payer {
	return func(reference string) (told, any) {
		text := paymentText(operator, reference)
		_, err := w.execute(w.program, "shell", target, "--as", operator, "-c", text)
		exit, exited := errors.AsType[*exec.ExitError](err)
		return toldBy(err == nil, exited && exit.ExitCode() == shell.ExitUnknown), err
	}
}
