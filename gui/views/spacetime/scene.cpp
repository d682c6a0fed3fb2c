// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/spacetime/scene.h"

#include "cluster/common/telemetry/operation_text.h"
#include "gui/kit/glyphs/node_knowledge.h"

#include <algorithm>

namespace raftarium::gui {

namespace {
namespace diagram {

using namespace observe;

struct Collect {
    DiagramScene& scene;
    const Event& event;
    const History& history;

    // A new cluster first reports each node as stopped, although none has ever run.
    bool isFirstReport() const {
        constexpr std::size_t kMaxEvents = 64;
        const std::size_t end = history.positionAt(event.atNs - 1);
        for (std::size_t position = 0; position < end; ++position)
            if (position == kMaxEvents || history.at(position).node == event.node) return false;
        return true;
    }

    void mark(DiagramScene::What what, std::uint64_t number = 0) const {
        scene.marks.push_back({what, event.node, event.atNs, number, refOf(event)});
    }
    void operator()(const WalSynced& sync) const {
        if (sync.entries > 0)
            scene.syncs.push_back({event.node, event.atNs - sync.durationNs, event.atNs, refOf(event)});
    }
    void operator()(const ClientRequest& request) const {
        const auto add = [&](DiagramScene::Way way, std::string text) {
            scene.clients.push_back({way, event.node, event.atNs, std::move(text), refOf(event)});
        };
        if (request.phase == RequestPhase::received) add(DiagramScene::Way::call, summaryOf(*request.operation));
        if (request.phase == RequestPhase::failed || !request.error.empty())  // includes a failed compare
            add(DiagramScene::Way::failure, request.error);
        else if (request.phase == RequestPhase::answered && request.revision != 0)
            add(DiagramScene::Way::answer, std::to_string(request.revision));
    }
    void operator()(const WatchDelivered& seen) const {
        scene.clients.push_back(
            {DiagramScene::Way::seen, event.node, event.atNs, std::to_string(seen.lastRevision), refOf(event)});
    }
    void operator()(const CommitAdvanced& commit) const { mark(DiagramScene::What::commit, commit.index); }
    void operator()(const RoleChanged& change) const {
        if (change.role == Role::leader) mark(DiagramScene::What::leader, change.term);
        if (change.role == Role::candidate || change.role == Role::preCandidate)
            mark(DiagramScene::What::campaign, change.term);
    }
    void operator()(const ProcessChanged& process) const {
        if ((process.state == ProcessState::stopped && !isFirstReport()) || process.state == ProcessState::paused)
            mark(DiagramScene::What::end);
        if (process.state == ProcessState::unreachable) mark(DiagramScene::What::unreachable);
        // A remote member that responds again has not necessarily restarted.
        if (process.state == ProcessState::running)
            mark(isPolled(history.live().node(event.node)) ? DiagramScene::What::reachable : DiagramScene::What::start);
    }
    void operator()(const FaultsChanged&) const { mark(DiagramScene::What::fault); }
    void operator()(const Lost& lost) const { mark(DiagramScene::What::lost, lost.count); }
    template <typename Other>
    void operator()(const Other&) const {}
};

}  // namespace diagram
}  // namespace

DiagramScene collectScene(const observe::History& history, observe::TimeNs from, observe::TimeNs to) {
    DiagramScene scene;
    scene.flights = history.flights(from, to);
    if (scene.flights.size() > DiagramScene::kFlightsMax) {
        const std::size_t step = scene.flights.size() / DiagramScene::kFlightsMax + 1;
        std::size_t kept = 0;
        for (std::size_t i = 0; i < scene.flights.size(); i += step) scene.flights[kept++] = scene.flights[i];
        scene.flights.resize(kept);
        scene.thinned = true;
    }
    const std::size_t begin = history.positionAt(from), end = history.positionAt(to);
    const std::size_t step = (end - begin) / DiagramScene::kEventsMax + 1;
    scene.thinned = scene.thinned || step > 1;
    for (std::size_t at = begin; at < end; at += step)
        std::visit(diagram::Collect{scene, history.at(at), history}, history.at(at).kind);
    return scene;
}

}  // namespace raftarium::gui
