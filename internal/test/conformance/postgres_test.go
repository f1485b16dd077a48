package conformance

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"juno"
)

// postgresFront is the address of a PostgreSQL port. Each request is a connection, so that nothing
// depends on the state of a session.
type postgresFront string

var (
	postgresClasses = map[string]string{
		"42601": invalid, "22023": invalid, "23505": reused, "54000": tooLarge,
	}
	refusalDetail = regexp.MustCompile(`^(E-[A-Z-]+)(?:, entry (\d+))?`)
	lacksWarning  = regexp.MustCompile(`^entries 1 to (\d+) are not held here`)
)

func (f postgresFront) do(ctx context.Context, r request) answer {
	if r.rowsMax > 0 {
		return answer{text: unsupported}
	}
	config, err := pgx.ParseConfig("postgresql://test@" + string(f) + "/juno?sslmode=disable")
	if err != nil {
		return failed("", err.Error())
	}
	lacks := ""
	config.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) {
		if m := lacksWarning.FindStringSubmatch(n.Message); m != nil {
			lacks = m[1]
		}
	}
	conn, err := pgx.ConnectConfig(ctx, config)
	if err != nil {
		return failed("", err.Error())
	}
	defer conn.Close(ctx)
	for _, setting := range postgresSettings(r) {
		if _, err := conn.Exec(ctx, "SET "+setting); err != nil {
			return postgresError(err)
		}
	}
	if r.csv {
		var out strings.Builder
		_, err := conn.PgConn().CopyTo(ctx, &out,
			"COPY ("+r.query+") TO STDOUT (FORMAT csv, HEADER)")
		if err != nil {
			return postgresError(err)
		}
		return answer{text: out.String() + lacksText(lacks)}
	}
	if r.block != "" {
		return postgresBlock(ctx, conn, r.block)
	}
	if r.query == "" {
		return postgresWrite(ctx, conn, r)
	}
	rows, err := postgresRows(ctx, conn, r.query)
	if err != nil {
		return postgresError(err)
	}
	return rowsAnswer(rows, lacks)
}

func postgresSettings(r request) (all []string) {
	if r.number != 0 {
		all = append(all, fmt.Sprint("juno.request = ", r.number))
	}
	if r.level != "" {
		all = append(all, "juno.read = '"+r.level+"'")
	}
	if r.partial {
		all = append(all, "juno.partial = on")
	}
	return all
}

func postgresBlock(ctx context.Context, conn *pgx.Conn, block string) answer {
	var all []string
	for statement := range strings.Lines(block) {
		rows, err := postgresRows(ctx, conn, strings.TrimSpace(statement))
		if err != nil {
			all = append(all, postgresError(err).text)
			break
		}
		if len(rows) > 0 {
			all = append(all, rowsAnswer(rows, 0).text)
		}
	}
	return answer{text: strings.Join(all, "; ")}
}

func postgresWrite(ctx context.Context, conn *pgx.Conn, r request) answer {
	statement := strings.TrimSuffix(r.insert, returning) + returning
	if r.command != "" {
		statement = "CALL " + r.command
	}
	rows, _ := conn.Query(ctx, statement) // CollectRows reports the error
	all, err := pgx.CollectRows(rows, pgx.RowToMap)
	if err != nil {
		return postgresError(err)
	}
	if len(all) == 0 {
		return answer{text: "applied"}
	}
	index, _ := all[0]["log_index"].(int64)
	return written(juno.Index(index), "", all[0]["replayed"] == true)
}

func postgresRows(ctx context.Context, conn *pgx.Conn, query string) ([][]any, error) {
	rows, _ := conn.Query(ctx, query, pgx.QueryResultFormats{pgx.TextFormatCode})
	return pgx.CollectRows(rows, func(row pgx.CollectableRow) (cells []any, _ error) {
		for _, raw := range row.RawValues() {
			if cells = append(cells, nil); raw != nil {
				cells[len(cells)-1] = string(raw)
			}
		}
		return cells, nil
	})
}

func postgresError(err error) answer {
	var e *pgconn.PgError
	if !errors.As(err, &e) {
		return failed("", err.Error())
	}
	if m := refusalDetail.FindStringSubmatch(e.Detail); m != nil {
		index, _ := strconv.ParseUint(m[2], 10, 64)
		return written(juno.Index(index), m[1], false)
	}
	if strings.Contains(e.Message, "are not held here") && e.Code != "55000" {
		return answer{text: "error: " + e.Error()}
	}
	return failed(postgresClasses[e.Code], e.Error())
}
