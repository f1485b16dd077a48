// Package awstest keeps tests away from the developer's AWS settings, from Amazon, and from
// instance metadata. Every test that can open an s3:// address uses it.
//
// AWS's loader falls back from the environment to the shared files and then to the machine's role,
// and without an endpoint requests go to Amazon. So a test that forgets a variable must find a
// harmless value there.
package awstest

import (
	"os"
	"strings"
)

// The static credentials of tests.
const (
	AccessKey = "juno-test"
	SecretKey = "juno-test-secret"
)

// Environment returns static credentials and a loopback endpoint, and turns off the shared files
// and instance metadata. A test with a server replaces AWS_ENDPOINT_URL.
func Environment() []string {
	return []string{
		"AWS_EC2_METADATA_DISABLED=true", "AWS_ENDPOINT_URL=http://127.0.0.1:0",
		"AWS_ACCESS_KEY_ID=" + AccessKey, "AWS_SECRET_ACCESS_KEY=" + SecretKey,
		"AWS_REGION=us-east-1",
		"AWS_CONFIG_FILE=" + os.DevNull, "AWS_SHARED_CREDENTIALS_FILE=" + os.DevNull,
	}
}

// Isolate replaces all AWS variables of this process with Environment. Call it in TestMain.
func Isolate() {
	for _, variable := range os.Environ() {
		if name, _, _ := strings.Cut(variable, "="); strings.HasPrefix(name, "AWS_") {
			_ = os.Unsetenv(name) // the names are valid
		}
	}
	for _, variable := range Environment() {
		name, value, _ := strings.Cut(variable, "=")
		_ = os.Setenv(name, value)
	}
}
