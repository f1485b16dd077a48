package journal

import (
	"fmt"
	"math"
	"strconv"

	"juno"
)

// QuotaPrefix begins the key of a client's storage quota; the client's name follows.
const QuotaPrefix = string(BooksKind) + "q"

// BatchQuotaPrefix begins the key of the limit on the commands in a client's atomic batch; the
// client's name follows. The value is a Quota whose Used is 0.
const BatchQuotaPrefix = string(BooksKind) + "b"

// NoQuota is the limit of "SetQuota CLIENT none".
const NoQuota = math.MaxInt64

// Quota has the bytes of storage that a client may use, and the bytes that it has used since a
// quota was first set for it.
type Quota struct{ Limit, Used uint64 }

// Exhausted reports whether every further command would exceed the limit.
func (q Quota) Exhausted() bool { return q.Used >= q.Limit }

const quotaVersion = 1

// AppendQuota appends the canonical bytes of q: version (1), limit (uvarint), used (uvarint).
func AppendQuota(b []byte, q Quota) []byte {
	return juno.AppendUvarint(juno.AppendUvarint(append(b, quotaVersion), q.Limit), q.Used)
}

// ParseQuota reads what AppendQuota wrote.
func ParseQuota(value []byte) (q Quota, err error) {
	d := juno.NewDecoder(value)
	d.Version(quotaVersion, "quota")
	if q.Limit, q.Used = d.Uvarint(), d.Uvarint(); q.Limit > NoQuota {
		d.Fail("limit %d", q.Limit)
	}
	if err := d.Done(); err != nil {
		return Quota{}, fmt.Errorf("quota: %w", err)
	}
	return q, nil
}

// FormatLimit returns a limit as SetQuota takes it.
func FormatLimit(limit uint64) string {
	if limit == NoQuota {
		return "none"
	}
	return strconv.FormatUint(limit, 10)
}

// limitOfQuota takes "none", or else a number of commands if batch is set, and a number of bytes
// with an optional unit if it is not.
func (s *scanner) limitOfQuota(batch bool) uint64 {
	if s.takeLimit("none", AsCount) {
		return NoQuota
	}
	if batch {
		return s.count("a number of commands, or none")
	}
	const what = "a size such as 500 MiB, or none"
	n := s.count(what)
	shift := 0
	if !s.ended() {
		shift = 10 * s.oneOf([]string{"", "KiB", "MiB", "GiB", "TiB"}, "KiB, MiB, GiB or TiB")
	}
	if n >= NoQuota>>shift {
		s.fail(juno.CodeRange, "the quota is too large; none removes it")
	}
	return n << shift
}
