// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What each kind of message is called: "vote request".
#pragma once

#include "cluster/common/base/text.h"
#include "cluster/observe/event.h"

namespace raftarium::observe {

base::Text nameOf(MessageKind kind);
base::Text nameOf(const Message& message);  // this also tells a pre-vote from a vote

}  // namespace raftarium::observe
