package gateway

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strconv"

	"juno"
	"juno/internal/access/caller"
	"juno/internal/command"
	"juno/internal/command/cost"
	"juno/internal/command/replay"
	"juno/internal/query"
	"juno/internal/write/typed"
)

// submission is a write on its way to the ledger. Its exported fields are the body of POST
// /v1/commands, which has one of Command, Text and SQL. The typed routes fill only the other
// fields.
type submission struct {
	// Command is the payload of a command that its client has signed, in base64.
	Command string `json:"command"`
	// Text is a command that the gateway is to sign.
	Text string `json:"text"`
	// SQL is an INSERT or a CALL, which the gateway translates to commands and signs. Args are its
	// arguments.
	SQL  string          `json:"sql"`
	Args json.RawMessage `json:"args"`
	// Dialect and TimeZone say how the field SQL is to be read.
	Dialect  string `json:"dialect"`
	TimeZone string `json:"timezone"`
	// Number is the field request as it was sent, and Request is its value: the request number to
	// sign with. Zero selects the next free number.
	Number  json.RawMessage `json:"request"`
	Request juno.RequestID  `json:"-"`

	// parsed is the command that the gateway is to sign, or the first command of a batch.
	parsed command.Parsed
	// batch is nil for a single command.
	batch *batch
	// signed is a batch that its client has signed. It replaces parsed and batch.
	signed []byte
	place  place
	key    string // the Idempotency-Key header, if any
	// digest is signed with the idempotency key. For an INSERT … SELECT it identifies SQL and Args,
	// because a retry may compute other rows. Otherwise it identifies the commands of a batch.
	digest string
	// rowsErr says why an INSERT … SELECT with an idempotency key gave no command. The field parsed
	// is then the empty command, which is submitted all the same, so that the key is used up; see
	// withoutRows.
	rowsErr error
	notes   []string // warnings for the response
	// skips says that an INSERT has ON CONFLICT DO NOTHING. conflict is the column that it names.
	skips    bool
	conflict string
}

// outcome is the JSON response for a command that the ledger has applied or refused.
type outcome struct {
	Status  string     `json:"status"` // "applied", or "refused" by the ledger's rules
	Index   juno.Index `json:"index"`
	Time    string     `json:"time"`
	Client  string     `json:"client"`
	Request string     `json:"request"` // where its outcome can be asked for again
	Code    juno.Code  `json:"code,omitempty"`
	Message string     `json:"message,omitempty"`
	Value   string     `json:"value,omitempty"`
	Gas     uint64     `json:"gas,omitempty"`
	// Replayed says that the command, or its reference, was in the log already: nothing ran now.
	Replayed bool `json:"replayed,omitempty"`
	// Entry is the position of the refused entry in its batch, from 0.
	Entry *int `json:"entry,omitempty"`
	// PayloadHash is the payload hash of the log entry at Index, if the request has confirm=1. It
	// is given only for a single command that its client has signed, and not for a replay.
	PayloadHash string `json:"payload_hash,omitempty"`
	// Balances are the balances after the log entry at Index, or after its whole atomic batch, if
	// the command was applied and the request has the parameter balances.
	Balances *[]balanceJSON `json:"balances,omitempty"`
}

// The statuses are spelled as in the SQL table commands.
const (
	statusApplied = "applied"
	statusRefused = "refused"
)

// statusSkipped is the status of an INSERT whose refusal ON CONFLICT covers.
const statusSkipped = "skipped"

// refusal is the error response for a command that the ledger has logged and refused. It is a
// problem that also has the fields of the outcome. Only such a problem has the field index.
type refusal struct {
	Status int    `json:"status"` // the HTTP status, which hides the status of the outcome
	Title  string `json:"title"`
	*outcome
}

// commands is POST /v1/commands.
func (g *Gateway) commands(w http.ResponseWriter, r *http.Request) error {
	key, err := keyHeader(r)
	if err != nil {
		return err
	}
	if err := checkWriteParameters(r, "confirm", "read"); err != nil {
		return err
	}
	s := submission{key: key, place: g.newPlace(r)}
	defer s.place.leave()
	if err := s.read(r); err != nil {
		return err
	}
	given := 0
	for _, text := range []string{s.Command, s.Text, s.SQL} {
		given += min(len(text), 1)
	}
	switch {
	case given != 1:
		return bad("Want one of command, which is signed, text and sql", "")
	case s.SQL == "" && s.Args != nil:
		return bad("Want args only with sql", "")
	case s.SQL != "":
		if err := g.translate(r.Context(), &s); err != nil {
			return err
		}
		return g.sign(w, r, &s)
	case s.Text != "":
		if s.parsed, err = command.Read(s.Text); err != nil {
			return err
		}
		return g.sign(w, r, &s)
	case s.Request != 0:
		return bad("A signed command has a number already", "request belongs to a text.")
	}
	// What is left is a command that its client has signed.
	payload, err := base64.StdEncoding.DecodeString(s.Command)
	if err != nil {
		return bad("command: "+err.Error(), "It is the payload of a command in base64.")
	}
	c, err := juno.ParseCommand(payload)
	if err != nil {
		return &problem{Status: http.StatusUnprocessableEntity, Title: err.Error()}
	}
	if c.Batched {
		return bad("The command is one of a batch, which has no signature of its own", "")
	}
	client, o, err := g.relay(r, payload, c.Key, c.Request)
	if err != nil {
		return err
	}
	// A replayed refusal lacks its message, which only the log entry of the first attempt has.
	// completeReplay reads it there, and also replaces the request number, which is then restored.
	if o.Result.Status != juno.StatusOK {
		g.completeReplay(r, &o) // for the first message, which names the refused statement
		o.Request = c.Request
	}
	a := g.outcomeOf(r, client, &o)
	// With confirm=1 the caller can check that the log entry holds its own command, without another
	// request. If the hash is missing, the caller requests the entry itself.
	if r.URL.Query().Get("confirm") == "1" && !o.Replayed {
		a.PayloadHash = g.logged(r, "payload_hash FROM log", o.Index)
	}
	return g.answerCommand(w, r, a, nil)
}

// read decodes the body of POST /v1/commands.
func (s *submission) read(r *http.Request) error {
	switch err := readJSON(r, s); {
	case err != nil || s.Number == nil:
		return err
	case isNull(s.Number) && s.Command == "" && s.key == "":
		return unsetField("request", forNoRetry)
	case json.Unmarshal(s.Number, &s.Request) != nil:
		return bad("request: want a whole number from 1", describedHint)
	}
	return nil
}

// logged returns one text of the log entry at index. column names it with its table, as in
// "payload_hash FROM log". The result is "" if the entry cannot be read.
func (g *Gateway) logged(r *http.Request, column string, index juno.Index) string {
	rows, err := g.ledger.Query(r.Context(), juno.Query{
		Text: "SELECT " + column + " WHERE log_index = ?", At: index,
		Args: juno.Args(juno.IndexValue(index)),
	})
	if err != nil {
		return ""
	}
	defer rows.Close()
	if row, ok := rows.Next(); ok {
		return row[0].Text
	}
	return ""
}

// relay submits a payload that a client has signed, and returns the client's name and the outcome.
func (g *Gateway) relay(r *http.Request, payload []byte, key juno.KeyID, request juno.RequestID) (
	client string, o juno.Outcome, err error,
) {
	if client, err = g.ledger.ClientOf(r.Context(), key); err != nil {
		return "", o, err
	}
	if client == "" {
		return "", o, &problem{
			Status: http.StatusUnprocessableEntity,
			Title:  fmt.Sprintf("Key %s belongs to no client", key),
		}
	}
	o, err = g.ledger.Carry(r.Context(), payload)
	if err == nil {
		err = o.Err
	}
	if err != nil {
		p := *problemOf(err)
		p.Request = requestPath(client, request)
		return "", o, &p
	}
	o.Request = request
	return client, o, nil
}

// answerCommand responds with one outcome, and with its balances if the request asks for them.
// A refusal gets status 422. notes are warnings for the response to an applied command.
func (g *Gateway) answerCommand(
	w http.ResponseWriter, r *http.Request, a *outcome, notes []string,
) error {
	logged := a.Status
	if logged == statusSkipped {
		logged = statusRefused
	}
	g.metrics.command(logged, string(a.Code))
	if a.Status == statusRefused {
		const status = http.StatusUnprocessableEntity
		writeProblem(w, status, refusal{status, cmp.Or(a.Message, string(a.Code)), a})
		return nil
	}
	notes = append(g.addBalances(r, a), notes...)
	return answerJSON(w, http.StatusOK, struct {
		*outcome
		Warnings []string `json:"warnings,omitempty"`
	}{a, notes})
}

// outcomeOf returns the response for the outcome of a client's command.
func (g *Gateway) outcomeOf(r *http.Request, client string, o *juno.Outcome) *outcome {
	code, message := g.restate(r, o.Index, o.Result.Code, o.Result.Message)
	a := outcome{
		Status: statusApplied, Index: o.Index, Time: o.Time.String(), Client: client,
		Request: requestPath(client, o.Request), Code: code,
		Message: query.WithCaution(code, message),
		Value:   o.Result.Value, Gas: o.Result.Gas, Replayed: o.Replayed,
	}
	if o.Result.Status != juno.StatusOK {
		a.Status = statusRefused
	}
	return &a
}

// restate corrects the code and the message of the refusal at index, if the command failed because
// its payment id was in use. The log may report that as a failed precondition, and typed.Restate
// decides by the command's text whether it is juno.CodeID instead. The text is read from the log,
// because a client may have signed the command itself, or sent it long ago.
func (g *Gateway) restate(
	r *http.Request, index juno.Index, code juno.Code, message string,
) (juno.Code, string) {
	result := juno.Result{Code: code, Message: message}
	if _, ok := query.ChangedID(code, message); ok {
		typed.Restate(&result, g.logged(r, "body FROM commands", index))
	}
	return result.Code, result.Message
}

func requestPath(client string, number juno.RequestID) string {
	return "/v1/requests/" + url.PathEscape(client) + "/" + strconv.FormatUint(uint64(number), 10)
}

// request is GET /v1/requests/{client}/{number}.
func (g *Gateway) request(w http.ResponseWriter, r *http.Request) error {
	client := r.PathValue("client")
	number, err := strconv.ParseUint(r.PathValue("number"), 10, 63)
	if err != nil || number == 0 {
		return bad("want the number of a request, from 1", "")
	}
	if err := caller.CheckClient(r.Context(), client); err != nil {
		return err
	}
	find := func() ([]juno.Value, juno.Index, error) {
		return g.row(r, "SELECT log_index, committed_at, status, error_code, result, cost "+
			"FROM commands WHERE client = ? AND request_id = ?",
			juno.TextValue(client), juno.IntegerValue(int64(number)))
	}
	row, lacks, err := find()
	tooOld := err == nil && row == nil && lacks == 0 && g.isTooOld(r, client, int64(number))
	if tooOld {
		// The request may have been executed between the two queries, and cannot be any more.
		row, lacks, err = find()
	}
	if err != nil {
		return err
	}
	if row == nil && lacks > 0 {
		return &problem{
			Status: http.StatusNotFound, Title: fmt.Sprintf("Entries 1 to %d are not held here, "+
				"and no later one is request %d of %s", lacks, number, clip(client)),
			Hint: "It may have been executed. Ask a ledger that holds the whole log.",
		}
	}
	if row == nil {
		p := &problem{
			Status: http.StatusNotFound, Title: fmt.Sprintf("The log holds no request %d of %s",
				number, clip(client)),
			Hint: "It may still come. Send it again under the same number: it is executed once, " +
				"or refused if the number has become too old.",
		}
		if tooOld {
			p.Reason, p.Hint = reasonTooOld, hintTooOld
		}
		return p
	}
	a := outcome{
		Status: row[2].Text, Index: juno.Index(row[0].Integer), Time: timeOf(&row[1]),
		Client: client, Request: requestPath(client, juno.RequestID(number)),
		Code: juno.Code(row[3].Text), Value: row[4].Text, Gas: uint64(row[5].Integer),
	}
	// A command that repeats a reference or a key is logged with a pointer to the first outcome.
	// Answer with that outcome.
	if first, ok := replay.First(&juno.Result{Code: a.Code, Value: a.Value, Gas: a.Gas}); ok {
		if a.Status == statusRefused {
			g.completeReplay(r, &first)
		}
		first.Request = juno.RequestID(number)
		a = *g.outcomeOf(r, client, &first)
	} else if a.Status == statusRefused {
		// For a refused command the column result holds the message.
		a.Code, a.Message = g.restate(r, a.Index, a.Code, a.Value)
		a.Message, a.Value = query.WithCaution(a.Code, a.Message), ""
	}
	return answerJSON(w, http.StatusOK, &a)
}

// isTooOld reports whether the log shows that a number has left its client's window. The highest
// number is among as many of the newest commands as that window has numbers.
func (g *Gateway) isTooOld(r *http.Request, client string, number int64) bool {
	// An error is ignored. The hint then tells the caller to send the command again, and the
	// ledger refuses that retry if its number is too old.
	row, _, _ := g.row(r, "SELECT max(request_id) FROM (SELECT request_id FROM commands "+
		"WHERE client = ? ORDER BY log_index DESC LIMIT ?)",
		juno.TextValue(client), juno.IntegerValue(cost.WindowRequests))
	return row != nil && row[0].Integer-number >= cost.WindowRequests
}

// row returns the first row of a query. If there is none, lacks is the last log entry that could
// not be searched because it is not retained, or 0.
func (g *Gateway) row(
	r *http.Request, text string, args ...juno.Value,
) (row []juno.Value, lacks juno.Index, err error) {
	rows, err := g.read(r).Query(r.Context(), juno.Query{Text: text, Args: juno.Args(args...)})
	if err != nil {
		return nil, 0, err
	}
	defer rows.Close()
	if row, found := rows.Next(); found {
		return row, 0, nil
	}
	return nil, query.Wrap(rows).Lacks(), rows.Err()
}

// timeOf returns the text of a time, which a result may hold as text or as an instant.
func timeOf(v *juno.Value) string { return cellText(v) }

// key is GET /v1/keys/{key}. It returns the key's client, and a request number that is free.
func (g *Gateway) key(w http.ResponseWriter, r *http.Request) error {
	id, err := juno.ParseKeyID(r.PathValue("key"))
	if err != nil {
		return bad(err.Error(), "A key id has 16 hexadecimal digits.")
	}
	client, err := g.ledger.ClientOf(r.Context(), id)
	if err != nil {
		return err
	}
	if client == "" {
		return &problem{
			Status: http.StatusNotFound, Title: fmt.Sprintf("Key %s belongs to no client", id),
		}
	}
	next, err := g.ledger.NextRequest(r.Context(), id)
	if err != nil {
		return err
	}
	highest := max(next, 1) - 1
	// A random offset makes it unlikely that two programs of one client use the same numbers.
	if spread := g.options.NumbersSpread; spread > 0 {
		next += rand.N(spread)
	}
	return answerJSON(w, http.StatusOK, struct {
		Key         string         `json:"key"`
		Client      string         `json:"client"`
		NextRequest juno.RequestID `json:"next_request"`
		Highest     juno.RequestID `json:"highest_request"`
	}{id.String(), client, next, highest})
}
