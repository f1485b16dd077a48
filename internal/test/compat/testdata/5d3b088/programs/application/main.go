// Command application uses the Go API of 5d3b088, wherever today's code wraps it. It runs in an
// empty directory. Its arguments are four free addresses and the folder of the release's fixtures.
package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"runtime/debug"
	"sync"
	"time"

	"juno"
	"juno/cluster/client"
	"juno/cluster/raft"
	"juno/cluster/rpc"
	"juno/cluster/zmq"
	"juno/db/state"
	"juno/embedded"
	"juno/remote"
	"juno/server"
	"juno/snapshot"
)

var ctx = context.Background()

func check(err error) {
	if err != nil {
		log.Fatalf("%v\n%s", err, debug.Stack())
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func main() {
	single()
	epochs(os.Args[5])
	cluster(os.Args[1:5])
}

func single() {
	options := embedded.CreateOptions{Clients: []string{"bank", "alice"}}
	dir := must(embedded.Create(nil, "single", options))
	_, exists := embedded.Create(nil, "single", options)
	_, absent := embedded.Look(nil, "absent")
	_, noKey := dir.Key("bob")
	fmt.Println("errors", errors.Is(exists, embedded.ErrLedgerExists),
		errors.Is(absent, embedded.ErrNoLedger), errors.Is(noKey, embedded.ErrNoKey))
	fmt.Println("names", must(dir.Names()), must(remote.DefaultName(dir)))
	fmt.Printf("defaults %+v\n", embedded.DefaultSettings())

	ledger := must(embedded.Open("single", embedded.Options{Progress: func(int, int) {}}))
	outcomes := must(must(ledger.Client("bank")).Submit(ctx,
		[]string{"CreateAccount a", "AdjustAccount a 10%1"}, embedded.Batch, nil))
	fmt.Println("batch", outcomes[0].Result.Status, outcomes[1].Result.Status)
	var info embedded.SnapshotInfo = must(ledger.Snapshot(ctx, nil))
	must(ledger.Export(ctx, "whole.juno", true))
	check(ledger.Close())

	show := func(what string, v *embedded.Verdict) {
		fmt.Println(what, v.OK(), v.Cluster == dir.Genesis.ID(), v.Start.Index,
			v.Tip.Index >= outcomes[1].Index, v.Unproven, len(v.Findings) > 0)
	}
	show("directory", must(embedded.VerifyDirectory(ctx, "single", embedded.VerifyOptions{})))
	show("carrier", must(embedded.VerifyCarrier(ctx, "whole.juno", embedded.VerifyOptions{})))
	v := must(embedded.VerifySnapshot(ctx, info.Path))
	fmt.Println("snapshot", v.OK(), v.Start.Index == info.Index, v.Tip.Index == info.Index)
	full := must(embedded.VerifyDirectory(ctx, "single", embedded.VerifyOptions{}))
	quick := must(embedded.VerifyDirectory(ctx, "single", embedded.VerifyOptions{HashOnly: true}))
	fmt.Println("hash only", quick.OK(), len(quick.Findings) < len(full.Findings))

	config := &dir.Genesis.Config
	ring := must(config.Keyring(dir.Genesis.ID()))
	manifest := must(snapshot.List(dir.SnapshotsPath(), ring))[0].Manifest
	fmt.Println("certified", must(manifest.Certified(config, ring)))
	manifest.Pos.Hash[0]++
	_, err := manifest.Certified(config, ring)
	fmt.Println("certified elsewhere", errors.Is(err, snapshot.ErrCorrupt))

	data := must(os.ReadFile(info.Path))
	data[len(data)/2]++
	check(os.Chmod(info.Path, 0o600))
	check(os.WriteFile(info.Path, data, 0o600))
	fmt.Println("damaged", must(embedded.VerifySnapshot(ctx, info.Path)).OK())
}

// epochs follows the membership changes in a receipt.
func epochs(fixtures string) {
	text := must(os.ReadFile(filepath.Join(fixtures, "cluster-receipt.json")))
	receipt := must(juno.ParseReceipt(text))
	id, config := receipt.Genesis.ID(), &receipt.Genesis.Config
	for _, change := range receipt.Epochs {
		altered, unsigned := change, change
		altered.Prev[0]++
		few := *change.Certificate
		few.Votes = few.Votes[:1]
		unsigned.Certificate = &few
		_, errAltered := altered.Next(config, id)
		_, errUnsigned := unsigned.Next(config, id)
		config = must(change.Next(config, id))
		fmt.Println("epoch", config.Epoch, len(config.Voters), errAltered != nil, errUnsigned != nil)
	}
	var certificate *juno.Certificate = receipt.Certificate
	var vote juno.SignedClaim = certificate.Votes[0]
	again := juno.NewDecoder(juno.AppendSignedClaim(nil, &vote)).SignedClaim()
	var link juno.Link = receipt.Entry.Link()
	fmt.Println("codecs", bytes.Equal(again.Body(), vote.Body()),
		juno.NewDecoder(juno.AppendLink(nil, link)).Link() == link,
		juno.KindClaim, juno.KindWish, juno.KindState)
	wish := must(raft.Decode(raft.Encode(&raft.Wish{Term: 3, Node: 2, Cause: raft.CauseTimeout})))
	fmt.Println("raft", wish.Kind() == raft.KindWish, wish.Sender())
}

func cluster(addresses []string) {
	var places []embedded.Place
	for i, address := range addresses {
		places = append(places, embedded.Place{Path: fmt.Sprint("node", i+1), Address: address})
	}
	must(embedded.CreateCluster(nil, places,
		embedded.CreateOptions{Home: "home", Clients: []string{"bank", "alice"}}))
	var nodes []*server.Server
	for _, p := range places {
		node := must(server.Open(p.Path, server.Options{Listen: p.Address}))
		defer node.Close()
		nodes = append(nodes, node)
	}
	connected, once := make(chan struct{}), sync.Once{}
	c := must(remote.Open(ctx, "home", remote.Options{OnChange: func(n juno.NodeID, err error) {
		if n == 2 && err == nil {
			once.Do(func() { close(connected) })
		}
	}}))
	defer c.Close()
	<-connected
	numbers(c)

	rows := must(c.Query(ctx,
		juno.Query{Text: "SELECT CAST(balance AS TEXT) FROM accounts WHERE name = 'a'"}, client.Ordered))
	row, _ := rows.Next()
	fmt.Println("balance", row[0].Text)
	check(rows.Close())
	after := must(c.Submit(ctx, []string{"AdjustAccount a 1%1"}, client.Single, nil))[0]
	fmt.Println("after an ordered read", after.Err, after.Request)
	for _, s := range c.Status(ctx) {
		fmt.Println("status", s.Node.ID, s.Err, missing(s.Facts))
	}
	fmt.Println("facts", missing(must(nodes[0].Facts(ctx))))
	for _, node := range nodes {
		must(node.Ledger.Snapshot(ctx, nil))
	}
	snapshots := must(c.Snapshots(ctx))
	fmt.Println("snapshots", len(snapshots), snapshots[0].Bytes > 0, snapshots[0].Index > 0)
	ownTransport()
}

// numbers keeps count of request numbers itself.
func numbers(c *client.Client) {
	submit := func(text string) client.Outcome {
		o := must(c.Submit(ctx, []string{text}, client.Single, nil))[0]
		check(o.Err)
		return o
	}
	submit("CreateAccount a")
	fmt.Println("number 0", c.SetNext(0) != nil)
	check(c.SetNext(2000))
	paid := submit("AdjustAccount a 1%1")
	fmt.Println("set", paid.Request, must(c.Next(ctx)))
	check(c.SetNext(2000))
	again := submit("AdjustAccount a 1%1")
	fmt.Println("again", again.Request, again.Index == paid.Index)
	must(c.SubmitAt(ctx, 2010, []string{"AdjustAccount a 1%1"}, client.Single, nil))
	fmt.Println("after SubmitAt", submit("AdjustAccount a 1%1").Request)

	key := juno.NewPrivateKey([juno.SeedBytes]byte{1})
	op := juno.KeyOp{
		Action: juno.KeyRegister, Request: must(c.Next(ctx)), Subject: "bob",
		Role: juno.RoleClient, Public: key.Public(),
	}
	op.Sign(must(must(embedded.Look(nil, "home")).Key("bank")), &key, c.Cluster())
	registered := must(c.SubmitKey(ctx, op.Payload()))
	fmt.Println("key", registered.Err, registered.Request)
	check(c.SetNext(op.Request + 1))
}

// missing returns the names that package server promises and the facts lack.
func missing(facts []rpc.Fact) (names []string) {
	have := make(map[string]bool)
	for _, f := range facts {
		have[f.Name] = true
	}
	for _, name := range []string{
		server.FactRole, server.FactTerm, server.FactLeader, server.FactCommitted,
		server.FactExecuted, server.FactStateAt, server.FactState, server.FactCertified,
		server.FactReachable, server.FactHalted, server.FactEvidence, server.FactQuarantine,
	} {
		if !have[name] {
			names = append(names, name)
		}
	}
	return names
}

type conn struct{ *zmq.Conn }

func (c conn) Close() { _ = c.Conn.Close() }

// ownTransport opens a client without package remote.
func ownTransport() {
	dir := must(embedded.Look(nil, "home"))
	key, id := must(dir.Key("alice")), dir.Genesis.ID()
	c := must(client.Open(ctx, client.Config{
		Cluster: id, Genesis: dir.Genesis, Key: key, Detect: state.Detect, Timeout: time.Minute,
		Dial: func(node client.Node, receive func([]byte)) (client.Conn, error) {
			c, err := zmq.Dial(zmq.DialConfig{
				Cluster: id, Address: node.Address, Server: node.Key, Key: key, Receive: receive,
				FrameBytesMax: rpc.FrameBytesMax,
			})
			return conn{c}, err
		},
	}))
	defer c.Close()
	o := must(c.Submit(ctx, []string{"CreateAccount alice"}, client.Single, nil))[0]
	fmt.Println("own transport", o.Err, o.Request, o.Result.Status)
}
