// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/inspect/listing/database_dump.h"

#include "cluster/common/base/byte_text.h"
#include "cluster/common/base/coding.h"
#include "cluster/common/base/json_limits.h"
#include "cluster/common/base/lease_id.h"
#include "cluster/inspect/database/database.h"
#include "cluster/inspect/values/secrets.h"
#include "proto/etcd/kv.pb.h"
#include "proto/etcd/lease.pb.h"
#include "proto/etcd/rpc.pb.h"

#include <nlohmann/json.hpp>

#include <optional>
#include <utility>

namespace raftarium::inspect {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t kTextMax = 200;
constexpr std::size_t kPartBytes = 64 << 10;

std::string text(std::string_view bytes) { return base::byteTextBegin(bytes, kTextMax); }

std::string jsonText(const Json& value, int indent) {
    return value.dump(indent, ' ', false, Json::error_handler_t::replace);
}

// --- Rows ----------------------------------------------------------------------------------------------------------

// Text shows a negative lease ID as etcdctl does. JSON keeps two's complement, which scripts may depend on.
using LeaseIdFormat = std::string (*)(std::int64_t id);
std::string signedLeaseId(std::int64_t id) { return base::leaseIdText(id); }
std::string unsignedLeaseId(std::int64_t id) { return base::hexId(static_cast<std::uint64_t>(id)); }

template <LeaseIdFormat formatId>
Json leaseRow(std::string_view, std::string_view value) {
    leasepb::Lease lease;
    if (!lease.ParseFromArray(value.data(), static_cast<int>(value.size()))) return Json{{"problem", "not decodable"}};
    Json row = {{"id", formatId(lease.id())}, {"ttl", lease.ttl()}};
    if (lease.remainingttl() > 0) row["remainingTtl"] = lease.remainingttl();
    return row;
}

Json memberRow(std::string_view key, std::string_view value) {
    const Json member = base::parseLimitedJson<Json>(value);
    return Json{{"id", text(key)}, {"member", member.is_discarded() ? Json(text(value)) : member}};
}

Json alarmRow(std::string_view key, std::string_view) {
    etcdserverpb::AlarmMember alarm;
    if (!alarm.ParseFromArray(key.data(), static_cast<int>(key.size()))) return Json{{"problem", "not decodable"}};
    return Json{{"member", base::hexId(alarm.memberid())}, {"alarm", etcdserverpb::AlarmType_Name(alarm.alarm())}};
}

Json nameRow(std::string_view key, std::string_view) { return text(key); }

Json counterValue(std::string_view key, std::string_view value) {
    const bool revision = key == "scheduledCompactRev" || key == "finishedCompactRev";
    if ((value.size() == 8 || (revision && value.size() == 17)) && !value.empty())
        return base::readFixed64Be(value.data());
    return text(value);
}

// One change of a key, in the order of revisions. Null if the row cannot be decoded.
template <LeaseIdFormat formatId, bool showsSecrets>
Json changeRow(std::string_view key, std::string_view value) {
    const bool deleted = key.size() == 18;
    const bool shaped = (key.size() == 17 || (deleted && key[17] == 't')) && key[8] == '_';
    mvccpb::KeyValue pair;
    if (!shaped || !pair.ParseFromArray(value.data(), static_cast<int>(value.size()))) return {};
    const std::string revision =
        std::to_string(base::readFixed64Be(key.data())) + "." + std::to_string(base::readFixed64Be(key.data() + 9));
    Json row = {{"revision", revision}, {"change", deleted ? "delete" : "put"}, {"key", text(pair.key())}};
    if (deleted) return row;
    const bool isMasked = !showsSecrets && isSecretValue(pair.key(), pair.value());
    row["value"] = isMasked ? kMask : text(pair.value());
    if (isMasked) row["masked"] = true;
    row["createRevision"] = pair.create_revision();
    row["version"] = pair.version();
    if (pair.lease() != 0) row["lease"] = formatId(pair.lease());
    return row;
}

// --- Output --------------------------------------------------------------------------------------------------------

class Output {
public:
    explicit Output(const DumpSink& sink) : m_sink(sink) {}
    virtual ~Output() = default;
    virtual void value(const char* name, const Json& value) = 0;
    virtual void beginRows(const char* name, std::uint64_t count) = 0;
    virtual void row(const Json& row) = 0;
    virtual void endRows() = 0;
    virtual void end() {}
    // False: nobody takes the output any more.
    bool send(bool all) {
        if (m_status && (all || m_out.size() >= kPartBytes)) m_status = m_sink(std::exchange(m_out, {}));
        return m_status.ok();
    }
    const base::Status& status() const { return m_status; }

protected:
    std::string m_out;

private:
    const DumpSink& m_sink;
    base::Status m_status;
};

class TextOutput final : public Output {
public:
    using Output::Output;
    void value(const char* name, const Json& value) override {
        m_out += std::string(name) + ":";
        if (!value.is_object()) {
            m_out += " " + plain(value) + '\n';
            return;
        }
        m_out += '\n';
        for (const auto& [key, counter] : value.items()) row(Json{{key, counter}});
    }
    void beginRows(const char* name, std::uint64_t count) override {
        if (count > 0) m_out += std::string(name) + " (" + std::to_string(count) + "):\n";
    }
    void row(const Json& row) override {
        m_out += "  ";
        if (!row.is_object()) {
            m_out += plain(row);
        } else {
            std::string separator;
            for (const auto& [name, value] : row.items()) {
                m_out += separator + name + "=" + plain(value);
                separator = "  ";
            }
        }
        m_out += '\n';
    }
    void endRows() override {}

private:
    static std::string plain(const Json& value) {
        return value.is_string() ? value.get<std::string>() : jsonText(value, -1);
    }
};

// One object, indented by two blanks a level.
class JsonOutput final : public Output {
public:
    using Output::Output;
    void value(const char* name, const Json& value) override {
        begin(name);
        put(value, "\n  ");
    }
    void beginRows(const char* name, std::uint64_t) override {
        begin(name);
        m_out += '[';
        m_rows = 0;
    }
    void row(const Json& row) override {
        m_out += m_rows++ == 0 ? "\n    " : ",\n    ";
        put(row, "\n    ");
    }
    void endRows() override { m_out += m_rows == 0 ? "]" : "\n  ]"; }
    void end() override { m_out += "\n}\n"; }

private:
    void begin(const char* name) { m_out += std::exchange(m_separator, ",\n  ") + jsonText(name, -1) + ": "; }
    // A line break within a string is escaped: those that are left are between the lines.
    void put(const Json& value, const char* lineBreak) {
        for (const char c : jsonText(value, 2))
            if (c == '\n')
                m_out += lineBreak;
            else
                m_out += c;
    }

    std::string m_separator = "{\n  ";
    std::uint64_t m_rows = 0;
};

template <typename Row>
base::Status putRows(Database& database, const char* name, std::string_view bucket, const Row& rowOf, Output& output) {
    const auto count = database.count(bucket);
    if (!count) return count.error();
    output.beginRows(name, *count);
    bool decoded = true;
    const auto status = database.scan(bucket, [&](std::string_view key, std::string_view value) {
        const Json row = rowOf(key, value);
        decoded = !row.is_null();
        if (!decoded) return false;
        output.row(row);
        return output.send(false);
    });
    if (!decoded)
        return base::Error{base::Errc::corruption,
                           database.path() + ": an entry of bucket " + std::string(bucket) + " cannot be decoded"};
    output.endRows();
    return status ? output.status() : status;
}

template <LeaseIdFormat formatId>
base::Status putAll(Database& database, Output& output, bool showsSecrets) {
    output.value("path", database.path());
    output.value("format", database.format());
    Json counters = Json::object();
    for (const char* bucket : {"meta", "cluster", "auth"}) {
        const auto status = database.scan(bucket, [&](std::string_view key, std::string_view value) {
            counters[text(key)] = key == "authEnabled" ? Json(value == "\x01") : counterValue(key, value);
            return true;
        });
        if (!status) return status;
    }
    output.value("store", counters);
    struct Section {
        const char* name;
        const char* bucket;
        Json (*row)(std::string_view key, std::string_view value);
    };
    for (const Section& section :
         {Section{"keys", "key", showsSecrets ? changeRow<formatId, true> : changeRow<formatId, false>},
          Section{"leases", "lease", leaseRow<formatId>}, Section{"members", "members", memberRow},
          Section{"removedMembers", "members_removed", nameRow}, Section{"alarms", "alarm", alarmRow},
          Section{"users", "authUsers", nameRow}, Section{"roles", "authRoles", nameRow}}) {
        if (auto status = putRows(database, section.name, section.bucket, section.row, output); !status) return status;
    }
    output.end();
    output.send(true);
    return output.status();
}

}  // namespace

base::Status dumpDatabase(const std::string& path, const DatabaseDumpOptions& options, const DumpSink& sink) {
    const auto database = Database::open(path);
    if (!database) return database.error();
    if (options.json) {
        JsonOutput output(sink);
        return putAll<unsignedLeaseId>(**database, output, options.showsSecrets);
    }
    TextOutput output(sink);
    return putAll<signedLeaseId>(**database, output, options.showsSecrets);
}

base::Status dumpDatabase(const std::string& path, const DatabaseDumpOptions& options, std::string& out) {
    return dumpDatabase(path, options, [&](std::string_view part) -> base::Status {
        out += part;
        return {};
    });
}

}  // namespace raftarium::inspect
