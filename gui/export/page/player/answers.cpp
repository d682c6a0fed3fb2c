// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements the Session queries that return JSON.
#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/observe/causes/put_trail.h"
#include "cluster/observe/causes/why.h"
#include "cluster/observe/feed/sentences.h"
#include "cluster/observe/storage/store_model.h"
#include "gui/export/page/player/json.h"
#include "gui/export/page/player/session.h"
#include "gui/session/models/text/role_text.h"
#include "gui/session/models/text/say.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>
#include <variant>

namespace raftarium::player {

namespace {

using observe::Facet;
using observe::KeyChanged;
using observe::PutStep;

constexpr std::size_t kKeysMost = 500;
constexpr std::size_t kLooksMost = 400'000;
constexpr std::size_t kShownBytes = 120;  // of a key or value

void addNode(Json& json, const observe::ClusterState& state, const Member& member) {
    json.open('{').add("id", base::hexId(member.id)).add("name", member.name);
    if (const observe::NodeState* node = state.node(member.id)) {
        const bool hasRole = node->has(Facet::role), hasLog = node->has(Facet::log);
        const bool hasApplied = node->has(Facet::appliedIndex);
        json.addIf(hasRole, "role", gui::roleWord(node->role).toStdString());
        json.add("process", gui::processWord(node->process).toStdString()).add("known", node->known);
        json.addIf(hasRole, "term", node->term).addIf(hasRole, "leader", base::hexId(node->leader));
        json.addIf(node->has(Facet::vote), "vote", base::hexId(node->votedFor));
        json.addIf(hasApplied, "revision", node->revision);
        json.addIf(hasLog, "first", node->log.firstIndex).addIf(hasLog, "last", node->log.lastIndex);
        json.addIf(node->has(Facet::durableIndex), "disk", node->log.durableIndex);
        json.addIf(node->has(Facet::commitIndex), "commit", node->log.commitIndex);
        json.addIf(hasApplied, "applied", node->log.appliedIndex);
    }
    json.close('}');
}

// Returns whether the line is important enough for a caption. The page omits writes if there are very many.
bool isHeadline(const observe::FeedLine& line) {
    using observe::Say;
    static constexpr Say kOthers[] = {Say::slowSync, Say::refusedVoted, Say::refusedLog,    Say::heardAgain,
                                      Say::silent,   Say::eventsLost,   Say::eventsSampled, Say::actionTaken,
                                      Say::paceSet,  Say::protocolSet,  Say::caughtUp,      Say::electionLost};
    return std::none_of(std::begin(kOthers), std::end(kOthers),
                        [&line](Say say) { return line.text.pattern == observe::templateOf(say); });
}

// Stage describes one moment in the path of a write.
struct Stage {
    observe::TimeNs atNs = 0;
    base::Text text;
};

std::vector<Stage> stagesOf(const observe::PutTrail& trail, const observe::ClusterState& state) {
    std::vector<Stage> stages;
    const auto name = [&state](observe::NodeId id) { return state.nameOf(id); };
    const auto add = [&](PutStep step, base::TextTemplate text) {
        if (const observe::TrailInstant* instant = trail.at(step))
            stages.push_back({instant->atNs(), {text, {name(instant->node), trail.index}}});
    };
    add(PutStep::received, RAFTARIUM_TEXT("Page", "a client sends a request to {0}"));
    add(PutStep::proposed, RAFTARIUM_TEXT("Page", "{0} appends the request to its log as entry {1}"));
    add(PutStep::onDisk, RAFTARIUM_TEXT("Page", "the entry is written to {0}’s disk"));
    for (const observe::PutTrail::Carrier& one : trail.carriers) {
        stages.push_back({one.sentNs, {RAFTARIUM_TEXT("Page", "the entry is sent to {0}"), {name(one.to)}}});
        if (const auto& way = trail.decisive; way && way->node == one.to)
            stages.push_back({one.sentNs + way->outNs + way->diskNs,
                              {RAFTARIUM_TEXT("Page", "the entry is written to {0}’s disk"), {name(one.to)}}});
    }
    add(PutStep::committed,
        RAFTARIUM_TEXT("Page", "{0} commits the entry after learning that a majority has stored it"));
    add(PutStep::applied, RAFTARIUM_TEXT("Page", "{0} applies the entry to its store"));
    if (trail.answeredNs > 0)
        stages.push_back({trail.answeredNs, {RAFTARIUM_TEXT("Page", "the client receives the response"), {}}});
    add(PutStep::eventSeen, RAFTARIUM_TEXT("Page", "a watcher on {0} is notified"));
    std::stable_sort(stages.begin(), stages.end(), [](const Stage& a, const Stage& b) { return a.atNs < b.atNs; });
    return stages;
}

}  // namespace

std::string Session::state(observe::TimeNs at) {
    const observe::TimeNs now = clock(at);
    const observe::ClusterState& state = m_history.show(now);
    Json json;
    json.open('{').addIf(state.has(Facet::role), "term", state.term).add("leader", base::hexId(state.leader));
    json.addIf(state.has(Facet::commitIndex), "commit", state.commitIndex);
    json.addIf(state.has(Facet::appliedIndex), "revision", state.revision)
        .add("messages", m_history.flights(now, now).size());
    json.key("nodes").open('[');
    for (const Member& member : members(state)) addNode(json, state, member);
    return json.close(']').close('}').take();
}

std::string Session::happened() const {
    Json json;
    json.open('[');
    for (const observe::FeedLine& line : m_lines) {
        if (!isHeadline(line)) continue;
        json.open('{').add("at", line.atNs - m_beginNs).add("severity", int{line.severity});
        json.add("text", gui::say(line.text).toStdString()).close('}');
    }
    return json.close(']').take();
}

std::string Session::keys(observe::TimeNs at) {
    const observe::TimeNs now = clock(at);
    const observe::ClusterState& state = m_history.show(now);
    struct Found {
        std::int64_t revision = 0;
        std::string value;
        bool deleted = false;
    };
    std::map<std::string, Found> keys;
    m_history.visitBack(now, observe::kindSet<KeyChanged>(), kLooksMost, [&](const observe::Event& event) {
        const auto& change = std::get<KeyChanged>(event.kind);
        Found& found = keys[std::string(change.key.view())];
        if (change.main > found.revision) found = {change.main, std::string(change.value.view()), change.deleted};
        return keys.size() < kKeysMost;
    });
    // A watch does not show the keys that existed before it began.
    const bool isKnown = std::any_of(state.nodes.begin(), state.nodes.end(), [](const auto& entry) {
        const observe::NodeState& node = entry.second;
        return node.has(Facet::store) && (node.evidence.isAllReported() || node.storage.store->store.keys);
    });
    Json json;
    json.open('{').addIf(state.has(Facet::appliedIndex), "revision", state.revision);
    json.add("known", isKnown).key("keys").open('[');
    for (const auto& [key, found] : keys) {
        if (found.deleted) continue;
        json.open('{').add("key", base::byteTextEnds(key, kShownBytes));
        json.add("value", base::byteTextBegin(found.value, kShownBytes)).add("revision", found.revision).close('}');
    }
    return json.close(']').close('}').take();
}

std::string Session::write(observe::TimeNs at, std::uint64_t index) {
    const observe::TimeNs now = clock(at);
    const observe::ClusterState state = m_history.show(now);
    std::uint64_t term = 0;
    for (const auto& [id, node] : state.nodes)
        if (const observe::LogEntry* entry = node.log.find(index)) term = std::max(term, entry->term);
    const auto trail = observe::putTrail(m_history, observe::EntryRef{index, term}, now);
    if (!trail) return "null";
    Json json;
    json.open('{').add("text", trail->text).add("index", trail->index).add("term", trail->term);
    json.key("stages").open('[');
    for (const Stage& stage : stagesOf(*trail, state))
        json.open('{').add("at", stage.atNs - m_beginNs).add("text", gui::say(stage.text).toStdString()).close('}');
    return json.close(']').close('}').take();
}

std::string Session::whyNode(observe::TimeNs at, observe::NodeId id) {
    return explanation(observe::whyNode(m_history, id, clock(at)));
}

std::string Session::whySubject(observe::TimeNs at, const observe::Subject& subject) {
    return explanation(observe::whySubject(m_history, subject, clock(at)));
}

std::string Session::explanation(const observe::Why& why) const {
    if (why.empty()) return "null";
    Json json;
    json.open('{').add("text", gui::say(why.answer).toStdString()).key("stages").open('[');
    for (const observe::WhyStep& step : why.steps) {
        json.open('{').add("at", step.line.atNs - m_beginNs).add("text", gui::say(step.line.text).toStdString());
        json.add("fact", gui::say(step.fact).toStdString()).close('}');
    }
    return json.close(']').close('}').take();
}

}  // namespace raftarium::player
