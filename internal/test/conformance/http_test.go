package conformance

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"

	"juno"
)

// httpFront is the URL of a gateway.
type httpFront string

type object = map[string]any

var httpClasses = map[int]string{
	http.StatusBadRequest: invalid, http.StatusConflict: reused,
	http.StatusRequestEntityTooLarge: tooLarge,
}

// httpReply has the fields of outcomes, query results and problems.
type httpReply struct {
	Index    juno.Index
	Code     string
	Replayed bool
	Rows     [][]any
	Lacks    int
	Title    string
}

func (f httpFront) do(ctx context.Context, r request) answer {
	if r.call != nil {
		return r.call.overHTTP(ctx, f, r.key)
	}
	path, body := "/v1/commands", object{"text": r.command, "sql": r.insert, "request": r.number}
	header := keyHeader(r.key)
	if r.query != "" {
		path, body = "/v1/query", object{"sql": r.query, "rows_max": r.rowsMax}
	}
	if r.level != "" {
		path += "?read=" + r.level
	}
	if r.csv {
		header.Set("Accept", "text/csv")
	}
	response, text, err := f.send(ctx, http.MethodPost, path, header, body)
	if err != nil {
		return failed("", err.Error())
	}
	if r.csv && response.StatusCode == http.StatusOK {
		return answer{text: string(text) + lacksText(response.Header.Get("Juno-Lacks"))}
	}
	return httpAnswer(response.StatusCode, text, r.query != "")
}

func httpAnswer(status int, text []byte, rows bool) answer {
	var reply httpReply
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	switch err := d.Decode(&reply); {
	case err != nil:
		return failed("", err.Error()+" in "+string(text))
	case status == http.StatusUnprocessableEntity &&
		strings.Contains(reply.Title, "Idempotency-Key"):
		return answer{text: reused}
	case status == http.StatusUnprocessableEntity && reply.Index != 0:
		return written(reply.Index, reply.Code, reply.Replayed)
	case status != http.StatusOK && reply.Code != "":
		return answer{text: invalid + " " + reply.Code}
	case status != http.StatusOK:
		return failed(httpClasses[status], reply.Title)
	case rows:
		return rowsAnswer(reply.Rows, reply.Lacks)
	}
	// A program that checks only the status must see a refusal.
	return written(reply.Index, "", reply.Replayed)
}

// keyHeader returns a header with an Idempotency-Key, or with none if key is empty.
func keyHeader(key string) http.Header {
	if key == "" {
		return http.Header{}
	}
	return http.Header{"Idempotency-Key": {key}}
}

func (f httpFront) send(ctx context.Context, method, path string, header http.Header, body any) (
	*http.Response, []byte, error,
) {
	text, err := json.Marshal(body)
	if err != nil {
		return nil, nil, err
	}
	r, err := http.NewRequestWithContext(ctx, method, string(f)+path, bytes.NewReader(text))
	if err != nil {
		return nil, nil, err
	}
	r.Header = header
	r.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		return nil, nil, err
	}
	defer response.Body.Close()
	text, err = io.ReadAll(response.Body)
	return response, text, err
}
