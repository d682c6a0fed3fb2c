// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These functions name sources and facets in English, for the command line.
#pragma once

#include "cluster/observe/event.h"

#include <string>

namespace raftarium::observe {

const char* sourceName(Source source);

// "polled: role, commit index; unknown: vote, log, …"
std::string evidenceText(const Evidence& evidence);

}  // namespace raftarium::observe
