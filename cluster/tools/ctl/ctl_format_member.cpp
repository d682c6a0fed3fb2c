// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The answers about members in etcdctl's formats.
#include "cluster/common/base/coding.h"
#include "cluster/tools/ctl/ctl_format.h"
#include "cluster/tools/ctl/ctl_format_parts.h"
#include "cluster/tools/ctl/ctl_format_protobuf.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <algorithm>

namespace raftarium::tools {
namespace {

using client::Header;
using parts::addUnlessZero, parts::boolean, parts::field, parts::fieldsOf, parts::joined, parts::line, parts::noFields,
    parts::noTable, parts::number, parts::withHeader;
using parts::Json;

// Go's %16x.
std::string wideId(std::uint64_t id) {
    std::string text = base::hexId(id);
    return text.insert(0, 16 - text.size(), ' ');
}

std::vector<std::string> memberCells(const client::MemberInfo& member) {
    return {base::hexId(member.id),
            member.name.empty() ? "unstarted" : "started",
            member.name,
            joined(member.peerUrls, ","),
            joined(member.clientUrls, ","),
            boolean(member.learner)};
}

Json memberObject(const client::MemberInfo& member) {
    Json entry = Json::object();
    addUnlessZero(entry, "ID", member.id);
    addUnlessZero(entry, "name", member.name);
    if (!member.peerUrls.empty()) entry["peerURLs"] = member.peerUrls;
    if (!member.clientUrls.empty()) entry["clientURLs"] = member.clientUrls;
    addUnlessZero(entry, "isLearner", member.learner);
    return entry;
}

// With --hex etcdctl writes ids as text, and leaves out who is a learner.
Json hexMembers(const Header& header, const std::vector<client::MemberInfo>& members) {
    Json object;
    object["header"] = {{"cluster_id", base::hexId(header.clusterId)},
                        {"member_id", base::hexId(header.memberId)},
                        {"raft_term", header.raftTerm}};
    for (const auto& member : members)
        object["members"].push_back({{"ID", base::hexId(member.id)},
                                     {"name", member.name},
                                     {"peerURLs", member.peerUrls},
                                     {"clientURLS", member.clientUrls}});
    return object;
}

}  // namespace

Formatter::Text Formatter::members(const Header& header, const std::vector<client::MemberInfo>& members) const {
    if (m_format == Format::protobuf) return protobuf::ofMembers(header, members);
    std::string out;
    std::vector<std::vector<std::string>> rows;
    for (const auto& member : members) rows.push_back(memberCells(member));
    switch (m_format) {
        case Format::table:
            return table({"ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"}, rows);
        case Format::json: {
            if (m_hex) return line(hexMembers(header, members));
            Json object = withHeader(header);
            for (const auto& member : members) object["members"].push_back(memberObject(member));
            return line(object);
        }
        case Format::fields:
            out = fieldsOf(header);
            for (const auto& member : members) {
                out += number("ID", member.id) + field("Name", goQuoted(member.name));
                for (const auto& url : member.peerUrls) out += field("PeerURL", goQuoted(url));
                for (const auto& url : member.clientUrls) out += field("ClientURL", goQuoted(url));
                out += field("IsLearner", boolean(member.learner)) + "\n";
            }
            return out;
        case Format::simple:
        case Format::protobuf:
            break;
    }
    for (const auto& row : rows) out += joined(row, ", ") + "\n";
    return out;
}

Formatter::Text Formatter::memberChanged(MemberVerb verb, std::uint64_t id, const Header& header,
                                         const std::vector<client::MemberInfo>& members) const {
    if (m_format == Format::table) return noTable();
    if (m_format == Format::fields) return noFields();
    if (m_format == Format::simple) {
        static constexpr const char* kDone[] = {"added to", "removed from", "updated in", "promoted in"};
        return "Member " + wideId(id) + " " + kDone[static_cast<int>(verb)] + " cluster " + wideId(header.clusterId) +
               "\n";
    }
    const auto added = std::find_if(members.begin(), members.end(), [&](const client::MemberInfo& member) {
        return verb == MemberVerb::add && member.id == id;
    });
    if (m_format == Format::protobuf)
        return protobuf::ofMemberChange(header, added == members.end() ? nullptr : &*added, members);
    Json object = withHeader(header);
    if (added != members.end()) object["member"] = memberObject(*added);
    for (const auto& member : members) object["members"].push_back(memberObject(member));
    return line(object);
}

Formatter::Text Formatter::leaderMoved(const Header& header, std::uint64_t from, std::uint64_t to) const {
    if (m_format == Format::table) return noTable();
    if (m_format == Format::fields) return noFields();
    if (m_format == Format::protobuf) return protobuf::ofHeaderOnly(header);
    if (m_format == Format::json) return line(header.clusterId == 0 ? Json::object() : withHeader(header));
    return "Leadership transferred from " + base::hexId(from) + " to " + base::hexId(to) + "\n";
}

Formatter::Text Formatter::downgraded(const std::string& step, const client::DowngradeResult& result) const {
    if (m_format == Format::table) return noTable();
    if (m_format == Format::fields) return noFields();
    if (m_format == Format::protobuf) return protobuf::of(result);
    if (m_format == Format::simple) return "Downgrade " + step + " success, cluster version " + result.version + "\n";
    Json object = withHeader(result.header);
    addUnlessZero(object, "version", result.version);
    return line(object);
}

}  // namespace raftarium::tools
