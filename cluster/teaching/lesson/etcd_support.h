// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions decide whether a lesson can run on real etcd. It can if it needs no control and no facts beyond those
// that the proxy provides.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/teaching/lesson/lesson.h"

#include <optional>
#include <string>

namespace raftarium::lesson {

// Returns the first thing in the lesson that etcd does not support, or nothing if the lesson can run on etcd.
std::optional<base::Text> whyNotOnEtcd(const Lesson& lesson);

// Makes the lesson's cluster run etcd, unless the lesson already shows etcd beside it. `program` is the path of etcd,
// or empty for the one on the PATH.
base::Status useEtcd(Lesson& lesson, const std::string& program);

// Returns the options for the etcd cluster of a side-by-side lesson. `first` describes the lesson's own cluster.
control::CreateOptions etcdClusterBeside(control::CreateOptions first);

}  // namespace raftarium::lesson
