// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/kit/canvas/short_names.h"

#include "gui/kit/canvas/view_metrics.h"

#include <set>

namespace raftarium::gui {

namespace short_names {

using Names = std::vector<std::string>;

constexpr std::size_t kAlwaysKept = 4;  // bytes

struct Room {
    const Lettering& look;
    qreal width = 0;

    bool fits(const std::string& text) const { return textWidth(QString::fromStdString(text), look) <= width; }
    bool keeps(const std::string& name) const { return name.size() <= kAlwaysKept || fits(name); }
};

bool isSeparator(char byte) { return byte == '.' || byte == '-' || byte == '_'; }
bool startsCharacter(char byte) { return (static_cast<unsigned char>(byte) & 0xc0U) != 0x80U; }
std::size_t distinctCount(const Names& names) { return std::set(names.begin(), names.end()).size(); }

// Keeps as few leading DNS labels as tell the names apart. An IP address has no domain.
Names withoutDomains(const Names& names) {
    for (std::size_t labels = 1;; ++labels) {
        Names hosts = names;
        for (std::string& host : hosts) {
            if (host.find_first_not_of("0123456789.:") == std::string::npos) continue;
            std::size_t end = 0;
            for (std::size_t label = 0; label < labels && end != std::string::npos; ++label)
                end = host.find('.', end + 1);
            if (end != std::string::npos) host.resize(end);
        }
        if (distinctCount(hosts) == distinctCount(names)) return hosts;
    }
}

// Prefers to cut after a separator, and keeps at least two bytes.
std::string fittingEnd(const std::string& name, const Room& room) {
    if (room.keeps(name)) return name;
    std::string end = name;
    for (const bool atSeparator : {true, false})
        for (std::size_t from = 1; from + 2 <= name.size(); ++from) {
            if (!startsCharacter(name[from]) || (atSeparator && !isSeparator(name[from - 1]))) continue;
            end = "…" + name.substr(from);
            if (room.fits(end)) return end;
        }
    return end;
}

// Keeps the part around the first byte in which the names that are too long differ.
Names fittingMiddles(Names names, const Room& room) {
    std::set<std::string> tooLong;
    for (const std::string& name : names)
        if (!room.keeps(name)) tooLong.insert(name);
    if (tooLong.empty()) return names;
    const std::string &first = *tooLong.begin(), &last = *tooLong.rbegin();
    auto from = static_cast<std::size_t>(std::ranges::mismatch(first, last).in1 - first.begin());
    while (from > 0 && (from == first.size() || !startsCharacter(first[from]))) --from;
    const std::string lead = from > 0 ? "…" : "";
    for (std::string& name : names) {
        if (!tooLong.contains(name)) continue;
        const std::string rest = name.substr(from);
        name = lead + rest;
        for (std::size_t size = rest.size() - 1; size > 0 && !room.fits(name); --size)
            if (startsCharacter(rest[size])) name = lead + rest.substr(0, size) + "…";
        if (!room.fits(name) && name.ends_with("…")) name = name.substr(lead.size());
    }
    return names;
}

}  // namespace short_names

std::vector<QString> shortNames(const std::vector<QString>& names, const Lettering& look, qreal width) {
    const short_names::Room room{look, width};
    short_names::Names whole;
    for (const QString& name : names) whole.push_back(name.toStdString());
    if (std::ranges::all_of(whole, [&room](const std::string& name) { return room.keeps(name); })) return names;
    const short_names::Names hosts = short_names::withoutDomains(whole);
    short_names::Names fitting = hosts;
    for (std::string& name : fitting) name = short_names::fittingEnd(name, room);
    if (short_names::distinctCount(fitting) < short_names::distinctCount(whole))
        fitting = short_names::fittingMiddles(hosts, room);
    std::vector<QString> result;
    for (const std::string& name : fitting) result.push_back(QString::fromStdString(name));
    return result;
}

std::vector<QString> shortNames(const std::vector<ViewNode>& nodes, const Lettering& look, qreal width) {
    std::vector<QString> names;
    for (const ViewNode& node : nodes) names.push_back(node.name);
    return shortNames(names, look, width);
}

QString cellTermText(std::uint64_t term) { return term < 1000 ? QString::number(term) : lastDigitsText(term, 1); }

QString lastDigitsText(std::uint64_t number, std::size_t digits) {
    const std::string all = std::to_string(number);
    return QString::fromStdString(all.size() <= digits + 1 ? all : "…" + all.substr(all.size() - digits));
}

}  // namespace raftarium::gui
