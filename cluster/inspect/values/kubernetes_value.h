// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions decode a Kubernetes object as kube-apiserver stores it, and mark its secret and noisy fields.
#pragma once

#include "cluster/inspect/values/field_builder.h"
#include "cluster/inspect/values/kubernetes_schemas.h"

namespace raftarium::inspect::values {

inline constexpr std::string_view kKubernetesMagic{"k8s\0", 4};

// `context.stored` is the magic number followed by a runtime.Unknown message.
DecodedValue decodeKubernetes(DecodeContext& context, const KubernetesSchemas& schemas, bool withFields);

// Sets `folded` and `secret` in an object whose fields have either names or numbers.
void markKubernetesFields(DecodedValue& object);

}  // namespace raftarium::inspect::values
