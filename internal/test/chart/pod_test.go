package chart

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"juno/internal/sys/launch"
)

// workingDirectory is that of deploy/Dockerfile.
const workingDirectory = "/var/lib/juno"

// pod runs the containers of one pod, such as town-node1-0, one after the other.
type pod struct {
	*namespace
	name    string
	main    container
	next    []container       // those that have not started
	volumes map[string]string // directories, by name
	process *launch.Process
	log     string // of process
}

// createPod mounts the volumes of a pod, and starts its first container.
func (n *namespace) createPod(name string, owner object) *pod {
	spec := owner.Spec.Template.Spec
	p := &pod{
		namespace: n, name: name, main: spec.Containers[0], volumes: map[string]string{},
		next: slices.Concat(spec.InitContainers, spec.Containers),
	}
	for _, claim := range owner.Spec.VolumeClaimTemplates {
		p.volumes[claim.Metadata.Name] = n.path("claims", claim.Metadata.Name+"-"+name)
		n.must(os.MkdirAll(p.volumes[claim.Metadata.Name], 0o700))
	}
	for _, v := range spec.Volumes {
		dir := filepath.Join("pods", name, v.Name)
		p.volumes[v.Name] = n.path(dir)
		switch {
		case v.Secret != nil:
			n.must(os.CopyFS(n.path(dir), os.DirFS(n.path("secrets", v.Secret.SecretName))))
		case v.ConfigMap != nil:
			for file, text := range n.objects["ConfigMap/"+v.ConfigMap.Name].Data {
				n.write(filepath.Join(dir, file), text)
			}
		default:
			n.must(os.MkdirAll(n.path(dir), 0o700))
		}
	}
	n.pods[name] = p
	p.startNext()
	return p
}

// entry returns a script that runs its arguments in a container: with its environment, and with
// its mount paths and ports replaced.
func (p *pod) entry(c container) string {
	var script strings.Builder
	mounts := map[string]string{}
	for _, m := range c.VolumeMounts {
		mounts[m.MountPath] = p.volumes[m.Name]
	}
	fmt.Fprintf(&script, "cd %q\nexport TMPDIR=%q\n", mounts[workingDirectory],
		cmp.Or(mounts["/tmp"], p.path("read-only")))
	for _, v := range c.Env {
		fmt.Fprintf(&script, "export %s=%q\n", v.Name, v.Value)
	}
	delete(mounts, "/tmp") // the other volumes may be below the real one
	for _, path := range slices.Sorted(maps.Keys(mounts)) {
		fmt.Fprintf(&script, "set -- \"${@/%q/%q}\"\n", path, mounts[path])
	}
	for _, port := range c.Ports {
		fmt.Fprintf(&script, "set -- \"${@/0.0.0.0:%d/%s}\"\n", port.ContainerPort,
			p.address(p.name, port.Name))
	}
	return script.String() + `exec "$@"`
}

func (p *pod) startNext() {
	c := p.next[0]
	p.next = p.next[1:]
	base := filepath.Join("pods", p.name, c.Name)
	p.write(base+".sh", p.entry(c))
	if c.Command == nil {
		c.Command = []string{p.program(c.Image)}
	}
	command := p.command(". " + base + ".sh")
	command.Args = slices.Concat(command.Args, []string{c.Name}, c.Command, c.Args)
	p.log = base + ".log"
	p.process = p.start(command, p.log)
}

// run waits for the init containers to succeed, and starts the main one.
func (p *pod) run() {
	p.Helper()
	for len(p.next) > 0 {
		p.must(p.process.Wait())
		p.startNext()
	}
}

// wantWaiting requires that the init container prints a message and keeps running.
func (p *pod) wantWaiting(message string) {
	p.Helper()
	p.until(message, func() string { return withoutNamespace(p.read(p.log)) })
	if len(p.next) == 0 || !p.process.Running() {
		p.Fatalf("%s does not wait", p.name)
	}
}

func (p *pod) awaitReady() {
	p.Helper()
	for _, each := range []probe{p.main.StartupProbe, p.main.LivenessProbe, p.main.ReadinessProbe} {
		p.until("200 OK", func() string { return p.probe(each) })
	}
}

func (p *pod) probe(which probe) string { return p.send(which, "", "") }

// request sends a request with the application's token, or to a node with the token of Prometheus.
// A body makes it a POST.
func (p *pod) request(path, body string) string {
	target := p.main.LivenessProbe
	target.HTTPGet.Path = path
	if strings.HasPrefix(p.name, "town-node") {
		return p.send(target, p.read("secrets/town-metrics/token"), body)
	}
	return p.send(target, p.token, body)
}

// send returns the status and the body of the response, or the error.
func (p *pod) send(target probe, token, body string) string {
	if !p.process.Running() {
		p.Fatalf("%s has ended: %s", p.name, p.read(p.log))
	}
	get, method := target.HTTPGet, http.MethodGet
	if body != "" {
		method = http.MethodPost
	}
	url := cmp.Or(get.Scheme, "HTTP") + "://" + p.address(p.name, get.Port) + get.Path
	r, err := http.NewRequest(method, url, strings.NewReader(body))
	p.must(err)
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
		r.Header.Set("Content-Type", "application/json")
	}
	response, err := p.client.Do(r)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	p.must(err)
	return response.Status + " " + string(text)
}

// delete stops the pod, and removes all volumes but its claim.
func (p *pod) delete() {
	p.Helper()
	if err := p.process.Stop(); len(p.next) == 0 {
		p.must(err)
	} else if _, failed := errors.AsType[*exec.ExitError](err); !failed {
		p.Fatalf("the init container must fail when it is stopped; got %v", err)
	}
	p.must(os.RemoveAll(p.path("pods", p.name)))
	delete(p.pods, p.name)
}
