package awstest

import (
	"errors"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"

	"juno/internal/sys/ports"
	"juno/internal/test/testcluster"
)

// StartMinIO runs the MinIO program from PATH on loopback, and creates the given buckets. The
// server contacts no other host.
func StartMinIO(buckets ...string) (address *url.URL, stop func(), err error) {
	free, err := ports.Free(1)
	if err != nil {
		return nil, nil, err
	}
	address = &url.URL{Scheme: "http", Host: free}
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
	err = testcluster.Until("MinIO at "+free, func() bool {
		answer, err := http.Get(address.String() + "/minio/health/cluster")
		if err != nil {
			return false
		}
		defer answer.Body.Close()
		return answer.StatusCode == http.StatusOK
	})
	if err != nil {
		stop()
		return nil, nil, err
	}
	return address, stop, nil
}
