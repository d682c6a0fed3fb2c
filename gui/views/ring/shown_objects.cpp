// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/views/ring/shown_objects.h"

#include "cluster/observe/cluster_reset.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/kit/glyphs/node_disc.h"
#include "gui/views/ring/shown_flight.h"

#include <QCoreApplication>

#include <cstdlib>

namespace raftarium::gui {
namespace shown_objects {
namespace {

using Icon = ShownObject::Icon;
using observe::Target;

QString text(const std::string& bytes) { return QString::fromStdString(bytes); }
QString fact(const Target& target, std::size_t index) {
    return index < target.facts.size() ? text(target.facts[index]) : QString();
}

QStringList factsFrom(const Target& target, std::size_t first) {
    QStringList facts;
    for (std::size_t i = first; i < target.facts.size(); ++i) facts.append(fact(target, i));
    return facts;
}

QString nodeList(const ViewInput& input, const std::vector<observe::NodeId>& ids) {
    QStringList names;
    for (const ViewNode& node : input.nodes)
        if (std::ranges::count(ids, node.id) > 0) names.append(node.name);
    return names.join(QStringLiteral(", "));
}

std::optional<ShownObject> client(const observe::ClusterState& state, const std::string& name) {
    const auto found = std::ranges::find(state.clients, name, &observe::ClientStatus::name);
    if (found == state.clients.end()) return std::nullopt;
    const ClientOutcome outcome = clientOutcome(*found, state);
    const QString node = found->node == 0 ? QString() : text(" → " + state.nameOf(found->node));
    const QString detail = outcome.detail.isEmpty() ? QString() : QStringLiteral(" · ") + outcome.detail;
    return ShownObject{Icon::person,
                       text(name) + node + QStringLiteral(" · ") + clientRequestText(*found),
                       {outcome.text + detail},
                       outcome.tone};
}

std::optional<ShownObject> message(const ViewInput& input, const Target& target) {
    const auto sent = targetMessage(input, target);
    if (!sent) return std::nullopt;
    // A pre-vote carries a term that has not begun.
    QString detail =
        (sent->kind == observe::MessageKind::preVoteRequest ? QCoreApplication::translate("Ring", "for term %1")
                                                            : QCoreApplication::translate("Ring", "sent in term %1"))
            .arg(sent->term);
    if (sent->kind == observe::MessageKind::append)
        detail = QCoreApplication::translate("Ring", "index %1")
                     .arg(rangeText(sent->firstEntry, sent->firstEntry + sent->entryCount - 1));
    else if (sent->confirmsRead)
        detail = QCoreApplication::translate("Ring", "with a ReadIndex request");
    ShownObject object{Icon::message,
                       text(target.node + " → " + input.state->nameOf(sent->to) + " · ") + messageTitle(sent->kind)};
    if (sent->term != 0) object.title += QStringLiteral(" · ") + detail;
    return object;
}

ShownObject members(const ViewInput& input) {
    const observe::Configuration& configuration = input.state->configuration;
    QStringList parts{QCoreApplication::translate("Ring", "Voters: %1").arg(nodeList(input, configuration.voters))};
    if (configuration.votersOutgoing.empty())
        parts.append(QCoreApplication::translate("Ring", "Quorum: %1 of %2")
                         .arg(configuration.voters.size() / 2 + 1)
                         .arg(configuration.voters.size()));
    else
        parts.append(
            QCoreApplication::translate("Ring", "Old voters: %1").arg(nodeList(input, configuration.votersOutgoing)));
    if (!configuration.learners.empty())
        parts.append(QCoreApplication::translate("Ring", "Learners: %1").arg(nodeList(input, configuration.learners)));
    return {Icon::settings, parts.join(QStringLiteral(" · "))};
}

std::optional<ShownObject> alarms(const observe::ClusterState& state) {
    const observe::NodeState* leader = state.node(state.leader);
    if (isDown(leader) || !leader->has(observe::Facet::internals)) return std::nullopt;
    if (leader->alarms.empty())
        return ShownObject{Icon::lock, QCoreApplication::translate("Ring", "No alarm is active"), {}, ClientTone::good};
    const bool corrupt = std::ranges::count(leader->alarms, observe::AlarmType::corrupt, &observe::Alarm::type) > 0;
    return ShownObject{
        Icon::lock,
        QCoreApplication::translate("Ring", "The %1 alarm is active").arg(text(corrupt ? "CORRUPT" : "NOSPACE")),
        {},
        ClientTone::bad};
}

ShownObject file(const Target& target) {
    const auto number = [&](std::size_t index) {
        return std::strtoll(fact(target, index).toStdString().c_str(), nullptr, 10);
    };
    QStringList keys = factsFrom(target, 2);
    if (number(1) > keys.size()) keys.append(QStringLiteral("…"));
    return {
        Icon::file,
        QCoreApplication::translate("Ring", "Backup %1 · %2").arg(text(target.name), sizeText(number(0))),
        {QCoreApplication::translate("Ring", "Keys (%1): %2").arg(fact(target, 1), keys.join(QStringLiteral(", ")))}};
}

ShownObject certificate(const Target& target) {
    const QString title = target.name == "client"
                              ? QCoreApplication::translate("Ring", "Client certificate")
                              : QCoreApplication::translate("Ring", "%1 certificate").arg(text(target.name));
    return {Icon::certificate,
            title,
            {QCoreApplication::translate("Ring", "Name: %1").arg(fact(target, 0)),
             QCoreApplication::translate("Ring", "Signed by: %1").arg(fact(target, 1))}};
}

ShownObject user(const Target& target) {
    ShownObject object{Icon::person, QCoreApplication::translate("Ring", "User %1").arg(text(target.name))};
    if (!target.facts.front().empty())
        object.title += QStringLiteral(" · ") + QCoreApplication::translate("Ring", "role %1").arg(fact(target, 0));
    for (std::size_t i = 1; i < target.facts.size(); ++i) {
        const std::string& permission = target.facts[i];
        const QString pattern =
            permission.starts_with("read ")    ? QCoreApplication::translate("Ring", "may only read %1")
            : permission.starts_with("write ") ? QCoreApplication::translate("Ring", "may only write %1")
                                               : QCoreApplication::translate("Ring", "may read and write %1");
        object.lines.append(pattern.arg(text(permission.substr(permission.find(' ') + 1))));
    }
    if (object.lines.isEmpty()) object.lines.append(QCoreApplication::translate("Ring", "has no permissions"));
    return object;
}

ShownObject fromFacts(const Target& target) {
    if (target.facts.empty())
        return {Icon::file,
                text(target.text()),
                {QCoreApplication::translate("Ring", "could not be read")},
                ClientTone::doubtful,
                false};
    if (target.kind == "file") return file(target);
    if (target.kind == "certificate") return certificate(target);
    if (target.kind == "user") return user(target);
    if (target.kind == "auth")
        return {target.facts.front() == "on" ? Icon::lock : Icon::settings,
                QCoreApplication::translate("Ring", "Authentication"),
                {target.facts.front() == "on" ? QCoreApplication::translate("Ring", "enabled")
                                              : QCoreApplication::translate("Ring", "disabled")}};
    if (target.kind == "private-key")
        return {Icon::lock,
                QCoreApplication::translate("Ring", "Client’s private key"),
                {fact(target, 0), target.facts.back().ends_with("------")
                                      ? QCoreApplication::translate("Ring", "Only its owner can read it")
                                      : fact(target, 1)}};
    if (target.kind == "stored")
        return {
            Icon::file,
            QCoreApplication::translate("Ring", "Database of %1").arg(text(target.node)),
            {target.facts.front().empty() ? QCoreApplication::translate("Ring", "has no key %1").arg(text(target.name))
                                          : fact(target, 0)}};
    if (target.facts.size() == 1) return {Icon::settings, text(target.node + " " + target.facts.front())};
    return {Icon::settings, QCoreApplication::translate("Ring", "Flags of %1").arg(text(target.node)),
            factsFrom(target, 0)};
}

}  // namespace
}  // namespace shown_objects

std::optional<observe::Message> targetMessage(const ViewInput& input, const observe::Target& target) {
    static_assert(observe::kTargetMessageNames.size() ==
                  static_cast<std::size_t>(observe::MessageKind::readIndexAnswer) + 1);
    constexpr std::size_t kMaxEventsVisited = 100'000;  // more than half an hour at the classroom pace
    const std::size_t space = target.name.find(' ');
    const std::string receiver = space == std::string::npos ? "" : target.name.substr(target.name.rfind(' ') + 1);
    const auto& names = observe::kTargetMessageNames;
    const auto kind =
        static_cast<observe::MessageKind>(std::ranges::find(names, target.name.substr(0, space)) - names.begin());
    std::optional<observe::Message> found;
    const auto kinds = observe::kindSet<observe::MessageSent, observe::ActionTaken>();
    input.history->visitBack(input.now, kinds, kMaxEventsVisited, [&](const observe::Event& event) {
        const auto* sent = std::get_if<observe::MessageSent>(&event.kind);
        if (sent == nullptr) return !observe::isClusterReset(event);
        const observe::Message& message = sent->message;
        if (message.kind == kind && (kind != observe::MessageKind::append || message.entryCount > 0) &&
            input.state->nameOf(message.from) == target.node &&
            (receiver.empty() || input.state->nameOf(message.to) == receiver))
            found = message;
        return !found;
    });
    return found;
}

std::optional<ShownObject> shownObject(const ViewInput& input, const observe::Target& target) {
    if (target.kind == "client") return shown_objects::client(*input.state, target.name);
    if (target.kind == "message") return shown_objects::message(input, target);
    if (target.kind == "members" && !input.state->configuration.voters.empty()) return shown_objects::members(input);
    if (target.kind == "alarms") return shown_objects::alarms(*input.state);
    const observe::TargetKind* kind = observe::targetKind(target.kind);
    if (kind == nullptr || !kind->hasFacts) return std::nullopt;
    return shown_objects::fromFacts(target);
}

}  // namespace raftarium::gui
