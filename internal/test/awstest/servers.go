package awstest

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"juno/internal/sys/ports"
	"juno/internal/test/testcluster"
)

// This file runs real stores from PATH, which .ci/setup services installs. They listen only on
// loopback, and contact no other host.

// StartMinIO runs MinIO with one disk, and creates the given buckets.
func StartMinIO(buckets ...string) (address *url.URL, stop func(), err error) {
	return startMinIO([]string{"data"}, []string{"data"}, buckets)
}

// StartMinIOPools runs MinIO with two server pools of four disks, and creates the given buckets.
// Such a server lets two simultaneous uploads create one name.
func StartMinIOPools(buckets ...string) (address *url.URL, stop func(), err error) {
	var disks []string
	for i := range 8 {
		disks = append(disks, fmt.Sprint("disk", i+1))
	}
	return startMinIO([]string{"disk{1...4}", "disk{5...8}"}, disks, buckets)
}

func startMinIO(pools, disks, buckets []string) (*url.URL, func(), error) {
	free, err := ports.Free(1)
	if err != nil {
		return nil, nil, err
	}
	address := &url.URL{Scheme: "http", Host: free}
	server := exec.Command("minio", append([]string{"server", "--quiet", "--address", free},
		pools...)...)
	server.Stderr = os.Stderr
	server.Env = []string{
		"MINIO_ROOT_USER=" + AccessKey, "MINIO_ROOT_PASSWORD=" + SecretKey, "MINIO_UPDATE=off",
		"MINIO_BROWSER=off", "MINIO_CALLHOME_ENABLE=off", "MINIO_CI_CD=on",
	}
	stop, err := start(server, func() bool {
		return succeeds(http.MethodGet, address.String()+"/minio/health/cluster", "")
	})
	if err != nil {
		return nil, nil, err
	}
	// A bucket is a folder on every disk. MinIO formats only disks that are empty.
	for _, disk := range disks {
		for _, name := range buckets {
			if err := os.Mkdir(filepath.Join(server.Dir, disk, name), 0o700); err != nil {
				stop()
				return nil, nil, err
			}
		}
	}
	return address, stop, nil
}

// StartSeaweedFS runs a version of SeaweedFS, such as "4.18", and creates a bucket.
func StartSeaweedFS(version, bucket string) (address *url.URL, stop func(), err error) {
	services := []string{"master", "volume", "filer", "s3"}
	free, err := ports.Free(2 * len(services))
	if err != nil {
		return nil, nil, err
	}
	host, first, _ := net.SplitHostPort(free)
	port, _ := strconv.Atoi(first)
	server := exec.Command("weed-"+version, "server", "-dir=.", "-ip="+host, "-ip.bind="+host,
		"-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=64",
		"-volume.max=100", "-filer", "-filer.localSocket=filer.sock", "-s3", "-s3.ip.bind="+host,
		"-s3.localSocket=s3.sock", "-s3.port.iceberg=0")
	at := map[string]*url.URL{}
	for i, name := range services {
		at[name] = &url.URL{Scheme: "http", Host: fmt.Sprint(host, ":", port+2*i)}
		server.Args = append(server.Args, fmt.Sprintf("-%s.port=%d", name, port+2*i),
			fmt.Sprintf("-%s.port.grpc=%d", name, port+2*i+1))
	}
	// A bucket is a folder of the filer, and the first file there allocates its volumes.
	file := at["filer"].String() + "/buckets/" + bucket + "/ready"
	stop, err = start(server, func() bool {
		return succeeds(http.MethodGet, at["s3"].String()+"/healthz", "") &&
			succeeds(http.MethodPut, file, "ready")
	})
	return at["s3"], stop, err
}

// start runs a server in a temporary folder, with the credentials of tests, until it is ready.
func start(server *exec.Cmd, ready func() bool) (stop func(), err error) {
	if server.Dir, err = os.MkdirTemp("", "juno-store-*"); err != nil {
		return nil, err
	}
	server.Env = append(append(server.Env, Environment()...), "HOME="+server.Dir,
		"TMPDIR="+server.Dir, "PATH="+os.Getenv("PATH"))
	if err := server.Start(); err != nil {
		return nil, errors.Join(err, os.RemoveAll(server.Dir))
	}
	stop = func() { _, _, _ = server.Process.Kill(), server.Wait(), os.RemoveAll(server.Dir) }
	if err := testcluster.Until(server.Args[0], ready); err != nil {
		stop()
		return nil, err
	}
	return stop, nil
}

func succeeds(method, address, body string) bool {
	request, err := http.NewRequest(method, address, strings.NewReader(body))
	if err != nil {
		return false
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return false
	}
	defer response.Body.Close()
	return response.StatusCode/100 == 2
}
