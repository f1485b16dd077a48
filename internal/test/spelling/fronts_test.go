package spelling

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno"
	"juno/internal/books/bookfile"
	"juno/internal/books/importer"
	"juno/shell"
)

// way is one spelling through one front end.
type way struct {
	name string
	send func(p *payment) verdict
}

// front is a front end. Each call of ways opens a session of it.
type front struct {
	name string
	ways func() []way
}

func (w *world) fronts() []front {
	return []front{
		{"embedded", func() []way { return w.goWays(w.embedded, juno.Single) }},
		{"embedded atomic", func() []way { return w.goWays(w.embedded, juno.Atomic) }},
		{"client", func() []way { return w.goWays(w.client, juno.Batch) }},
		{"client atomic", func() []way { return w.goWays(w.client, juno.Atomic) }},
		{"shell", func() []way { return w.shellWays(false) }},
		{"shell transaction", func() []way { return w.shellWays(true) }},
		{"HTTP", func() []way { return w.httpWays(false) }},
		{"HTTP with keys", func() []way { return w.httpWays(true) }},
		{"PostgreSQL", func() []way { return w.postgresWays(false) }},
		{"PostgreSQL transaction", func() []way { return w.postgresWays(true) }},
		{importFront, func() []way { return []way{{"payment list", w.importOne}} }},
	}
}

// failure is the verdict for an error that is no refusal. No reference lane has it.
func failure(cause any) verdict { return verdict{"error", fmt.Sprint(cause)} }

func textWays(typed bool, send func(p *payment, text string) verdict) (all []way) {
	for _, s := range textSpellings {
		all = append(all, way{s.name, func(p *payment) verdict {
			return send(p, s.text(p, typed))
		}})
	}
	return all
}

func sqlWays(send func(p *payment, text string, args []string) verdict) (all []way) {
	for _, s := range sqlSpellings {
		all = append(all,
			way{s.name, func(p *payment) verdict { return send(p, s.text, s.args(p)) }},
			way{s.name + " of literals", func(p *payment) verdict {
				return send(p, s.withLiterals(p), nil)
			}})
	}
	return all
}

// goClient is what node.Client and client.Client have in common.
type goClient interface {
	SubmitEach(context.Context, []string, juno.Mode, juno.Progress) ([]juno.Outcome, error)
	Post(context.Context, juno.JournalEntry) (juno.Outcome, error)
	PostAll(context.Context, []juno.JournalEntry) ([]juno.Outcome, error)
	Call(context.Context, string, ...juno.Value) (juno.Outcome, error)
}

func goVerdict[T any](_ T, err error) verdict {
	if refusal, ok := errors.AsType[*juno.RefusalError](err); ok {
		return verdict{refusal.Code, refusal.Message}
	} else if err != nil {
		return failure(err)
	}
	return verdict{}
}

func (w *world) goWays(c goClient, mode juno.Mode) []way {
	all := textWays(false, func(_ *payment, text string) verdict {
		outcomes, err := c.SubmitEach(w.ctx, []string{text}, mode, nil)
		if err != nil || outcomes[0].Err != nil {
			return failure(fmt.Sprint(outcomes, err))
		}
		return verdict{outcomes[0].Result.Code, outcomes[0].Result.Message}
	})
	if mode == juno.Atomic {
		return append(all, way{"PostAll", func(p *payment) verdict {
			return goVerdict(c.PostAll(w.ctx, []juno.JournalEntry{entry(p)}))
		}})
	}
	return append(all,
		way{"method Post", func(p *payment) verdict { return goVerdict(c.Post(w.ctx, entry(p))) }},
		way{"method Call", func(p *payment) verdict {
			return goVerdict(c.Call(w.ctx, "Post memo ? run transfer!(?, ?, ?, ?)",
				juno.TextValue(p.memo), juno.TextValue(p.source), juno.TextValue(p.target),
				juno.TextValue(p.currency), juno.AmountValue(p.exact())))
		}})
}

var refusalText = regexp.MustCompile(`(?s)\b(E-[A-Z-]+) (.*)`)

// verdictIn returns the refusal in a text for people.
func verdictIn(text string) verdict {
	m := refusalText.FindStringSubmatch(strings.TrimSpace(text))
	if m == nil {
		return failure(text)
	}
	return verdict{juno.Code(m[1]), m[2]}
}

func (w *world) shellWays(inTransaction bool) []way {
	session, err := w.local.Session(signer)
	w.must(err)
	send := func(_ *payment, text string, args []string) verdict {
		var out, errs bytes.Buffer
		o := shell.Options{
			Ledger: session.Shell(), Commands: []string{text}, Format: "json", Stdout: &out,
			Stderr: &errs, Stdin: strings.NewReader(""),
		}
		if inTransaction {
			o.Commands = []string{"BEGIN", text, "COMMIT"}
		}
		for i, arg := range args {
			o.Args = append(o.Args, fmt.Sprintf("%d=%s", i+1, arg))
		}
		if shell.Run(w.ctx, o) == 0 {
			return verdict{}
		}
		var rows []struct {
			Code    juno.Code `json:"error_code"`
			Message string
		}
		if json.Unmarshal(out.Bytes(), &rows) == nil && len(rows) > 0 && rows[0].Code != "" {
			return verdict{rows[0].Code, rows[0].Message}
		}
		return verdictIn(errs.String())
	}
	return append(sqlWays(send), textWays(true, func(p *payment, text string) verdict {
		return send(p, text, nil)
	})...)
}

type object = map[string]any

func (w *world) httpWays(keyed bool) []way {
	post := func(p *payment, path string, body object) verdict {
		header := http.Header{"Content-Type": {"application/json"}}
		if keyed {
			header.Set("Idempotency-Key", p.reference)
		}
		text, err := w.request(http.MethodPost, path, header, body)
		if err == nil {
			return verdict{}
		}
		var refusal struct {
			Index         int
			Code, Message string
		}
		if json.Unmarshal(text, &refusal) != nil || refusal.Index == 0 {
			return failure(err)
		}
		return verdict{juno.Code(refusal.Code), refusal.Message}
	}
	journalEntry := func(p *payment) object {
		return object{"reference": p.reference, "memo": p.memo, "postings": []object{
			{"account": p.source, "debit": p.amount, "currency": p.currency},
			{"account": p.target, "credit": p.amount, "currency": p.currency},
		}}
	}
	return slices.Concat(
		textWays(false, func(p *payment, text string) verdict {
			return post(p, "/v1/commands", object{"text": text})
		}),
		sqlWays(func(p *payment, text string, args []string) verdict {
			return post(p, "/v1/commands", object{"sql": text, "args": args})
		}),
		[]way{
			{"journal", func(p *payment) verdict {
				return post(p, "/v1/journal", journalEntry(p))
			}},
			{"batches", func(p *payment) verdict {
				return post(p, "/v1/batches", object{"entries": []object{journalEntry(p)}})
			}},
		})
}

var refusalDetail = regexp.MustCompile(`^E-[A-Z-]+`)

func postgresVerdict(err error) verdict {
	if e, ok := errors.AsType[*pgconn.PgError](err); ok && refusalDetail.MatchString(e.Detail) {
		return verdict{juno.Code(refusalDetail.FindString(e.Detail)), e.Message}
	} else if err != nil {
		return failure(err)
	}
	return verdict{}
}

func (w *world) postgresWays(inTransaction bool) []way {
	conn, err := pgx.Connect(w.ctx, w.ports.PostgresURL())
	w.must(err)
	w.t.Cleanup(func() { w.must(conn.Close(context.Background())) })
	run := func(write func() error) verdict {
		if !inTransaction {
			return postgresVerdict(write())
		}
		return postgresVerdict(pgx.BeginFunc(w.ctx, conn, func(pgx.Tx) error { return write() }))
	}
	send := func(_ *payment, text string, args []string) verdict {
		return run(func() (err error) {
			var values []any
			for _, arg := range args {
				values = append(values, arg)
			}
			_, err = conn.Exec(w.ctx, text, values...)
			return err
		})
	}
	all := append(sqlWays(send), textWays(true, func(p *payment, text string) verdict {
		if program, ok := strings.CutPrefix(text, p.memo+juno.CodeMark); ok {
			p.memo, text = "", program // CALL takes no memo before a command.
		}
		return send(p, "CALL "+text, nil)
	})...)
	columns := strings.Fields("source target amount currency memo reference")
	for _, columns := range [][]string{columns[:5], columns} {
		text := "COPY transfers (" + strings.Join(columns, ", ") + ") FROM STDIN (FORMAT csv)"
		all = append(all, way{text, func(p *payment) verdict {
			return run(func() error {
				_, err := conn.PgConn().CopyFrom(w.ctx, csvOf(p.values()[:len(columns)]), text)
				return err
			})
		}})
	}
	return all
}

func csvOf(rows ...[]string) *bytes.Buffer {
	var b bytes.Buffer
	_ = csv.NewWriter(&b).WriteAll(rows) // a buffer takes everything
	return &b
}

const importFront = "import"

// importAdvises are the refusals whose message the importer words itself, to name --create.
var importAdvises = []juno.Code{juno.CodeAccount, juno.CodeCurrency}

func (w *world) importOne(p *payment) verdict {
	// A file has no such payments: it gives a side by the sign of an amount, which zero lacks, and
	// its reader refuses numbers that no ledger moves.
	if code, _ := p.exact().Movable(); code != "" || p.exact().Sign() == 0 {
		return goVerdict(w.embedded.Post(w.ctx, entry(p)))
	}
	var o importer.Options
	w.must(errors.Join(o.Set("payments", "wallets"), o.Set("decimal", ".")))
	file, err := bookfile.Read(w.ctx, csvOf(
		strings.Fields("source target amount currency memo id date"),
		append(p.values(), "2026-01-31")), o.File)
	if err != nil {
		return verdictIn(err.Error())
	}
	defer file.Close()
	p.memo = strings.TrimSpace(p.memo) // blanks around a cell are layout
	ledger := struct {
		queried
		goClient
	}{w.local, w.embedded}
	// Also in an open ledger, only --create makes an account of a name in a file.
	o.Create = w.local.Genesis().Open && strings.Contains(p.source+p.target, "-no-pay")
	plan, err := importer.Check(w.ctx, ledger, file, signer, o, nil)
	if err != nil {
		return verdictIn(err.Error())
	}
	if _, err := plan.Apply(w.ctx, nil); err != nil {
		return failure(err) // the check must foresee every refusal
	}
	return verdict{}
}

type queried interface {
	Query(context.Context, juno.Query) (juno.Rows, error)
}
