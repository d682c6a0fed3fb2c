// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/protobuf_fields.h"
#include "cluster/server/wire/go_fields.h"
#include "cluster/server/wire/request_readers.h"
#include "cluster/server/wire/requests.h"

#include <cstdint>
#include <limits>

namespace raftarium::wire {
namespace {

using Kind = DecodedRequest::Kind;

constexpr std::int32_t kIdField = 1;
constexpr std::int32_t kHeaderField = 100;

bool readHeader(std::string_view header, DecodedRequest& out) {
    GoFields fields(header);
    while (fields.next()) {
        if (fields.number() == kIdField) out.requestId = fields.integer();
        if (fields.number() == 2) out.caller.user = fields.bytes();
        if (fields.number() == 3) out.caller.revision = fields.integer();
    }
    return fields.ok();
}

// etcdserverpb.Request, with all its fields: what etcd does not take for one is none here. etcd always writes a method.
bool readV2(std::string_view request, DecodedRequest& out) {
    bool hasMethod = false;
    std::string_view method;
    GoFields fields(request);
    while (fields.next()) {
        switch (fields.number()) {
            case kIdField:
                if (const std::uint64_t id = fields.integer(); out.requestId == 0) out.requestId = id;
                break;
            case 2:
                method = fields.bytes();
                hasMethod = true;
                break;
            case 3:
                out.path = fields.bytes();
                break;
            case 4:
                out.value = fields.bytes();
                break;
            case 6:
                (void)fields.bytes();
                break;
            default:
                if (fields.number() <= 17) (void)fields.integer();
                break;
        }
    }
    out.kind = method == "PUT" ? Kind::v2Put : Kind::v2Other;
    return hasMethod && fields.ok();
}

bool readAttributes(std::string_view attributes, DecodedRequest& out) {
    GoFields fields(attributes);
    while (fields.next()) {
        if (fields.number() == 1) out.memberName = fields.bytes();
        if (fields.number() == 2) out.clientUrls.emplace_back(fields.bytes());
    }
    return fields.ok();
}

bool readMemberAttributes(std::string_view request, DecodedRequest& out) {
    out.kind = Kind::memberAttributes;
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() == 1) out.memberId = fields.integer();
        if (fields.number() == 2 && !readAttributes(fields.bytes(), out)) return false;
    }
    return fields.ok();
}

bool readClusterVersion(std::string_view request, DecodedRequest& out) {
    out.kind = Kind::clusterVersion;
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() == 1) out.clusterVersion = fields.bytes();
    }
    return fields.ok();
}

bool readDowngrade(std::string_view request, DecodedRequest& out) {
    out.kind = Kind::downgrade;
    bool enabled = false;
    GoFields fields(request);
    while (fields.next()) {
        if (fields.number() == 1) enabled = fields.flag();
        if (fields.number() == 2) out.clusterVersion = fields.bytes();
    }
    if (!enabled) out.clusterVersion = {};
    return fields.ok();
}

template <typename Op>
bool readStore(std::string_view request, DecodedRequest& out) {
    out.kind = Kind::store;
    return read(request, out.store.emplace<Op>());
}

template <typename Change>
bool readUsers(std::string_view request, DecodedRequest& out) {
    out.kind = Kind::users;
    return read(request, out.users.emplace<Change>());
}

// A request without fields that matter.
template <typename Change>
bool readPlain(std::string_view request, DecodedRequest& out) {
    out.kind = Kind::users;
    out.users.emplace<Change>();
    return isMessage(request);
}

using Reader = bool (*)(std::string_view, DecodedRequest&);

// Null for a field that is no request here.
Reader readerOf(std::int32_t field) {
    if (field > std::numeric_limits<std::uint16_t>::max()) return nullptr;
    switch (static_cast<RequestField>(field)) {
        case RequestField::v2:
            return readV2;
        case RequestField::range:
            return readStore<mvcc::RangeOp>;
        case RequestField::put:
            return readStore<mvcc::PutOp>;
        case RequestField::deleteRange:
            return readStore<mvcc::DeleteOp>;
        case RequestField::txn:
            return readStore<mvcc::TxnOp>;
        case RequestField::compaction:
            return readStore<mvcc::CompactOp>;
        case RequestField::leaseGrant:
            return readStore<mvcc::LeaseGrantOp>;
        case RequestField::leaseRevoke:
            return readStore<mvcc::LeaseRevokeOp>;
        case RequestField::alarm:
            return readStore<mvcc::AlarmOp>;
        case RequestField::leaseCheckpoint:
            return readStore<mvcc::LeaseCheckpointOp>;
        case RequestField::authEnable:
            return readPlain<auth::Enable>;
        case RequestField::authDisable:
            return readPlain<auth::Disable>;
        case RequestField::authenticate:
            return readUsers<auth::Authenticate>;
        case RequestField::userAdd:
            return readUsers<auth::AddUser>;
        case RequestField::userDelete:
            return readUsers<auth::DeleteUser>;
        case RequestField::userChangePassword:
            return readUsers<auth::ChangePassword>;
        case RequestField::userGrantRole:
            return readUsers<auth::GrantRole>;
        case RequestField::userRevokeRole:
            return readUsers<auth::RevokeRole>;
        case RequestField::roleAdd:
            return readUsers<auth::AddRole>;
        case RequestField::roleDelete:
            return readUsers<auth::DeleteRole>;
        case RequestField::roleGrantPermission:
            return readUsers<auth::GrantPermission>;
        case RequestField::roleRevokePermission:
            return readUsers<auth::RevokePermission>;
        case RequestField::authStatus:  // etcd asks these through the log, to be sure of the newest state
        case RequestField::userGet:
        case RequestField::userList:
        case RequestField::roleList:
        case RequestField::roleGet:
            return readPlain<std::monostate>;
        case RequestField::clusterVersion:
            return readClusterVersion;
        case RequestField::memberAttributes:
            return readMemberAttributes;
        case RequestField::downgrade:
            return readDowngrade;
    }
    return nullptr;
}

bool readInternal(std::string_view data, DecodedRequest& out) {
    out.kind = Kind::unsupported;
    std::uint64_t plainId = 0;
    GoFields fields(data);
    while (fields.next()) {
        const std::int32_t number = fields.number();
        if (number == kIdField) {
            plainId = fields.integer();
        } else if (number == kHeaderField) {
            if (!readHeader(fields.bytes(), out)) return false;
        } else if (const Reader reader = readerOf(number); reader != nullptr && !reader(fields.bytes(), out)) {
            return false;
        }
    }
    if (out.requestId == 0) out.requestId = plainId;
    return fields.ok();
}

}  // namespace

const DecodedRequest& RequestDecoder::decode(std::string_view data) {
    m_decoded = DecodedRequest{};
    if (data.empty() || readInternal(data, m_decoded)) return m_decoded;
    // As in etcd: other bytes are a v2 request. (Its field 2, the method, is no message.)
    m_decoded = DecodedRequest{};
    if (readV2(data, m_decoded)) return m_decoded;
    m_decoded = DecodedRequest{};
    m_decoded.kind = Kind::malformed;
    return m_decoded;
}

bool isRequest(RequestField field, std::string_view encodedRequest) {
    DecodedRequest out;
    const Reader reader = readerOf(static_cast<std::int32_t>(field));
    return reader != nullptr && reader(encodedRequest, out);
}

std::uint64_t requestIdOf(std::string_view data) {
    base::FieldReader reader(data);
    std::uint64_t plain = 0;
    while (reader.next()) {
        if (reader.number() == kIdField && reader.isVarint()) plain = reader.integer();
        if (reader.number() == kHeaderField && reader.isBytes()) {
            base::FieldReader header(reader.bytes());
            while (header.next())
                if (header.number() == kIdField && header.isVarint() && header.integer() != 0) return header.integer();
        }
    }
    return plain;
}

}  // namespace raftarium::wire
