// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/call/call_figures.h"

#include <utility>

namespace raftarium::rpc {
namespace {

// Of Prometheus' library for Go, which etcd leaves as they are.
const std::vector<double> kHandlingBounds = {.005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10};

}  // namespace

CallFigures::CallFigures(const MethodTable& methods, bool handlingTimes) {
    const std::vector<const Method*> all = methods.all();
    m_methods.resize(all.size());
    for (const Method* method : all) {
        auto figures = std::make_unique<PerMethod>();
        figures->method = method;
        if (handlingTimes) figures->handling = std::make_unique<node::Histogram>(kHandlingBounds);
        m_methods[method->number] = std::move(figures);
    }
}

void CallFigures::started(const Method& method, const CallInfo& info) {
    of(method).started.add();
    PerVersion& version =
        versionOf(info.clientApiVersion.empty() ? "unknown" : std::string_view(info.clientApiVersion));
    (method.kind == MethodKind::unary ? version.unary : version.stream).add();
}

void CallFigures::handled(const Method& method, StatusCode code, base::Nanoseconds took) {
    PerMethod& figures = of(method);
    figures.handled[static_cast<std::size_t>(code)].add();
    if (figures.handling) figures.handling->observeNs(took);
}

CallFigures::PerVersion& CallFigures::versionOf(std::string_view version) {
    const std::size_t count = m_versionCount.load(std::memory_order_relaxed);
    for (std::size_t i = 0; i < count; ++i) {
        if (m_versions[i].version == version) return m_versions[i];
    }
    // The last place is for all that follow.
    if (count == kMaxVersions) return m_versions[kMaxVersions - 1];
    m_versions[count].version = count == kMaxVersions - 1 ? kOtherVersions : version;
    m_versionCount.store(count + 1, std::memory_order_release);
    return m_versions[count];
}

std::vector<const CallFigures::PerVersion*> CallFigures::versions() const {
    std::vector<const PerVersion*> out;
    const std::size_t count = m_versionCount.load(std::memory_order_acquire);
    for (std::size_t i = 0; i < count; ++i) out.push_back(&m_versions[i]);
    return out;
}

}  // namespace raftarium::rpc
