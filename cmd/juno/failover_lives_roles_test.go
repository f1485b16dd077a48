//go:build unix

package main

import (
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"time"
)

// This file has what the lives of failover_lives_test.go check of reads, tokens and failed starts.

// token returns the token of the callers, which is never revoked. Each life has its own, because
// the gateway of another life can get the port of one that was killed.
func (l *pairLife) token() string { return fmt.Sprintf("app-%s-%t", l.prefix, l.minio != nil) }

func (l *pairLife) leakedToken(n int) string { return fmt.Sprint(l.token(), "-leaked", n) }

// tokenFile returns the token file of a machine. A new one has every token, even the revoked ones.
func (l *pairLife) tokenFile(m *lifeMachine) string {
	file, names := m.name+".tokens", []string{l.token()}
	if _, err := os.Stat(l.path(file)); err != nil {
		for n := range lifeEvents {
			names = append(names, l.leakedToken(n))
		}
		l.writeTokens(file, names...)
	}
	return file
}

var shownBalance = regexp.MustCompile(`\["shop","USD","(\d+)"`)

// read makes a default read, which must have every payment that was acknowledged before it.
func (l *pairLife) read(gateway string) {
	l.mu.Lock()
	paid := len(l.paid)
	l.mu.Unlock()
	body := ask(l.token(), gateway+"/v1/accounts/shop", "")
	head := shownHead.FindStringSubmatch(body)
	if head == nil {
		return
	}
	l.note(l.shown, head[1], head[2])
	balance := 0
	if found := shownBalance.FindStringSubmatch(body); found != nil {
		balance, _ = strconv.Atoi(found[1]) // It has only digits.
	}
	if balance < paid {
		l.t.Errorf("after %d payments, %s answers %s", paid, gateway, body)
	}
}

// tryRevoked makes a local read with each revoked token, so that only the token can be refused.
func (l *pairLife) tryRevoked(gateway string) {
	l.mu.Lock()
	revoked := slices.Clone(l.revoked)
	l.mu.Unlock()
	for _, token := range revoked {
		if ask(token, gateway+"/v1/accounts/shop?read=local", "") != "" {
			l.t.Errorf("%s admits the revoked token %s", gateway, token)
		}
	}
}

// revoke revokes a token while the other machine cannot hear of it. That machine may be a primary
// that has just been replaced.
func (l *pairLife) revoke() {
	token, replaces := l.leakedToken(len(l.revoked)), l.IntN(2) == 0
	absent := l.standby
	if replaces {
		absent = l.primary
	}
	l.until("the token "+token, func() bool {
		return ask(token, absent.gateway.url+"/v1/accounts/shop?read=local", "") != ""
	})
	meanwhile := func() {
		if replaces {
			l.switchOver()
		}
		m := l.primary
		m.run("token", token, "revoke", "--tokens", l.tokenFile(m), "--dir", m.name)
		l.mu.Lock()
		defer l.mu.Unlock()
		l.revoked = append(l.revoked, token)
	}
	defer absent.heal()
	absent.cut()
	if l.IntN(2) == 0 {
		meanwhile()
	} else {
		l.frozen(absent, meanwhile)
	}
	l.tryRevoked(absent.gateway.url)
}

// failToStart restarts a primary that cannot start, as a supervisor does. The standby must take
// over by itself. It has --promote-after only meanwhile, so that the life knows who is the primary.
func (l *pairLife) failToStart() {
	broken := l.brokenStarts()
	causes := slices.Sorted(maps.Keys(broken))
	flags := broken[causes[l.IntN(len(causes))]]
	l.standby.gateway.Kill()
	l.must(l.launch(l.standby, "--promote-after", "15s"))
	l.awaitPort(l.standby)
	l.primary.gateway.Kill()
	probe := fmt.Sprint("probe-", l.Uint64())
	l.until("the takeover", func() bool {
		l.must(l.launch(l.primary, flags...))
		wantExitCode(l.t, l.primary.gateway.Wait(), 1)
		<-time.After(time.Second)
		return l.pay(l.standby.gateway.url, probe)
	})
	l.primary, l.standby = l.standby, l.primary
	l.start(l.standby)
	l.restart(l.primary, func() {})
}
