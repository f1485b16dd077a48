package juno

import (
	"errors"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"
)

func TestCheckNewName(t *testing.T) {
	for _, name := range []string{
		"alice", "Alice Smith", "Zoë", "Дарья", "李雷", "ख़ान", "«Газпром»", "O’Brien", `a "b"`, "🏦",
		"Müller & Söhne (GmbH)", "rent 2026/05", strings.Repeat("x", NameBytesMax),
	} {
		if err := CheckNewName(name); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	for _, row := range []struct{ name, want string }{
		{"", "0 bytes"},
		{strings.Repeat("x", NameBytesMax+1), "257 bytes"},
		{"a\x1b[2J", "control character U+001B"},
		{"a\xff", "not UTF-8"},
		{"ali\u202ece", "U+202E"},      // right-to-left override
		{"ali\u2066ce", "U+2066"},      // left-to-right isolate
		{"ali\u200ece", "U+200E"},      // left-to-right mark
		{"ali\u061cce", "U+061C"},      // Arabic letter mark
		{"ali\u200bce", "U+200B"},      // zero-width space
		{"ali\u200dce", "U+200D"},      // zero-width joiner
		{"ali\u00adce", "U+00AD"},      // soft hyphen
		{"\ufeffalice", "U+FEFF"},      // byte order mark
		{"ali\u2060ce", "U+2060"},      // word joiner
		{"ali\u034fce", "U+034F"},      // combining grapheme joiner
		{"alice\ufe0f", "U+FE0F"},      // variation selector
		{"alice\u3164", "U+3164"},      // Hangul filler
		{"alice\u115f", "U+115F"},      // Hangul choseong filler
		{"alice\u17b4", "U+17B4"},      // Khmer vowel inherent aq
		{"alice\u180e", "U+180E"},      // Mongolian vowel separator
		{"alice\U000e0061", "U+E0061"}, // tag
		{"alice\ue000", "U+E000"},      // private use
		{"alice\u2028", "U+2028"},      // line separator
		{"alice\u00a0smith", "U+00A0"}, // no-break space
		{"alice\u3000smith", "U+3000"}, // ideographic space
		{"alice\ufdd0", "U+FDD0"},      // no character
		{"Zoe\u0308", `write Zoë, which is "Zo\u00eb"`},
		{"\u212bngstrom", "normalization form C"}, // the sign for Ångström
		{"“alice smith”", "these quotes would be part of the name"},
		{"‘a’", "these quotes"},
	} {
		if err := CheckNewName(row.name); err == nil || !strings.Contains(err.Error(), row.want) {
			t.Errorf("%+q: %v, want %s", row.name, err, row.want)
		}
	}
}

func TestClean(t *testing.T) {
	for in, want := range map[string]string{
		"":                       "",
		"transfer(a->b, 12.5)":   "transfer(a->b, 12.5)",
		"zoë 日本":                 "zoë 日本",
		"\x1b[31mproven\x1b[0m":  `\x1b[31mproven\x1b[0m`,
		"one\ntwo\tthree\r":      `one\ntwo\tthree\x0d`,
		"\x9b31m":                `\x9b31m`,
		"\u009b31m":              `\x9b31m`,
		"a\u202eb":               `a\u202eb`,
		"a\u200b\ufeffb":         `a\u200b\ufeffb`,
		"tag\U000e0041":          `tag\U000e0041`,
		"\xff\xfe":               `\xff\xfe`,
		"\u2028line\u2029":       `\u2028line\u2029`,
		"soft\u00adhyphen\u061c": `soft\xadhyphen\u061c`,
	} {
		if got := Clean(in); got != want {
			t.Errorf("Clean(%q) = %q, want %q", in, got, want)
		}
	}
}

func TestCleanIsSafe(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := string(rapid.SliceOf(rapid.Byte()).Draw(t, "bytes")) + rapid.String().Draw(t, "text")
		got := Clean(s)
		if !utf8.ValidString(got) || strings.ContainsFunc(got, hidden) {
			t.Errorf("Clean(%q) = %q is not safe", s, got)
		}
		if again := Clean(got); again != got {
			t.Errorf("Clean(%q) = %q, cleaned again %q", s, got, again)
		}
	})
}

func TestCheckAddress(t *testing.T) {
	long := strings.Repeat("a", 64)
	for _, c := range []struct {
		address string
		usable  bool
	}{
		{"10.0.0.5:7101", true},
		{"127.0.0.1:1", true},
		{"[2001:db8::5]:7101", true},
		{"[::1]:65535", true},
		{"node5.example.com:7101", true},
		{"node5.example.com.:7101", true},
		{"localhost:7101", true},
		{"my_host-1:7101", true},
		{"3com.example:7101", true},

		{"", false},
		{"10.0.0.5", false},
		{":7101", false},
		{"10.0.0.5:", false},
		{"10.0.0.5:0", false},
		{"10.0.0.5:07101", false},
		{"10.0.0.5:+7101", false},
		{"10.0.0.5:65536", false},
		{"10.0.0.5:http", false},
		{"0.0.0.0:7101", false},
		{"[::]:7101", false},
		{"[::ffff:0.0.0.0]:7101", false},
		{"[0:0:0:0:0:0:0:0]:7101", false},
		{"224.0.0.1:7101", false},
		{"[ff02::1]:7101", false},
		{"255.255.255.255:7101", false},
		{"[fe80::1%eth0]:7101", false},
		{"::1:7101", false},
		{"[10.0.0.5]:7101", false},
		{"[::1:7101", false},
		{"[]:7101", false},
		{"300.1.1.1:7101", false},
		{"010.0.0.1:7101", false},
		{"10.1:7101", false},
		{"1234:7101", false},
		{"a b:7101", false},
		{"-a:7101", false},
		{"a-.example:7101", false},
		{"a..b:7101", false},
		{".:7101", false},
		{"tcp://10.0.0.5:7101", false},
		{"10.0.0.5:7101/x", false},
		{"*:7101", false},
		{"müller.example:7101", false},
		{long + ".example:7101", false},
		{strings.Repeat("abc.", 70) + "example:7101", false},
	} {
		if err := CheckAddress(c.address); (err == nil) != c.usable ||
			err != nil && !errors.Is(err, ErrAddress) {
			t.Errorf("CheckAddress(%q) = %v, want usable: %t", c.address, err, c.usable)
		}
	}
}

// TestDraftChecksAddresses has a member with an address that would not be taken today. It hinders
// no change but one that repeats it.
func TestDraftChecksAddresses(t *testing.T) {
	present := twoNodes("0.0.0.0:7101", "10.0.0.2:7101")
	move := func(id NodeID, address string) error {
		_, err := present.Draft(MoveMember(id, address))
		return err
	}
	for _, c := range []struct {
		id      NodeID
		address string
		usable  bool
	}{
		{1, "10.0.0.1:7101", true},
		{1, "0.0.0.0:7102", false},
		{1, "10.0.0.2:7101", false},
		{1, "[::ffff:10.0.0.2]:7101", false},
		{2, "10.0.0.2:7102", true},
		{2, "", false},
		{2, "10.0.0.2:7101", false}, // it is there already
		{3, "10.0.0.3:7101", false}, // no member
	} {
		if err := move(c.id, c.address); (err == nil) != c.usable {
			t.Errorf("move %s to %q: %v, want usable: %t", c.id, c.address, err, c.usable)
		}
	}
	if err := present.CheckAddresses(); !errors.Is(err, ErrAddress) {
		t.Errorf("CheckAddresses of a new ledger with 0.0.0.0: %v", err)
	}
	named := twoNodes("localhost:7101", "127.0.0.1:7101")
	if err := named.CheckAddresses(); !errors.Is(err, ErrAddress) {
		t.Errorf("CheckAddresses of two names of one address: %v", err)
	}
	// What has come into force with it must stay readable.
	if err := present.Check(); err != nil {
		t.Errorf("Check: %v", err)
	}
}

func twoNodes(addresses ...string) *EpochConfig {
	c := &EpochConfig{FirstLeader: 1, CheckpointEvery: 1}
	for i, a := range addresses {
		key := NewPrivateKey([SeedBytes]byte{byte(i + 1)})
		c.Voters = append(c.Voters, Member{ID: NodeID(i + 1), Address: a, Public: key.Public()})
	}
	return c
}

func TestDifferences(t *testing.T) {
	before := twoNodes("10.0.0.1:7101", "10.0.0.2:7101")
	before.Admins = []Admin{{Name: "ann", Public: NewPrivateKey([SeedBytes]byte{9}).Public()}}
	before.AdminThreshold = 1
	other := Member{
		ID: 2, Address: "10.0.0.2:7101", Public: NewPrivateKey([SeedBytes]byte{8}).Public(),
	}
	for _, c := range []struct {
		want string
		edit ConfigEdit
	}{
		{"", func(*EpochConfig) error { return nil }},
		{"node2 moves to 10.0.0.9:1", MoveMember(2, "10.0.0.9:1")},
		{"node2 gets another key", ReplaceMember(other)},
		{"node1 leaves", RemoveMember(1)},
		{"node2 does not vote any more", Demote(2)},
		{"node3 joins as an observer at 10.0.0.3:1", AddObserver(Member{
			ID: 3, Address: "10.0.0.3:1", Public: NewPrivateKey([SeedBytes]byte{7}).Public(),
		})},
		{"1 of 1 administrators becomes 0 of 0", func(next *EpochConfig) error {
			next.Admins, next.AdminThreshold = nil, 0
			return nil
		}},
	} {
		change, err := before.Draft(c.edit)
		if err != nil {
			t.Fatal(err)
		}
		if got := before.Differences(&change.Next); got != c.want {
			t.Errorf("Differences = %q, want %q", got, c.want)
		}
	}
}
