// Package chart tests the Helm chart, with the commands of docs/operate/KUBERNETES.md.
//
// With -helm, the containers and probes of the rendered pods run as processes. Directories stand
// for their volumes, and loopback ports for their addresses. With -kubernetes, the chart is
// installed on a control plane that the test starts on loopback. Neither needs a container engine,
// and neither reads the user's configuration of Helm or kubectl.
package chart
