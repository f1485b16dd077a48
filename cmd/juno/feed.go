package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"os"
	"strings"

	"juno"
	"juno/internal/cli"
	"juno/internal/serve/backend"
	"juno/internal/serve/feed"
	"juno/internal/text/textfile"
)

var feedVerb = cli.Verb{
	Name:    "feed",
	Summary: "deliver the change feed to a webhook or NATS",
	Help: `  juno feed http://127.0.0.1:7180 --to https://shop.example/juno --cursor shop.cursor
  juno feed --connect town --to nats://127.0.0.1:4222/juno.entries --cursor nats.cursor

Entries are read from a gateway or directly from a cluster, and delivered in order, at least once. A
message holds one or more entries as lines of JSON, in the format of
/v1/entries?journal=all&pending=all. The cursor file records where to resume. A redelivered message
has the same id and bytes. With --balances, a line also has the balances that its entry has left,
as with the parameter balances=1.

With several URLs, which must be gateways of one ledger, the feed moves to the next one when a
gateway fails, or reports that its node has lost the cluster. All of them get the same token.

A webhook acknowledges a message with a 2xx status. In NATS, a stream must capture the subject.
Failed deliveries are retried until SIGINT or SIGTERM, with a backoff of up to a minute or as
Retry-After specifies. Status 410 ends the feed. For a receiver that uses a Standard Webhooks
library, pass its whsec_ secret in the --secret file, and --format json.
`,
	Args:  "[URL]...",
	Setup: setupFeed,
}

func setupFeed(set *flag.FlagSet) cli.Action {
	var o feed.Options
	var access feed.Access
	to := set.String("to", "", "`address` of the webhook, or nats://HOST:PORT/SUBJECT")
	far := set.String("connect", "", "read from the cluster of this client `directory`")
	as := readerFlag(set)
	token := set.String("token", "", "`file` with the token for the gateway")
	secret := set.String("secret", "", "`file` with the secret that signs messages to a webhook")
	format := set.String("format", "ndjson", "`format` of a message: ndjson or json")
	from := set.Uint64("from", 1, "`index` to start from, if there is no cursor yet")
	set.StringVar(&access.Credentials, "creds", "", "NATS credentials `file`")
	set.StringVar(&o.Cursor, "cursor", "", "`file` that records the position to resume from")
	set.IntVar(&o.EntriesMax, "batch", 0, "maximum `entries` per message (default 100)")
	set.BoolVar(&o.Balances, "balances", false, "add the balances that each entry has left")
	set.BoolVar(&o.Once, "once", false, "exit after delivering the existing entries")
	return func(ctx context.Context, c cli.Console, words []string) (err error) {
		if *to == "" || o.Cursor == "" || (len(words) > 0) == (*far != "") {
			return cli.Usagef("want --to, --cursor, and the URL of a gateway or --connect DIR")
		}
		if err := cmp.Or(checkReader(set), refuseEmpty(set, "secret", "token")); err != nil {
			return err
		}
		if access.JSON = *format == "json"; !access.JSON && *format != "ndjson" {
			return cli.Usagef("--format %.40q: want ndjson or json", *format)
		}
		o.Warn = func(text string) { fmt.Fprintf(c.Err, "warning: %s\n", juno.Clean(text)) }
		o.From = juno.Index(*from)
		if o.Source.Token, err = readToken(*token); err != nil {
			return err
		}
		if *token != "" && o.Source.Token == "" {
			return fmt.Errorf("%s has no token: write the secret that juno token has printed into "+
				"it, or leave out --token", *token)
		}
		if access.Secret, err = readSigningSecret(*secret, o.Warn); err != nil {
			return err
		}
		if o.To, err = feed.Open(*to, access, o.Warn); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, o.To.Close()) }()
		if *far != "" {
			return feedCluster(ctx, c, *far, *as, o)
		}
		sources, err := feedSources(words, o.Source.Token)
		if err != nil {
			return err
		}
		o.Source = sources[0]
		return feed.RunWithSources(ctx, o, sources[1:])
	}
}

// feedSources returns the gateways at some URLs.
func feedSources(urls []string, token string) (all []feed.Source, _ error) {
	for _, url := range urls {
		switch {
		case strings.Contains(url, "://"):
			all = append(all, feed.Source{URL: url, Token: token, Client: &http.Client{}})
		case strings.ContainsAny(url, "@?"):
			// The argument may contain a secret, so the message does not quote it.
			return nil, cli.Usagef("the gateway's URL must begin with http:// or https://")
		default:
			return nil, cli.Usagef("%.80q is no URL: juno gateway %[1]s serves a directory at one",
				url)
		}
	}
	return all, nil
}

// readSecret returns the text of a file, without final line ends such as an editor adds. It returns
// "" if path is empty.
func readSecret(path string) (string, error) {
	if path == "" {
		return "", nil
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return "", err
	}
	text, err := textfile.Secret(data)
	if err != nil {
		return "", fmt.Errorf("%s: %w", path, err)
	}
	return text, nil
}

// readSigningSecret returns the secret that signs messages, or none if path is empty. It refuses a
// file without a key, with which messages would be unsigned, or signed in a way that anyone can.
func readSigningSecret(path string, warn func(string)) ([]byte, error) {
	text, err := readSecret(path)
	if err != nil || path == "" {
		return nil, err
	}
	trimmed := strings.Trim(text, " \t\r\n")
	if strings.TrimPrefix(trimmed, "whsec_") == "" {
		return nil, fmt.Errorf("%s has no secret: write the receiver's secret into it, or leave "+
			"out --secret to send unsigned messages", path)
	}
	if trimmed != text {
		warn(path + " begins or ends with white space, which is part of the secret")
	}
	return []byte(text), nil
}

// readToken returns the token in a file, or "" if path is empty.
func readToken(path string) (string, error) {
	text, err := readSecret(path)
	if text = strings.TrimSpace(text); err == nil && strings.ContainsAny(text, "\r\n\x00") {
		return "", fmt.Errorf("%s: want one line with the token alone", path)
	}
	return text, err
}

// feedCluster delivers the entries of a cluster.
func feedCluster(ctx context.Context, c cli.Console, path, as string, o feed.Options) error {
	k, err := connect(ctx, c, path, as)
	if err != nil {
		return err
	}
	defer k.Close()
	// Follow the head of the cluster's log, and wait until it is known. Otherwise a cluster that
	// was not reached yet would look empty.
	k.Track()
	if err := k.Meet(ctx); err != nil {
		return err
	}
	o.Source = backend.Feed(k)
	return feed.Run(ctx, o)
}
