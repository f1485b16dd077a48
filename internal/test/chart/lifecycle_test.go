package chart

import (
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
)

// install follows the manual, up to the seeding.
func install(t *testing.T) *namespace {
	n := newNamespace(t)
	n.write("values.yaml", n.read("values.yaml")+n.manual("Monitoring", "yaml"))
	n.objects = n.render(chartPath, "-f values.yaml")
	n.noteToken(n.operate(n.manual("Install", "sh")))
	n.sh(n.manual("Monitoring", "sh"))
	for _, number := range allNodes {
		n.createNode(number).wantWaiting("juno init")
	}
	return n
}

func (n *namespace) seed() {
	n.Helper()
	n.operate(n.manual("Seed the volumes", "sh"))
	n.awaitNodes()
	n.rollGateways()
	n.wantWrites()
}

func TestInstallAndUpdate(t *testing.T) {
	n := install(t)
	n.seed()
	gateway := n.pods[gatewayPod(0)]
	url := fmt.Sprintf("postgres://app:%s@%s/juno?sslrootcert=%s&sslmode=", n.token,
		n.address(gateway.name, "postgres"), n.path("tls.crt"))
	_, err := pgconn.Connect(t.Context(), url+"disable")
	n.contains(fmt.Sprint(err), "TLS")
	conn, err := pgconn.Connect(t.Context(), url+"verify-full")
	n.must(err)
	n.must(conn.Exec(t.Context(), "INSERT INTO accounts (name) VALUES ('a0')").Close())
	n.must(conn.Close(t.Context()))
	n.writes++

	url = strings.Replace(url, n.address(gateway.name, "postgres"),
		n.address(nodePod(3), "postgres"), 1)
	conn, err = pgconn.Connect(t.Context(), url+"verify-full")
	n.must(err)
	n.must(conn.Exec(t.Context(), "INSERT INTO accounts (name) VALUES ('at node 3')").Close())
	n.must(conn.Close(t.Context()))
	n.writes++
	n.wantServingNode(4)

	metrics := n.node(1).main.LivenessProbe
	metrics.HTTPGet.Path = "/metrics"
	n.contains(metrics.HTTPGet.Scheme, "HTTPS")
	n.contains(n.node(1).send(metrics, n.token, ""), "401 Unauthorized")
	n.contains(n.node(1).request("/metrics", ""), "200 OK")
	n.contains(gateway.send(metrics, n.read("secrets/town-metrics/token"), ""), "200 OK")

	n.rollNodes()
	n.contains(gateway.request("/metrics", ""), "\njuno_gateway_commands_total{")

	n.sh("juno freeze town --reason audit")
	n.until("halted", func() string { return gateway.request("/readyz", "") })
	n.contains(gateway.probe(gateway.main.ReadinessProbe), "200 OK")
}

// TestArchive turns archiving on in a running cluster, and then moves the archive.
func TestArchive(t *testing.T) {
	n := install(t)
	n.seed()
	for _, vault := range []string{"vault", "moved"} {
		n.objects = n.render(chartPath, "-f values.yaml --set archive.location="+n.path(vault))
		n.rollNodes()
	}
	for _, number := range allNodes {
		n.sh(fmt.Sprintf("kubectl exec town-node%d-0 -c juno -- juno archive node --to %s "+
			"--accept-loss", number, n.path("moved")))
	}
	for _, number := range allNodes {
		n.node(number).delete()
	}
	const count = `"SELECT count(*) || ' accounts' FROM accounts WHERE name LIKE 'a%'"`
	n.contains(n.sh("juno restore moved restored && juno shell restored -c "+count),
		fmt.Sprintf("%d accounts", n.writes))
}

func TestBadSeeds(t *testing.T) {
	n := install(t)
	const seed = " | kubectl exec -i town-node1-0 -c volume -- sh /scripts/seed"
	for input, message := range map[string]string{
		"true":                                   "expected the whole output",
		"tar -C town/node1 -cz . | head -c -4":   "expected the whole output",
		"tar -C town -cz .":                      "not a node's directory",
		"tar -C town/node1 --exclude=keys -cz .": "no file keys/node.key",
		"tar -C town/node2 -cz .":                "the directory of node 2",
	} {
		n.refused(input+seed, message)
		n.sh(`test "$(ls claims/data-town-node1-0)" = seed.lock`)
	}
	n.sh("tar -C town/node1 -cz ." + seed)
	n.refused("tar -C town/node1 -cz ."+seed, "already has a directory")
	n.sh("diff -r town/node1 claims/data-town-node1-0/node")
}

func TestOneLostVolume(t *testing.T) {
	n := install(t)
	n.sh("cp -a town/node3 snapshot")
	n.seed()
	// Without node 4, the others must have seen votes of node 3.
	n.node(4).delete()
	n.wantWrites()
	n.createNode(4)
	n.awaitNodes()

	n.loseVolume(3)
	n.sh("mkdir claims/data-town-node3-0; mv snapshot claims/data-town-node3-0/node")
	old := n.createNode(3)
	old.run()
	n.until(`"votes_forgotten":true`, func() string { return old.request("/v1/status", "") })
	n.until("200 OK", func() string { return old.request("/readyz", "") })
	n.contains(old.probe(old.main.ReadinessProbe), "503", "does not vote")

	n.loseVolume(3)
	empty := n.createNode(3)
	n.wantWrites()
	remedy := n.manual("A lost volume", "sh")
	for command := range strings.Lines(remedy) {
		empty.wantWaiting(command)
	}
	n.operate(remedy)
	n.awaitNodes()
	n.operate(n.manual("Update the gateway's Secret", "sh"))
	n.sh("tar -tf secrets/town-clients/clients.tar ./epochs")
	n.rollGateways()
	n.node(1).delete() // the quorum now needs the recovered node
	n.wantWrites()
	n.wantServingNode(3)
}

func TestFourLostVolumes(t *testing.T) {
	n := install(t)
	n.seed()
	n.sh(`juno shell --connect town --as bank -c 'Open "last"'`)
	n.until("200 OK", func() string { return n.node(1).request("/v1/accounts/last", "") })
	running := n.objects
	n.objects = n.render(chartPath, "-f values.yaml --set 'maintenance={1}'")
	n.node(1).delete()
	n.createNode(1).wantWaiting("is stopped")
	n.operate(n.manual("Copy a stopped node", "sh") + "juno archive copy1 --to vault; rm -r copy1")
	n.objects = running

	for _, number := range allNodes {
		n.loseVolume(number)
	}
	for _, number := range allNodes {
		n.createNode(number).wantWaiting("juno recover")
	}
	// Not even the commands of the installation can start the old identity again.
	n.refused(n.manual("Seed the volumes", "sh"), "was not seeded")
	n.sh(`test -z "$(find . -name node.key)"`)

	n.operate("SOURCE=vault\n" + n.manual("Lost quorum", "sh"))
	n.operate(n.manual("Update the gateway's Secret", "sh"))
	n.seed()
}

func TestUpgradeOfReleasedChart(t *testing.T) {
	n := newNamespace(t)
	n.objects = n.render(releasedPath, "--set image.tag=0.5.0")
	n.noteToken(n.sh("juno token app submit > tokens"))
	released := fmt.Sprintf("juno() { command %q \"$@\"; }\n", n.program("juno:0.5.0"))
	n.operate(released + n.notes(releasedPath, ""))
	for _, number := range allNodes {
		n.createNode(number)
	}
	n.awaitNodes()
	n.rollGateways()
	n.sh(`juno shell --connect town --as bank -c 'Open "a0"'`)
	n.writes++

	n.objects = n.render(chartPath, "-f values.yaml --set gateway.image.tag=0.5.0")
	n.rollGateways()
	n.rollNodes()
	n.objects = n.render(chartPath, "-f values.yaml")
	n.rollGateways()

	// The founding Secret is still there, and is not used.
	n.loseVolume(2)
	empty := n.createNode(2)
	n.wantWrites()
	empty.wantWaiting("juno node recover")
}
