// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// kubernetesFields() decodes a protobuf message by its descriptor, into the fields that kube-apiserver returns as JSON.
#pragma once

#include "cluster/inspect/values/field_builder.h"
#include "cluster/inspect/values/kubernetes_schemas.h"

namespace raftarium::inspect::values {

// Fields keep their stored order. A field that does not fit the descriptor is named by its number, unless it is empty.
Fields kubernetesFields(std::string_view message, const google::protobuf::Descriptor& type,
                        const KubernetesSchemas& schemas, DecodeContext& context);

}  // namespace raftarium::inspect::values
