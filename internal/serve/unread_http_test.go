//go:build linux

package serve

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"juno/internal/serve/gateway"
	"juno/internal/test/testcluster"
)

// These are just below the limits of a request's head, of a body, and of the nesting of JSON.
const headBytes, bodyBytes, jsonDepth = 60_000, 2<<20 - 1000, 9990

// apiNode is any object of openapi.json, with the fields from which inputs are generated.
type apiNode struct {
	Ref         string `json:"$ref"`
	Name, In    string
	Type        any
	Parameters  []*apiNode
	RequestBody *apiNode
	Responses   map[string]*apiNode
	Content     map[string]*apiNode
	Schema      *apiNode
	Properties  map[string]*apiNode
	Items       *apiNode
	OneOf       []*apiNode
	AllOf       []*apiNode
	AnyOf       []*apiNode
}

// apiDescription is openapi.json.
type apiDescription struct {
	Paths      map[string]map[string]*apiNode
	Components map[string]map[string]*apiNode

	// tried has the fields and the formats for which some route has a round already. Routes share
	// the code for those, and trying each with every route would take minutes.
	tried map[string]bool
}

// isNew reports whether no route has tried something yet, and notes that the caller does.
func (d *apiDescription) isNew(what string) bool {
	defer func() { d.tried[what] = true }()
	return !d.tried[what]
}

func (d *apiDescription) resolve(n *apiNode) *apiNode {
	if parts := strings.Split(n.Ref, "/"); n.Ref != "" {
		return d.resolve(d.Components[parts[2]][parts[3]])
	}
	return n
}

// worstValues has a JSON value of each shape that is expensive to decode.
var worstValues = map[string]func() string{
	"string":  func() string { return `"` + strings.Repeat("<", bodyBytes) + `"` },
	"objects": func() string { return "[" + list("{}", bodyBytes/3) + "]" },
	"strings": func() string { return "[" + list(`""`, bodyBytes/3) + "]" },
	"members": func() string { return "{" + numbered(`"#":""`, bodyBytes/12) + "}" },
	"nested": func() string {
		return "[" + list(strings.Repeat("[", jsonDepth)+strings.Repeat("]", jsonDepth), 100) + "]"
	},
}

// fields returns, for each field of a schema, a JSON text with % in the place of that field's
// value, and the names of the worstValues that are tried there.
func (d *apiDescription) fields(schema *apiNode, around string) map[string][]string {
	schema = d.resolve(schema)
	all := map[string][]string{}
	for _, part := range slices.Concat(schema.OneOf, schema.AllOf, schema.AnyOf) {
		maps.Copy(all, d.fields(part, around))
	}
	for name, field := range schema.Properties {
		inner := strings.Replace(around, "%", fmt.Sprintf(`{%q:%%}`, name), 1)
		switch kind := fmt.Sprint(d.resolve(field).Type); {
		case strings.Contains(kind, "array") || kind == "<nil>":
			all[inner] = []string{"objects", "strings", "nested", "members"}
		case strings.Contains(kind, "object"):
			all[inner] = []string{"members"}
		case strings.Contains(kind, "string"):
			all[inner] = []string{"string"}
		}
		// The entries of a batch have the fields of the other routes, and another decoder.
		if items := d.resolve(field).Items; items != nil && name == "entries" {
			maps.Copy(all, d.fields(items, strings.Replace(inner, "%", "[%]", 1)))
		}
	}
	return all
}

// worstRoute makes the inputs of one route.
type worstRoute struct {
	*hosted
	method, path string
}

var wildcard = regexp.MustCompile(`\{\w+\}`)

// input returns a request with the parameters in query, a further header, and a body. The value of
// a wildcard of the path is segment.
func (r worstRoute) input(segment, query, header string, body func() string) unreadInput {
	return func() (string, net.Conn) {
		conn, err := testcluster.Dial(r.Context(), "tcp", r.web)
		if err != nil {
			return err.Error(), nil
		}
		text := body()
		sendWithoutWaiting(conn, fmt.Appendf(nil, "%s /north%s?%s HTTP/1.1\r\nHost: localhost\r\n"+
			"Authorization: Bearer %s\r\nContent-Type: application/json\r\n"+
			"Content-Length: %d\r\n%s\r\n%s", r.method, wildcard.ReplaceAllString(r.path, segment),
			query, secret("north"), len(text), header, text))
		status := make([]byte, len("HTTP/1.1 200"))
		if _, err := io.ReadFull(conn, status); err != nil {
			return r.endOfAnswer(err), conn
		}
		return string(status[len("HTTP/1.1 "):]), conn
	}
}

func fixed(text string) func() string { return func() string { return text } }

// httpRounds returns rounds for every route of the gateway's table. openapi.json gives their
// parameters, their fields and the formats of their answers.
func (h *hosted) httpRounds() map[string]unreadRound {
	api := apiDescription{tried: map[string]bool{}}
	_, text, _ := strings.Cut(h.ask("north", "GET /north/openapi.json"), "\n")
	h.must(json.Unmarshal([]byte(text), &api))
	rounds := map[string]unreadRound{}
	for _, pattern := range gateway.Patterns() {
		method, target, found := strings.Cut(strings.TrimSuffix(pattern, "{$}"), " ")
		if !found {
			method, target = "GET", "/nothing"
		}
		// The web UI is not described. Its pages share these parameters.
		described := api.Paths[target][strings.ToLower(method)]
		if described == nil {
			described = new(apiNode)
			for _, name := range strings.Fields("name from to account currency q moment after") {
				described.Parameters = append(described.Parameters, &apiNode{Name: name})
			}
			if strings.HasPrefix(target, "/sql") {
				described.Parameters = append(described.Parameters, &apiNode{Name: "sql"})
			}
		}
		worstRoute{h, method, target}.addRounds(rounds, &api, described)
	}
	return rounds
}

// addRounds adds a round with the route's worst requests. If the route takes a query, it also adds
// one for each large answer in each format.
func (r worstRoute) addRounds(rounds map[string]unreadRound, api *apiDescription, of *apiNode) {
	long, none := strings.Repeat("1", headBytes), fixed("")
	const lines = 490 // package http accepts 500, with those that every request has
	line := "h#:" + strings.Repeat("v", headBytes/lines-9)
	headers := strings.ReplaceAll(numbered(line, lines), ",", "\r\n") + "\r\n"
	round := unreadRound{
		r.input(long, "", "", none), r.input("9", "", headers, none),
		r.input("9", strings.Repeat("a&", headBytes/2), "", none),
	}
	var query func(text, header string) unreadInput
	for _, p := range of.Parameters {
		p = api.resolve(p)
		round = append(round, r.input("9", p.Name+"="+long, p.Name+": 1\r\n", none),
			r.input("9", p.Name+"=1", "", none))
		if p.Name == "sql" {
			query = func(text, header string) unreadInput {
				return r.input("", "sql="+url.QueryEscape(text), header, none)
			}
		}
	}
	fields := map[string][]string{}
	if r.method != "GET" {
		fields["%"] = []string{"string"}
	}
	if of.RequestBody != nil {
		maps.Copy(fields, api.fields(of.RequestBody.Content["application/json"].Schema, "%"))
	}
	// A route that also takes a command answers with an outcome, and not with rows.
	if fields[`{"sql":%}`] != nil && fields[`{"command":%}`] == nil {
		query = func(text, header string) unreadInput {
			return r.input("", "", header, fixed(fmt.Sprintf(`{"sql":%q}`, text)))
		}
	}
	name := r.method + " " + strings.ReplaceAll(r.path, "/", " ")
	// The budget admits only one such body at a time, so each is also sent by itself.
	var alone sync.Mutex
	for _, around := range slices.Sorted(maps.Keys(fields)) {
		for _, value := range fields[around] {
			body := func() string { return strings.Replace(around, "%", worstValues[value](), 1) }
			input := r.input("9", "", "", body)
			round = append(round, input)
			if !api.isNew(around + value) {
				continue
			}
			rounds[name+" alone"] = append(rounds[name+" alone"], func() (string, net.Conn) {
				alone.Lock()
				defer alone.Unlock()
				return input()
			})
		}
	}
	rounds[name] = round
	if query != nil {
		addAnswerRounds(rounds, name, api.newFormats(of), query)
	}
}

// newFormats returns the media types in which a route's answers are tried. They are its default if
// it has only one, and otherwise those that no other route has tried.
func (d *apiDescription) newFormats(of *apiNode) []string {
	ok := of.Responses["200"]
	if ok == nil || len(ok.Content) < 2 {
		return []string{"*/*"}
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(ok.Content)),
		func(format string) bool { return !d.isNew(format) })
}

// addAnswerRounds adds a round for each large answer in each format. query makes the input that
// sends a query with a further header.
func addAnswerRounds(
	rounds map[string]unreadRound, name string, formats []string,
	query func(text, header string) unreadInput,
) {
	for shape, text := range largeAnswers() {
		for _, format := range formats {
			one := unreadRound{query(text, "Accept: "+format+"\r\n")}
			rounds[name+" "+shape+" "+path.Base(format)] = slices.Repeat(one, unreadCopies)
		}
	}
}
