//go:build linux

package postgres

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	"juno/internal/test/testenv"
)

// program is a running program of the directory programs. It reads the name of a scenario from
// standard input, runs it, and prints one line of JSON: the result, with the class and SQLSTATE in
// place of an exception. Before that it prints "#" and the message of each exception. If it prints
// "cut", it waits for a line, which says that its connections are broken.
type program struct {
	name    string
	command *exec.Cmd
	input   io.WriteCloser
	output  *bufio.Scanner
	stderr  strings.Builder
	proxy   *proxy
}

func startProgram(t *testing.T, c *client, s *server, database string) *program {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), clientTime)
	p := &program{name: c.name, proxy: startProxy(t, net.JoinHostPort(s.host, s.port))}
	p.command = exec.CommandContext(ctx, c.program[0], c.program[1:]...)
	var front server
	front.host, front.port, _ = net.SplitHostPort(p.proxy.listener.Addr().String())
	p.command.Env = front.environment(database, "owner")
	p.command.Stderr, p.command.WaitDelay = &p.stderr, time.Second
	output, err := p.command.StdoutPipe()
	if err == nil {
		p.input, err = p.command.StdinPipe()
	}
	if err == nil {
		err = p.command.Start()
	}
	t.Cleanup(func() {
		cancel()
		_ = p.command.Wait() // it is killed
		if t.Failed() {
			t.Logf("%s said\n%s", c.name, last(p.stderr.String(), 6000))
		}
	})
	if absent(err, "") {
		testenv.Missing(t, c.name)
	}
	if err != nil {
		t.Fatal(err)
	}
	p.output = bufio.NewScanner(output)
	return p
}

// run returns the result of a scenario, and the messages of its exceptions.
func (p *program) run(t *testing.T, scenario string) (result, messages string) {
	t.Helper()
	_, _ = fmt.Fprintln(p.input, scenario) // a program that has ended prints nothing
	for p.output.Scan() {
		switch line := p.output.Text(); {
		case strings.HasPrefix(line, "#"):
			messages += line + "\n"
		case line == "cut":
			p.proxy.cut()
			_, _ = fmt.Fprintln(p.input)
		default:
			return line, messages
		}
	}
	err := p.command.Wait()
	if absent(err, p.stderr.String()) {
		testenv.Missing(t, p.name)
	}
	t.Fatalf("%s: the program ended: %v", scenario, err)
	return "", ""
}

// proxy passes connections on to a server, until they are cut.
type proxy struct {
	listener net.Listener
	mu       sync.Mutex
	servers  []*net.TCPConn
	open     sync.WaitGroup // connections that the server has not closed
}

func startProxy(t *testing.T, address string) *proxy {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	p := &proxy{listener: listener}
	t.Cleanup(func() { listener.Close() })
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			p.pass(client, address)
		}
	}()
	return p
}

func (p *proxy) pass(client net.Conn, address string) {
	conn, err := net.Dial("tcp", address)
	if err != nil {
		client.Close()
		return
	}
	server := conn.(*net.TCPConn)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.servers = append(p.servers, server)
	go func() {
		_, _ = io.Copy(server, client)
		_ = server.CloseWrite()
	}()
	p.open.Go(func() {
		_, _ = io.Copy(client, server)
		client.Close()
		server.Close()
	})
}

// cut breaks all connections, and returns when the server has closed its ends of them.
func (p *proxy) cut() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, server := range p.servers {
		_ = server.CloseWrite() // it may be closed already
	}
	p.open.Wait()
}
