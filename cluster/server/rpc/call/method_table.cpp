// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/call/method_table.h"

#include "cluster/common/base/check.h"

#include <algorithm>
#include <utility>

namespace raftarium::rpc {

std::string_view Method::service() const { return std::string_view(path).substr(1, path.rfind('/') - 1); }

std::string_view Method::name() const { return std::string_view(path).substr(path.rfind('/') + 1); }

void MethodTable::add(Method method) {
    RAFTARIUM_CHECK((method.kind == MethodKind::unary) == (method.handle != nullptr));
    RAFTARIUM_CHECK((method.kind != MethodKind::unary) == (method.open != nullptr));
    auto owned = std::make_unique<Method>(std::move(method));
    owned->number = m_methods.size();
    const std::string_view path = owned->path;
    RAFTARIUM_CHECK(m_methods.emplace(path, std::move(owned)).second);
}

const Method* MethodTable::find(std::string_view path) const {
    const auto found = m_methods.find(path);
    return found == m_methods.end() ? nullptr : found->second.get();
}

bool MethodTable::hasService(std::string_view service) const {
    return std::any_of(m_methods.begin(), m_methods.end(),
                       [service](const auto& entry) { return entry.second->service() == service; });
}

CallStatus MethodTable::admit(const Method& method, const CallInfo& info) const {
    try {
        return m_gate ? m_gate(method, info) : CallStatus();
    } catch (...) {
        return reportCurrentException();
    }
}

void MethodTable::handle(UnaryCall& call) const {
    UnaryGuard::run(call, [&] {
        if (m_runner)
            m_runner(call);
        else
            call.info().method->handle(call);
    });
}

std::vector<const Method*> MethodTable::all() const {
    std::vector<const Method*> out;
    for (const auto& [path, method] : m_methods) out.push_back(method.get());
    std::sort(out.begin(), out.end(), [](const Method* a, const Method* b) { return a->path < b->path; });
    return out;
}

}  // namespace raftarium::rpc
