# SPDX-License-Identifier: Apache-2.0
# This script lists what the Go sources of the Kubernetes API say about JSON, which the .proto files do not record.
# File names must be relative to the folder that contains k8s.io. KubernetesSchemas reads the output:
#   package k8s.io.api.apps.v1
#   apiVersion apps/v1
#   type DeploymentSpec
#   1 replicas pe     (field number, JSON name or nothing if inlined, flags: p pointer, e omitempty, z omitzero)

function tag(key) {
  if (!match($0, key ":\"[^\"]*\"")) return ""
  return substr($0, RSTART + length(key) + 2, RLENGTH - length(key) - 3)
}

FNR == 1 {
  folder = FILENAME
  sub(/\/[^\/]*$/, "", folder)
  version = folder
  sub(/.*\//, "", version)
  gsub(/\//, ".", folder)
  if (folder != package) print "package", folder
  package = folder
}

/^const GroupName = / && package ~ /^k8s\.io\.api\./ {
  split($0, quoted, "\"")
  print "apiVersion", (quoted[2] == "" ? "" : quoted[2] "/") version
}

/^type [A-Za-z0-9]+ struct ?\{/ { print "type", $2 }

/^\t[A-Za-z].*`.*protobuf:"/ && tag("json") != "" {
  split(tag("protobuf"), protobuf, ",")
  split(tag("json"), json, ",")
  flags = ($2 ~ /^\*/ ? "p" : "") (tag("json") ~ /,omitempty/ ? "e" : "") (tag("json") ~ /,omitzero/ ? "z" : "")
  print protobuf[2], json[1], flags
}
