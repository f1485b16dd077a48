package caller

import (
	"context"
	"log/slog"
	"net"
	"strconv"
	"strings"

	"juno"
)

// fieldBytesMax bounds each text of the access log, so that a few long queries cannot fill the
// queue that it shares with the write log.
const fieldBytesMax = 8 << 10

type logKey struct{}

// WithLog returns a context whose reads and logins are logged.
func WithLog(ctx context.Context, log *slog.Logger) context.Context {
	return context.WithValue(ctx, logKey{}, log)
}

// LogOf returns the access log of a context, or nil.
func LogOf(ctx context.Context) *slog.Logger {
	log, _ := ctx.Value(logKey{}).(*slog.Logger)
	return log
}

type connKey struct{}

// WithConn returns the context of the HTTP requests on a connection.
func WithConn(ctx context.Context, conn net.Conn) context.Context {
	return context.WithValue(ctx, connKey{}, conn)
}

// ConnFrom returns the connection of an HTTP request, or nil if its server has not named it.
func ConnFrom(ctx context.Context) net.Conn {
	conn, _ := ctx.Value(connKey{}).(net.Conn)
	return conn
}

// LogLogin records that the caller has signed in, or has opened a session.
func (c *Caller) LogLogin() { c.log(slog.LevelInfo, "login") }

// LogFailedLogin records that the caller's credentials were refused.
func (c *Caller) LogFailedLogin(why string) { c.log(slog.LevelWarn, "login_failed", "why", why) }

// LogRead records a read. It is called before the read runs, because a feed may never end. path is
// the path of an HTTP request with its parameters. Either path or query may be empty.
func (c *Caller) LogRead(path, query string, args []juno.Arg) {
	if c.Log == nil {
		return
	}
	values := make([]string, len(args))
	for i, arg := range args {
		values[i] = strconv.Quote(arg.Value.Plain())
		if arg.Value.Kind == juno.Null {
			values[i] = "NULL"
		}
		if arg.Name != "" {
			values[i] = arg.Name + "=" + values[i]
		}
	}
	c.log(slog.LevelInfo, "read", "path", path, "sql", query, "args", strings.Join(values, ", "))
}

// log writes an event. Pairs are names and values; empty values are left out.
func (c *Caller) log(level slog.Level, event string, pairs ...string) {
	if c.Log == nil {
		return
	}
	fields := []any{"event", event, "token", Clip(c.Token), "port", c.Port, "address", c.Address}
	for i := 0; i < len(pairs); i += 2 {
		if value := c.Mask(pairs[i+1]); value != "" {
			fields = append(fields, pairs[i], Clip(value))
		}
	}
	c.Log.Log(context.Background(), level, event, fields...)
}

// Mask removes the caller's token from a text.
func (c *Caller) Mask(text string) string {
	if c.Secret == "" {
		return text
	}
	return strings.ReplaceAll(text, c.Secret, "[token]")
}

// Clip shortens a text of a caller, for a log or a list of sessions.
func Clip(text string) string {
	if len(text) <= fieldBytesMax {
		return text
	}
	return strings.ToValidUTF8(text[:fieldBytesMax], "") + "…"
}
