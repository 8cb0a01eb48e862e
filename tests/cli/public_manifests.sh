#!/usr/bin/env bash
# Manifests run as public projects ship them. The files come from the sources pinned in web/toolchain/versions.sh.
set -u
. "$(dirname "${BASH_SOURCE[0]}")/expect.bash"

# project NAME: the files that follow lie in its source.
project() { folder="$(web/toolchain/setup.sh sources "$1")" || exit 1; }

# runs FILE PODS OBJECT...: no claim breaks, also after the scenario's power cut at 60 s. Just before it, the cluster has so many
# pods, and no other workloads and Services than these. Each is "NAMESPACE KIND/NAME STATE", with the state that the file asks for.
runs() {
  local file="$folder/$1" pods="$2"; shift 2
  status 0 "$NETSPLIT" run "$file"
  says out "holds     One Pod For Each Identity"
  says out "n1           down"
  status 0 "$NETSPLIT" kubectl "$file" --at 59s get all -A
  awk '$2 ~ /^pod\// { pods++; split($3, ready, "/"); if ($4 != "Completed" && ready[1] != ready[2]) print $2, "is not ready" }
       $2 ~ /^(deployment|statefulset)\./ { print $1, $2, $3 }
       $2 ~ /^daemonset\./ { print $1, $2, $5 "/" $3 }
       $2 ~ /^(service\/|job\.)/ { print $1, $2, $4 }
       END { print pods + 0, "pods" }' "$work/out" | sed -E 's#\.(apps|batch)/#/#' | sort >"$work/found"
  printf '%s\n' "$pods pods" "$@" | sort | diff - "$work/found" || fail "$file: < was expected, > was found"
}

# removed FILE KIND VERSION: Kubernetes has not served that version since 1.16, and refuses the file, too.
removed() {
  status 2 "$NETSPLIT" run "$folder/$1"
  says err "no matches for kind \"$2\" in version \"$3\"; expected \"apps/v1\""
}

project patroni
runs kubernetes/patroni_k8s.yaml 3 "default statefulset/patronidemo 3/3" \
  "default service/patronidemo"{" 5432","-repl 5432","-config <none>"}
runs kubernetes/citus_k8s.yaml 7 "default statefulset/citusdemo-"{"0 3/3","1 2/2","2 2/2"} \
  "default service/citusdemo-"{0,1,2,workers}" 5432" "default service/citusdemo-"{0,1,2}"-config <none>"

project kubernetes-python
runs examples/yaml_dir/nginx-deployment.yaml 3 "default deployment/nginx-deployment 3/3"
runs examples/yaml_dir/pi-job.yaml 1 "default job/pi 1/1"
runs examples/yaml_dir/configmap-demo-pod.yml 1
runs examples/notebooks/docker/jupyter.yml 1 "default service/jupyter 80"

project redis-exporter
runs contrib/k8s-redis-and-exporter-deployment.yaml 1 "redis deployment/redis 1/1"

project elasticsearch-exporter
runs examples/kubernetes/deployment.yml 1 "default deployment/elastic-exporter 1/1"

project rekor
runs config/rekor.yaml 3 "rekor-system deployment/rekor-server 3/3" "rekor-system service/rekor-server 80"

project trillian
runs examples/deployment/kubernetes/etcd-deployment.yaml 1 "default deployment/trillian-etcd-operator 1/1"
removed examples/deployment/kubernetes/mysql/galera.yaml StatefulSet apps/v1beta1
removed deployment/log-deployment.yaml Deployment extensions/v1beta1
removed deployment/etcd-deployment.yaml Deployment extensions/v1beta1

# One DaemonSet is for the nodes of the control plane, and the cluster has only workers.
project kubernetes-split-yaml
collector=collectorforkubernetes
runs testdata/$collector.yaml 4 "$collector daemonset/$collector"{" 3/3","-master 0/0"} "$collector deployment/$collector-addon 1/1"
exit "$failures"
