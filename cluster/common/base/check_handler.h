// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This hook lets programs that search for failing checks (tools/mutant) continue after a check fails.
#pragma once

namespace raftarium::base {

// The handler runs before a failed check is printed. If it throws, the process continues. Null removes it.
void setCheckHandler(void (*handler)());

}  // namespace raftarium::base
