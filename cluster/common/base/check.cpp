// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/check.h"

#include "cluster/common/base/check_handler.h"

#include <cstdio>
#include <cstdlib>

namespace raftarium::base {
namespace {

void (*checkHandler)() = nullptr;

}  // namespace

void setCheckHandler(void (*handler)()) { checkHandler = handler; }

void checkFailed(const char* file, int line, const char* expression, std::string_view detail) {
    if (checkHandler != nullptr) checkHandler();
    std::fprintf(stderr, "%s:%d: check failed: %s%s%.*s\n", file, line, expression, detail.empty() ? "" : ": ",
                 static_cast<int>(detail.size()), detail.data());
    std::fflush(stderr);
    std::abort();
}

}  // namespace raftarium::base
