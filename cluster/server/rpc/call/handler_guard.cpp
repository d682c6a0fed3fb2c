// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/call/handler_guard.h"

#include <cstdio>
#include <exception>
#include <string>

namespace raftarium::rpc {
namespace {

thread_local UnaryGuard* innermostGuard = nullptr;

}  // namespace

CallStatus reportCurrentException() {
    std::string text = "internal error while handling the request: ";
    try {
        throw;
    } catch (const std::exception& error) {
        text += error.what();
    } catch (...) {
        text += "unknown exception";
    }
    std::fprintf(stderr, "%s\n", text.c_str());
    return {StatusCode::internal, std::move(text)};
}

UnaryGuard::UnaryGuard(UnaryCall& call) : m_call(&call), m_outer(std::exchange(innermostGuard, this)) {}

UnaryGuard::~UnaryGuard() { innermostGuard = m_outer; }

void UnaryGuard::release(const UnaryCall& call) {
    for (UnaryGuard* guard = innermostGuard; guard != nullptr; guard = guard->m_outer)
        if (guard->m_call == &call) guard->m_call = nullptr;
}

}  // namespace raftarium::rpc
