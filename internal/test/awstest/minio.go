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
	"time"
)

// StartMinIO runs the MinIO in PATH on loopback, with these empty buckets. It contacts no other
// host.
func StartMinIO(buckets ...string) (address *url.URL, stop func(), err error) {
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, nil, err
	}
	address = &url.URL{Scheme: "http", Host: free.Addr().String()}
	_ = free.Close()
	dir, err := os.MkdirTemp("", "juno-minio-*")
	if err != nil {
		return nil, nil, err
	}
	for _, name := range buckets {
		if err := os.MkdirAll(filepath.Join(dir, "data", name), 0o700); err != nil {
			return nil, nil, errors.Join(err, os.RemoveAll(dir))
		}
	}
	server := exec.Command("minio", "server", "--quiet", "--address", address.Host, dir+"/data")
	server.Stderr = os.Stderr
	server.Env = append(Environment(), "HOME="+dir, "PATH="+os.Getenv("PATH"),
		"MINIO_ROOT_USER="+AccessKey, "MINIO_ROOT_PASSWORD="+SecretKey,
		"MINIO_UPDATE=off", "MINIO_BROWSER=off", "MINIO_CALLHOME_ENABLE=off", "MINIO_CI_CD=on")
	if err := server.Start(); err != nil {
		_ = os.RemoveAll(dir)
		return nil, nil, err
	}
	stop = func() { _, _, _ = server.Process.Kill(), server.Wait(), os.RemoveAll(dir) }
	poll := time.Tick(20 * time.Millisecond)
	for end := time.Now().Add(time.Minute); time.Now().Before(end); <-poll {
		if answer, err := http.Get(address.String() + "/minio/health/cluster"); err == nil {
			if answer.Body.Close(); answer.StatusCode == http.StatusOK {
				return address, stop, nil
			}
		}
	}
	stop()
	return nil, nil, fmt.Errorf("%s does not become ready", address)
}
