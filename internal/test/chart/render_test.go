package chart

import (
	"encoding/json"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"
)

// object has the fields that the tests use, of any kind of object, such as StatefulSet/town-node1.
type object struct {
	Kind     string
	Metadata struct{ Name string }
	Data     map[string]string
	Spec     struct {
		Replicas             int
		Template             struct{ Spec podSpec }
		VolumeClaimTemplates []object
	}
	json string // all fields, in alphabetical order
}

type podSpec struct {
	InitContainers, Containers []container
	Volumes                    []struct {
		Name      string
		Secret    *struct{ SecretName string }
		ConfigMap *struct{ Name string }
	}
}

type container struct {
	Name, Image   string
	Command, Args []string
	Env           []struct{ Name, Value string }
	VolumeMounts  []struct{ Name, MountPath string }
	Ports         []struct {
		Name          string
		ContainerPort int
	}
	StartupProbe, LivenessProbe, ReadinessProbe probe
}

type probe struct {
	HTTPGet struct{ Path, Port, Scheme string }
}

// render returns the objects of the release town, by kind and name. It contacts no cluster.
func (w *workstation) render(chart, flags string) map[string]object {
	w.Helper()
	w.sh("helm template town " + chart + " -n books " + flags + " > rendered.yaml")
	objects := map[string]object{}
	for document := range strings.SplitSeq(w.read("rendered.yaml"), "\n---\n") {
		var fields any
		w.must(yaml.Unmarshal([]byte(document), &fields))
		text, err := json.Marshal(fields)
		w.must(err)
		o := object{json: string(text)}
		w.must(json.Unmarshal(text, &o))
		objects[o.Kind+"/"+o.Metadata.Name] = o
	}
	return objects
}

// notes returns the commands of NOTES.txt, which helm template omits unless an object has them.
func (w *workstation) notes(chart, flags string) string {
	w.write(chart+"/templates/notes.yaml", `kind: ConfigMap
metadata: { name: notes }
data: { text: {{ include (print .Template.BasePath "/NOTES.txt") . | toJson }} }`)
	text := w.render(chart, flags)["ConfigMap/notes"].Data["text"]
	var commands strings.Builder
	for _, line := range regexp.MustCompile(`(?m)^  (.*)`).FindAllStringSubmatch(text, -1) {
		commands.WriteString(withoutNamespace(line[1]) + "\n")
	}
	return commands.String()
}

func withoutNamespace(commands string) string {
	return strings.ReplaceAll(commands, "kubectl -n books ", "kubectl ")
}
