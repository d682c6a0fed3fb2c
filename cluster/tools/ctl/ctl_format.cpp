// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_format.h"

#include "cluster/common/base/coding.h"
#include "cluster/common/base/version.h"
#include "cluster/tools/ctl/ctl_format_parts.h"
#include "cluster/tools/ctl/ctl_format_protobuf.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <format>

namespace raftarium::tools {
namespace {

using client::Header;
using client::KeyValue;
using parts::addUnlessZero, parts::boolean, parts::field, parts::fieldsOf, parts::headerFields, parts::joined,
    parts::line, parts::noTable, parts::number, parts::withHeader;
using parts::Json;

Json kvObject(const KeyValue& kv) {
    Json object = Json::object();
    if (!kv.key.empty()) object["key"] = base64(kv.key);
    addUnlessZero(object, "create_revision", kv.createRevision);
    addUnlessZero(object, "mod_revision", kv.modRevision);
    addUnlessZero(object, "version", kv.version);
    if (!kv.value.empty()) object["value"] = base64(kv.value);
    addUnlessZero(object, "lease", kv.lease);
    return object;
}

Json objectOf(const client::RangeResult& result) {
    Json object = withHeader(result.header);
    for (const KeyValue& kv : result.kvs) object["kvs"].push_back(kvObject(kv));
    addUnlessZero(object, "more", result.more);
    addUnlessZero(object, "count", result.count);
    return object;
}

Json objectOf(const client::PutResult& result) {
    Json object = withHeader(result.header);
    if (result.hasPrev) object["prev_kv"] = kvObject(result.prevKv);
    return object;
}

Json objectOf(const client::DeleteResult& result) {
    Json object = withHeader(result.header);
    addUnlessZero(object, "deleted", result.deleted);
    for (const KeyValue& kv : result.prevKvs) object["prev_kvs"].push_back(kvObject(kv));
    return object;
}

std::string fieldsOf(const KeyValue& kv, const std::string& prefix) {
    return field(prefix + "Key", goQuoted(kv.key)) + number(prefix + "CreateRevision", kv.createRevision) +
           number(prefix + "ModRevision", kv.modRevision) + number(prefix + "Version", kv.version) +
           field(prefix + "Value", goQuoted(kv.value)) + number(prefix + "Lease", kv.lease);
}

// The same cells for the simple format (joined) and the table.
std::vector<std::string> statusCells(const EndpointStatus& entry) {
    const client::StatusResult& status = entry.status;
    return {entry.endpoint,
            base::hexId(status.header.memberId),
            status.version,
            humanBytes(static_cast<std::uint64_t>(status.dbSize)),
            boolean(status.leader == status.header.memberId),
            boolean(status.learner),
            std::to_string(status.raftTerm),
            std::to_string(status.raftIndex),
            std::to_string(status.raftAppliedIndex),
            joined(status.errors, ", ")};
}

Json statusObject(const EndpointStatus& entry) {
    const client::StatusResult& status = entry.status;
    Json object = withHeader(status.header);
    addUnlessZero(object, "version", status.version);
    addUnlessZero(object, "dbSize", status.dbSize);
    addUnlessZero(object, "leader", status.leader);
    addUnlessZero(object, "raftIndex", status.raftIndex);
    addUnlessZero(object, "raftTerm", status.raftTerm);
    addUnlessZero(object, "raftAppliedIndex", status.raftAppliedIndex);
    if (!status.errors.empty()) object["errors"] = status.errors;
    addUnlessZero(object, "dbSizeInUse", status.dbSizeInUse);
    addUnlessZero(object, "isLearner", status.learner);
    // For older servers, the output stays that of their own etcdctl.
    if (base::parseMinorVersion(status.version) > base::kEtcdLevel)
        addUnlessZero(object, "dbSizeQuota", status.dbSizeQuota);
    return {{"Endpoint", entry.endpoint}, {"Status", object}};
}

std::string statusFields(const EndpointStatus& entry) {
    const client::StatusResult& status = entry.status;
    std::string errors;
    for (const std::string& error : status.errors) errors += (errors.empty() ? "" : " ") + goQuoted(error);
    return fieldsOf(status.header) + field("Version", goQuoted(status.version)) + number("DBSize", status.dbSize) +
           number("Leader", status.leader) + field("IsLearner", boolean(status.learner)) +
           number("RaftIndex", status.raftIndex) + number("RaftTerm", status.raftTerm) +
           number("RaftAppliedIndex", status.raftAppliedIndex) + field("Errors", "[" + errors + "]") +
           field("Endpoint", goQuoted(entry.endpoint)) + "\n";
}

}  // namespace

std::optional<Format> parseFormat(std::string_view name) {
    if (name == "simple") return Format::simple;
    if (name == "json") return Format::json;
    if (name == "table") return Format::table;
    if (name == "fields") return Format::fields;
    if (name == "protobuf") return Format::protobuf;
    return std::nullopt;
}

std::string Formatter::bytes(const std::string& text) const { return m_hex ? hexBytes(text) : text; }
std::string Formatter::pair(const KeyValue& kv) const { return bytes(kv.key) + "\n" + bytes(kv.value) + "\n"; }

Formatter::Text Formatter::range(const client::RangeResult& result, bool keysOnly, bool valuesOnly,
                                 bool countOnly) const {
    if (m_format == Format::protobuf) return protobuf::of(result);
    std::string out;
    switch (m_format) {
        case Format::table:
            return noTable();
        case Format::json:
            return line(objectOf(result));
        case Format::fields:
            out = fieldsOf(result.header);
            for (const KeyValue& kv : result.kvs) out += fieldsOf(kv, "");
            return out + field("More", boolean(result.more)) + number("Count", result.count);
        case Format::simple:
        case Format::protobuf:
            break;
    }
    if (countOnly) return std::to_string(result.count) + "\n";
    for (const KeyValue& kv : result.kvs) {
        out += valuesOnly ? bytes(kv.value) + "\n" : keysOnly ? bytes(kv.key) + "\n\n" : pair(kv);
    }
    return out;
}

Formatter::Text Formatter::put(const client::PutResult& result) const {
    if (m_format == Format::protobuf) return protobuf::of(result);
    switch (m_format) {
        case Format::table:
            return noTable();
        case Format::json:
            return line(objectOf(result));
        case Format::fields:
            return fieldsOf(result.header) + (result.hasPrev ? fieldsOf(result.prevKv, "Prev") : "");
        case Format::simple:
        case Format::protobuf:
            break;
    }
    return "OK\n" + (result.hasPrev ? pair(result.prevKv) : "");
}

Formatter::Text Formatter::removed(const client::DeleteResult& result) const {
    if (m_format == Format::protobuf) return protobuf::of(result);
    std::string out;
    switch (m_format) {
        case Format::table:
            return noTable();
        case Format::json:
            return line(objectOf(result));
        case Format::fields:
            out = fieldsOf(result.header) + number("Deleted", result.deleted);
            for (const KeyValue& kv : result.prevKvs) out += fieldsOf(kv, "Prev");
            return out;
        case Format::simple:
        case Format::protobuf:
            break;
    }
    out = std::to_string(result.deleted) + "\n";
    for (const KeyValue& kv : result.prevKvs) out += pair(kv);
    return out;
}

Formatter::Text Formatter::txn(const client::TxnResult& result) const {
    if (m_format == Format::protobuf) return protobuf::of(result);
    if (m_format == Format::table) return noTable();
    if (m_format == Format::json) {
        static constexpr const char* kNames[] = {"response_range", "response_put", "response_delete_range"};
        Json object = withHeader(result.header);
        addUnlessZero(object, "succeeded", result.succeeded);
        for (const auto& response : result.responses) {
            Json one = std::visit([](const auto& each) { return objectOf(each); }, response);
            object["responses"].push_back({{"Response", {{kNames[response.index()], std::move(one)}}}});
        }
        return line(object);
    }
    const bool simple = m_format == Format::simple;
    std::string out = simple ? (result.succeeded ? "SUCCESS\n" : "FAILURE\n")
                             : fieldsOf(result.header) + field("Succeeded", boolean(result.succeeded));
    for (const auto& response : result.responses) {
        if (simple) out += "\n";
        if (const auto* got = std::get_if<client::RangeResult>(&response)) out += *range(*got, false, false, false);
        if (const auto* put = std::get_if<client::PutResult>(&response)) out += *this->put(*put);
        if (const auto* gone = std::get_if<client::DeleteResult>(&response)) out += *removed(*gone);
    }
    return out;
}

Formatter::Text Formatter::watch(const client::WatchUpdate& update) const {
    if (m_format == Format::protobuf) return protobuf::of(update);
    std::string out;
    switch (m_format) {
        case Format::table:
            return noTable();
        case Format::json: {
            Json events = Json::array();
            for (const client::WatchEvent& event : update.events) {
                Json object = Json::object();
                if (event.deleted) object["type"] = 1;
                object["kv"] = kvObject(event.kv);
                if (event.hasPrev) object["prev_kv"] = kvObject(event.prevKv);
                events.push_back(std::move(object));
            }
            return line({{"Header", headerFields(update.header)},
                         {"Events", events},
                         {"CompactRevision", update.compactRevision},
                         {"Canceled", update.canceled},
                         {"Created", update.created}});
        }
        case Format::fields:
            out = fieldsOf(update.header);
            for (const client::WatchEvent& event : update.events) {
                out += field("Type", event.deleted ? "DELETE" : "PUT");
                if (event.hasPrev) out += fieldsOf(event.prevKv, "Prev");
                out += fieldsOf(event.kv, "");
            }
            return out;
        case Format::simple:
        case Format::protobuf:
            break;
    }
    for (const client::WatchEvent& event : update.events) {
        out += event.deleted ? "DELETE\n" : "PUT\n";
        if (event.hasPrev) out += pair(event.prevKv);
        out += pair(event.kv);
    }
    return out;
}

Formatter::Text Formatter::alarms(const Header& header, const std::vector<client::AlarmInfo>& alarms) const {
    static constexpr const char* kNames[] = {"NONE", "NOSPACE", "CORRUPT"};
    const auto name = [](const client::AlarmInfo& alarm) {
        return std::string(alarm.type >= 0 && alarm.type < 3 ? kNames[alarm.type] : "UNKNOWN");
    };
    if (m_format == Format::table) return noTable();
    if (m_format == Format::protobuf) return protobuf::ofAlarms(header, alarms);
    if (m_format == Format::json) {
        Json object = header.clusterId == 0 ? Json::object() : withHeader(header);
        for (const client::AlarmInfo& alarm : alarms) {
            Json one = Json::object();
            addUnlessZero(one, "memberID", alarm.member);
            addUnlessZero(one, "alarm", alarm.type);
            object["alarms"].push_back(std::move(one));
        }
        return line(object);
    }
    const bool simple = m_format == Format::simple;
    std::string out = simple ? "" : fieldsOf(header);
    for (const client::AlarmInfo& alarm : alarms)
        out += simple ? "memberID:" + std::to_string(alarm.member) + " alarm:" + name(alarm) + " \n"
                      : number("MemberID", alarm.member) + field("AlarmType", name(alarm)) + "\n";
    return out;
}

Formatter::Text Formatter::endpointStatus(const std::vector<EndpointStatus>& all) const {
    if (m_format == Format::protobuf) return protobuf::unsupported();
    std::string out;
    std::vector<std::vector<std::string>> rows;
    Json list = Json::array();
    for (const EndpointStatus& entry : all) {
        rows.push_back(statusCells(entry));
        list.push_back(statusObject(entry));
        if (m_format == Format::fields) out += statusFields(entry);
        if (m_format != Format::simple) continue;
        for (std::size_t i = 0; i < rows.back().size(); ++i) out += (i == 0 ? "" : ", ") + rows.back()[i];
        out += "\n";
    }
    if (m_format == Format::json) return line(list);
    if (m_format != Format::table) return out;
    return table({"ENDPOINT", "ID", "VERSION", "DB SIZE", "IS LEADER", "IS LEARNER", "RAFT TERM", "RAFT INDEX",
                  "RAFT APPLIED INDEX", "ERRORS"},
                 rows);
}

Formatter::Text Formatter::endpointHash(const std::vector<EndpointHash>& all) const {
    if (m_format == Format::protobuf) return protobuf::unsupported();
    std::string out;
    std::vector<std::vector<std::string>> rows;
    Json list = Json::array();
    for (const auto& [endpoint, result] : all) {
        rows.push_back({endpoint, std::to_string(result.hash)});
        Json object = withHeader(result.header);
        addUnlessZero(object, "hash", result.hash);
        addUnlessZero(object, "compact_revision", result.compactRevision);
        list.push_back({{"Endpoint", endpoint}, {"HashKV", object}});
        if (m_format == Format::fields) {
            out += fieldsOf(result.header) + field("Endpoint", goQuoted(endpoint)) + number("Hash", result.hash) + "\n";
        } else if (m_format == Format::simple) {
            out += endpoint + ", " + std::to_string(result.hash) + "\n";
        }
    }
    if (m_format == Format::json) return line(list);
    return m_format == Format::table ? table({"ENDPOINT", "HASH"}, rows) : out;
}

Formatter::Text Formatter::endpointHealth(const std::vector<EndpointHealth>& all) const {
    if (m_format == Format::protobuf) return protobuf::unsupported();
    std::string out;
    std::vector<std::vector<std::string>> rows;
    Json list = Json::array();
    for (const EndpointHealth& entry : all) {
        rows.push_back({entry.endpoint, boolean(entry.healthy), entry.took, entry.error});
        Json object = {{"endpoint", entry.endpoint}, {"health", entry.healthy}, {"took", entry.took}};
        if (!entry.error.empty()) object["error"] = entry.error;
        list.push_back(std::move(object));
        if (m_format == Format::fields) {
            out += field("Endpoint", goQuoted(entry.endpoint)) + field("Health", boolean(entry.healthy)) +
                   field("Took", entry.took) + field("Error", entry.error) + "\n";
        } else if (m_format == Format::simple) {
            out +=
                entry.endpoint + (entry.healthy ? " is healthy: successfully committed proposal: took = " + entry.took
                                                : " is unhealthy: failed to commit proposal: " + entry.error);
            out += "\n";
        }
    }
    if (m_format == Format::json) return line(list);
    return m_format == Format::table ? table({"ENDPOINT", "HEALTH", "TOOK", "ERROR"}, rows) : out;
}

Formatter::Text Formatter::snapshotStatus(const storage::SnapshotStatus& status) const {
    if (m_format == Format::protobuf) return protobuf::unsupported();
    const std::string hash = std::format("{:x}", status.hash);  // without leading zeros, as etcdctl
    const std::vector<std::string> row{hash, std::to_string(status.revision), std::to_string(status.totalKey),
                                       humanBytes(status.totalSize)};
    switch (m_format) {
        case Format::table:
            return table({"HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE"}, {row});
        case Format::json:
            return line({{"hash", status.hash},
                         {"revision", status.revision},
                         {"totalKey", status.totalKey},
                         {"totalSize", status.totalSize}});
        case Format::fields:
            return number("Hash", status.hash) + number("Revision", status.revision) + number("Keys", status.totalKey) +
                   number("Size", status.totalSize);
        case Format::simple:
        case Format::protobuf:
            break;
    }
    return joined(row, ", ") + "\n";
}

}  // namespace raftarium::tools
