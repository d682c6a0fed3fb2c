// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What the answers in etcdctl's formats are put together from: JSON objects and lines of the form "fields".
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/control/client/etcd_client.h"
#include "cluster/tools/ctl/ctl_exit.h"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace raftarium::tools::parts {

using Json = nlohmann::ordered_json;  // fields in the order of etcd's structs

inline base::Error noTable() {
    return exitingWith({base::Errc::invalidArgument, "table not supported as output format"}, Exit::unsupported);
}
inline base::Error noFields() {
    return exitingWith({base::Errc::invalidArgument, "fields not supported as output format"}, Exit::unsupported);
}

// Go escapes what would mean something in a page of HTML. Such signs stand only within strings.
inline std::string line(const Json& object) {
    std::string out;
    for (const char c : object.dump(-1, ' ', false, Json::error_handler_t::replace))
        out += c == '<' ? "\\u003c" : c == '>' ? "\\u003e" : c == '&' ? "\\u0026" : std::string(1, c);
    return out + "\n";
}

// Zero fields are left out, as Go's omitempty does.
template <typename Value>
void addUnlessZero(Json& object, const char* name, const Value& value) {
    if (value != Value{}) object[name] = value;
}

inline Json headerFields(const client::Header& header) {
    Json object = Json::object();
    addUnlessZero(object, "cluster_id", header.clusterId);
    addUnlessZero(object, "member_id", header.memberId);
    addUnlessZero(object, "revision", header.revision);
    addUnlessZero(object, "raft_term", header.raftTerm);
    return object;
}

inline Json withHeader(const client::Header& header) {
    Json object;
    object["header"] = headerFields(header);
    return object;
}

inline std::string field(const std::string& name, const std::string& value) {
    return "\"" + name + "\" : " + value + "\n";
}
template <typename Number>
std::string number(const std::string& name, Number value) {
    return field(name, std::to_string(value));
}

inline std::string fieldsOf(const client::Header& header) {
    return number("ClusterID", header.clusterId) + number("MemberID", header.memberId) +
           number("Revision", header.revision) + number("RaftTerm", header.raftTerm);
}

inline std::string boolean(bool value) { return value ? "true" : "false"; }

inline std::string joined(const std::vector<std::string>& texts, const char* separator) {
    std::string out;
    for (const std::string& text : texts) out += (out.empty() ? "" : separator) + text;
    return out;
}

}  // namespace raftarium::tools::parts
