// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file holds the cards for the facts that a lesson has read; see cluster/lesson/target_facts.h.
#include "cluster/observe/checks/violation.h"
#include "gui/kit/canvas/size_text.h"
#include "gui/session/models/text/say.h"
#include "gui/views/ring/shown_objects.h"

#include <QCoreApplication>

#include <cstdlib>

namespace raftarium::gui {
namespace shown_facts {
namespace {

using Icon = Card::Icon;
using Mark = CardLine::Mark;
using observe::Target;

QString text(const std::string& bytes) { return QString::fromStdString(bytes); }
QString fact(const Target& target, std::size_t index) {
    return index < target.facts.size() ? text(target.facts[index]) : QString();
}

Card file(const Target& target) {
    const auto number = [&](std::size_t index) {
        return std::strtoll(fact(target, index).toStdString().c_str(), nullptr, 10);
    };
    QStringList keys;
    for (std::size_t i = 2; i < target.facts.size(); ++i) keys.append(fact(target, i));
    if (number(1) > static_cast<long long>(keys.size())) keys.append(QStringLiteral("…"));
    return {
        Icon::file,
        QCoreApplication::translate("Ring", "Backup %1 · %2").arg(text(target.name), sizeText(number(0))),
        {{QCoreApplication::translate("Ring", "Keys (%1): %2").arg(fact(target, 1), keys.join(QStringLiteral(", ")))}}};
}

Card certificate(const Target& target) {
    const QString title = target.name == "client"
                              ? QCoreApplication::translate("Ring", "Client certificate")
                              : QCoreApplication::translate("Ring", "%1 certificate").arg(text(target.name));
    Card object{Icon::certificate, title, {{QCoreApplication::translate("Ring", "Name: %1").arg(fact(target, 0))}}};
    if (fact(target, 1) != fact(target, 0))
        object.lines.push_back({QCoreApplication::translate("Ring", "Signed by: %1").arg(fact(target, 1))});
    return object;
}

Card user(const Target& target) {
    Card object{Icon::person, QCoreApplication::translate("Ring", "User %1").arg(text(target.name))};
    if (!target.facts.front().empty())
        object.title += QStringLiteral(" · ") + QCoreApplication::translate("Ring", "role %1").arg(fact(target, 0));
    for (std::size_t i = 1; i < target.facts.size(); ++i) {
        const std::string& permission = target.facts[i];
        const QString pattern =
            permission.starts_with("read ")    ? QCoreApplication::translate("Ring", "may only read %1")
            : permission.starts_with("write ") ? QCoreApplication::translate("Ring", "may only write %1")
                                               : QCoreApplication::translate("Ring", "may read and write %1");
        object.lines.push_back({pattern.arg(text(permission.substr(permission.find(' ') + 1)))});
    }
    if (object.lines.empty()) object.lines.push_back({QCoreApplication::translate("Ring", "has no permissions")});
    return object;
}

Card flags(const Target& target) {
    Card object{Icon::settings, target.node.empty()
                                    ? QCoreApplication::translate("Ring", "Flags of every node")
                                    : QCoreApplication::translate("Ring", "Flags of %1").arg(text(target.node))};
    for (const std::string& flag : target.facts) object.lines.push_back({text(flag)});
    return object;
}

// A failed check is explained. Otherwise the card lists Raft's five guarantees.
Card checks(const Target& target) {
    Card object{Icon::lock, QCoreApplication::translate("Ring", "Safety checks")};
    for (std::size_t i = 0; i < std::min(target.facts.size(), observe::kPropertyCount); ++i) {
        const auto property = static_cast<observe::Property>(i);
        const QString name = say(observe::propertyTitle(property));
        if (target.facts[i] == "failed")
            return {Icon::lock,
                    QCoreApplication::translate("Ring", "Violated: %1").arg(name),
                    {{say(observe::propertyMeaning(property))}},
                    Tone::bad};
        if (property != observe::Property::linearizability)
            object.lines.push_back({name, target.facts[i] == "passed" ? Mark::check : Mark::unknown});
    }
    return object;
}

Card connection(const Target& target) {
    if (target.facts.front() == "none")
        return {Icon::message, QCoreApplication::translate("Ring", "Not encrypted"), {}, Tone::doubtful};
    return {Icon::lock,
            QCoreApplication::translate("Ring", "Encrypted with %1").arg(fact(target, 0)),
            {{fact(target, 1)}},
            Tone::good};
}

}  // namespace
}  // namespace shown_facts

Card objectFromFacts(const observe::Target& target) {
    if (target.facts.empty())
        return {Card::Icon::file,
                QString::fromStdString(target.text()),
                {{QCoreApplication::translate("Ring", "could not be read")}},
                Tone::doubtful,
                false};
    const std::string& first = target.facts.front();
    if (target.kind == observe::TargetKind::file) return shown_facts::file(target);
    if (target.kind == observe::TargetKind::certificate) return shown_facts::certificate(target);
    if (target.kind == observe::TargetKind::user) return shown_facts::user(target);
    if (target.kind == observe::TargetKind::checks) return shown_facts::checks(target);
    if (target.kind == observe::TargetKind::connection) return shown_facts::connection(target);
    if (target.kind == observe::TargetKind::auth)
        return {first == "on" ? Card::Icon::lock : Card::Icon::settings,
                QCoreApplication::translate("Ring", "Authentication"),
                {{first == "on" ? QCoreApplication::translate("Ring", "enabled")
                                : QCoreApplication::translate("Ring", "disabled")}}};
    if (target.kind == observe::TargetKind::privateKey)
        return {Card::Icon::lock,
                QCoreApplication::translate("Ring", "Client’s private key"),
                {{shown_facts::fact(target, 0)},
                 {target.facts.back().ends_with("------")
                      ? QCoreApplication::translate("Ring", "Only its owner can read it")
                      : shown_facts::fact(target, 1)}}};
    if (target.kind == observe::TargetKind::stored)
        return {Card::Icon::file,
                QCoreApplication::translate("Ring", "Database of %1").arg(QString::fromStdString(target.node)),
                {{first.empty()
                      ? QCoreApplication::translate("Ring", "has no key %1").arg(QString::fromStdString(target.name))
                      : shown_facts::fact(target, 0)}}};
    return shown_facts::flags(target);
}

}  // namespace raftarium::gui
