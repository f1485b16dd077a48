package conformance

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"juno"
	"juno/client"
	"juno/internal/node"
)

// goClient is what node.Client and client.Client have in common.
type goClient interface {
	typedClient
	SubmitEach(context.Context, []string, juno.Mode, juno.Progress) ([]juno.Outcome, error)
	SubmitEachAt(context.Context, juno.RequestID, []string, juno.Mode, juno.Progress) (
		[]juno.Outcome, error)
}

// goFront uses the Go packages in the process of the test.
type goFront struct {
	client goClient
	query  goQuery
}

type goQuery func(context.Context, juno.Query, client.Consistency) (juno.Rows, error)

func newEmbeddedFront(t *testing.T, dir string) goFront {
	ledger, err := node.Open(dir, node.Options{})
	check(t, err)
	t.Cleanup(func() { check(t, ledger.Close()) })
	c, err := ledger.Client(signer)
	check(t, err)
	query := func(ctx context.Context, q juno.Query, _ client.Consistency) (juno.Rows, error) {
		return ledger.Query(ctx, q)
	}
	return goFront{c, query}
}

func newClusterFront(t *testing.T, dir string) goFront {
	c, err := client.Connect(context.Background(), dir, client.Options{Name: signer})
	check(t, err)
	t.Cleanup(c.Close)
	check(t, c.Await(t.Context()))
	query := func(ctx context.Context, q juno.Query, how client.Consistency) (juno.Rows, error) {
		return c.Query(ctx, q, how)
	}
	return goFront{c, query}
}

var goLevels = map[string]client.Consistency{
	"": client.Quorum, "quorum": client.Quorum, "ordered": client.Ordered, "local": client.Local,
}

func (f goFront) do(ctx context.Context, r request) answer {
	how, known := goLevels[r.level]
	switch {
	case r.insert != "" || r.csv || !known:
		return answer{text: unsupported}
	case r.call != nil:
		return r.call.inGo(ctx, f.client)
	case r.query != "":
		return f.read(ctx, juno.Query{Text: r.query, RowsMax: r.rowsMax}, how)
	}
	var outcomes []juno.Outcome
	var err error
	if r.number == 0 {
		outcomes, err = f.client.SubmitEach(ctx, []string{r.command}, juno.Single, nil)
	} else {
		outcomes, err = f.client.SubmitEachAt(ctx, r.number, []string{r.command}, juno.Single, nil)
	}
	if err != nil {
		return goError(err)
	}
	return goOutcome(outcomes[0], outcomes[0].Err)
}

func goOutcome(o juno.Outcome, err error) answer {
	if err != nil {
		return goError(err)
	}
	return written(o.Index, string(o.Result.Code), o.Replayed)
}

func (f goFront) read(ctx context.Context, q juno.Query, how client.Consistency) answer {
	rows, err := f.query(ctx, q, how)
	if err != nil {
		return goError(err)
	}
	defer rows.Close()
	var all [][]any
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		cells := make([]any, len(row))
		for i, v := range row {
			if v.Kind != juno.Null {
				cells[i] = v.Plain()
			}
		}
		all = append(all, cells)
	}
	if err := rows.Err(); err != nil {
		return goError(err)
	}
	if p, ok := rows.(interface{ Lacks() juno.Index }); ok {
		return rowsAnswer(all, p.Lacks())
	}
	return rowsAnswer(all, 0)
}

func goError(err error) answer {
	var refused *juno.QueryError
	var unsent *juno.RefusalError
	class := ""
	switch {
	case errors.Is(err, juno.ErrReused):
		class = reused
	case strings.Contains(err.Error(), fmt.Sprint(juno.CommandTextBytesMax)):
		class = tooLarge
	case errors.As(err, &unsent):
		class = invalid + " " + string(unsent.Code)
	case errors.As(err, &refused):
		class = invalid
	}
	return failed(class, err.Error())
}
