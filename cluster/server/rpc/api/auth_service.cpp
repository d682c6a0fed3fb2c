// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/api/auth_service.h"

#include "cluster/server/auth/password.h"
#include "proto/etcd/raft_internal.pb.h"

#include <absl/strings/escaping.h>
#include <openssl/rand.h>

#include <array>
#include <chrono>
#include <utility>

namespace raftarium::rpc {
namespace {

namespace pb = etcdserverpb;
using mvcc::ApiError;
using wire::RequestField;

// Members of etcd end where they have to keep a longer one: it is a key of their database.
constexpr std::size_t kNameBytesMax = 32'768;

bool refusesName(UnaryCall& call, std::string_view name) {
    if (name.size() <= kNameBytesMax) return false;
    call.fail({StatusCode::invalidArgument, "the name is " + std::to_string(name.size()) + " bytes long; at most " +
                                                std::to_string(kNameBytesMax) + " are allowed"});
    return true;
}

// Random, from a to z and A to Z; empty if the system has no random bytes.
std::string tokenLetters() {
    constexpr std::string_view alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    constexpr unsigned fair = 256 / alphabet.size() * alphabet.size();  // a higher byte would favour some letters
    std::string letters;
    while (letters.size() < auth::kTokenLetters) {
        std::array<unsigned char, 32> bytes{};
        if (RAND_bytes(bytes.data(), static_cast<int>(bytes.size())) != 1) return {};
        for (const unsigned char byte : bytes) {
            if (byte < fair && letters.size() < auth::kTokenLetters) letters += alphabet[byte % alphabet.size()];
        }
    }
    return letters;
}

}  // namespace

void AuthService::registerMethods(MethodTable& table) {
    const auto add = [&table](const char* name, Permission permission, Method::Handler handle) {
        table.add(
            {.path = std::string("/etcdserverpb.Auth/") + name, .permission = permission, .handle = std::move(handle)});
    };
    const auto change = [&](const char* name, RequestField field) {
        add(name, Permission::admin, [this, field](UnaryCall& call) { m_context.propose(call, field); });
    };
    change("AuthEnable", RequestField::authEnable);
    change("AuthDisable", RequestField::authDisable);
    change("UserDelete", RequestField::userDelete);
    change("UserGrantRole", RequestField::userGrantRole);
    change("UserRevokeRole", RequestField::userRevokeRole);
    change("RoleDelete", RequestField::roleDelete);
    change("RoleGrantPermission", RequestField::roleGrantPermission);
    change("RoleRevokePermission", RequestField::roleRevokePermission);
    add("RoleAdd", Permission::admin, [this](UnaryCall& call) { addRole(call); });
    add("UserAdd", Permission::admin, [this](UnaryCall& call) { addUser(call); });
    add("UserChangePassword", Permission::admin, [this](UnaryCall& call) { changePassword(call); });
    add("Authenticate", Permission::anyone, [this](UnaryCall& call) { authenticate(call); });

    add("AuthStatus", Permission::admin,
        [this](UnaryCall& call) { answerFromStore<pb::AuthStatusRequest>(call, &AuthService::fillStatus); });
    add("UserGet", Permission::own,
        [this](UnaryCall& call) { answerFromStore<pb::AuthUserGetRequest>(call, &AuthService::fillUser); });
    add("UserList", Permission::admin,
        [this](UnaryCall& call) { answerFromStore<pb::AuthUserListRequest>(call, &AuthService::fillUsers); });
    add("RoleGet", Permission::own,
        [this](UnaryCall& call) { answerFromStore<pb::AuthRoleGetRequest>(call, &AuthService::fillRole); });
    add("RoleList", Permission::admin,
        [this](UnaryCall& call) { answerFromStore<pb::AuthRoleListRequest>(call, &AuthService::fillRoles); });
}

// --- Tokens ----------------------------------------------------------------------------------------------------------

void AuthService::authenticate(UnaryCall& call) {
    m_context.node().linearizableRead([this, &call](const base::Status& status) {
        if (!status) return call.fail(status.error());
        call.resume([this](UnaryCall& ready) { comparePassword(ready); });
    });
}

void AuthService::comparePassword(UnaryCall& call) {
    pb::AuthenticateRequest request;
    if (!call.parse(request)) return;
    CallStatus refused;
    std::string hash;
    std::uint64_t revision = 0;
    m_context.node().read([&](const mvcc::Store&) {
        const auth::UserStore& users = m_context.node().users();
        const auth::User* user = users.user(request.name());
        revision = users.revision();
        if (!users.enabled())
            refused = toStatus(ApiError::authNotEnabled);
        else if (user == nullptr)
            refused = toStatus(ApiError::authFailed);
        else if (user->noPassword)
            refused = {StatusCode::unknown, "auth: authentication failed, password was given for no password user"};
        else
            hash = user->passwordHash;
    });
    if (!refused.ok()) return call.fail(std::move(refused));
    runLong(m_work, call, [this, &call, revision, hash, name = request.name(), password = request.password()] {
        if (!auth::passwordMatches(password, hash)) return call.fail(toStatus(ApiError::authFailed));
        if (m_context.callers().signedTokens() != nullptr) return giveSignedToken(call, name, revision);
        call.resume([this, name, revision](UnaryCall& checked) { giveToken(checked, name, revision); });
    });
}

// No other member has to know of it. If the password has been changed since it was compared, its revision is old.
void AuthService::giveSignedToken(UnaryCall& call, const std::string& user, std::uint64_t checkedRevision) const {
    const auto token =
        m_context.callers().signedTokens()->make({user, checkedRevision}, std::chrono::system_clock::now());
    if (!token) return call.fail({StatusCode::unknown, token.error().text});
    pb::AuthenticateResponse response;
    m_context.fillHeaderNow(*response.mutable_header());
    response.set_token(*token);
    call.reply(response);
}

void AuthService::giveToken(UnaryCall& call, const std::string& user, std::uint64_t checkedRevision) {
    const std::string letters = tokenLetters();
    if (letters.empty())
        return call.fail({StatusCode::internal, "cannot get random bytes from the system to generate a token"});
    pb::InternalAuthenticateRequest request;
    request.set_name(user);
    request.set_simple_token(letters);
    m_context.propose(
        call, RequestField::authenticate, request,
        [this, &call, letters, checkedRevision](const base::Result<node::Applied>& applied) {
            if (!applied) return failProposal(call, applied.error());
            std::uint64_t revision = 0;
            m_context.node().read([&](const mvcc::Store&) { revision = m_context.node().users().revision(); });
            // The password may have been changed since it was compared.
            if (revision != checkedRevision) return call.resume([this](UnaryCall& again) { comparePassword(again); });
            pb::AuthenticateResponse response;
            m_context.fillHeaderNow(*response.mutable_header());
            response.set_token(auth::tokenText(letters, applied->index));
            call.reply(response);
        });
}

// --- Passwords -------------------------------------------------------------------------------------------------------

template <typename Request>
void AuthService::hashAndPropose(UnaryCall& call, RequestField field, Request request) {
    runLong(m_work, call, [this, &call, field, request = std::move(request)]() mutable {
        const auto hash = auth::hashPassword(request.password(), m_context.config().bcryptCost);
        if (!hash) return call.fail(hash.error());
        request.set_hashedpassword(absl::Base64Escape(*hash));
        request.clear_password();
        call.resume([this, field, request](UnaryCall& hashed) { m_context.propose(hashed, field, request); });
    });
}

void AuthService::addUser(UnaryCall& call) {
    pb::AuthUserAddRequest request;
    if (!call.parse(request) || refusesName(call, request.name())) return;
    const bool hashed = request.password().empty() && !request.hashedpassword().empty();
    if (request.name().empty() || request.options().no_password() || hashed) {
        request.clear_password();
        return m_context.propose(call, RequestField::userAdd, request);
    }
    hashAndPropose(call, RequestField::userAdd, std::move(request));
}

void AuthService::addRole(UnaryCall& call) {
    pb::AuthRoleAddRequest request;
    if (call.parse(request) && !refusesName(call, request.name())) m_context.propose(call, RequestField::roleAdd);
}

void AuthService::changePassword(UnaryCall& call) {
    pb::AuthUserChangePasswordRequest request;
    if (!call.parse(request)) return;
    if (request.password().empty()) return m_context.propose(call, RequestField::userChangePassword, request);
    hashAndPropose(call, RequestField::userChangePassword, std::move(request));
}

// --- Questions -------------------------------------------------------------------------------------------------------

template <typename Request, typename Response>
void AuthService::answerFromStore(UnaryCall& call,
                                  base::Status (AuthService::*fill)(const UnaryCall&, Response&) const) {
    Request request;
    if (!call.parse(request)) return;
    m_context.awaitMetadata(call.info(), [this, &call, fill](const base::Status& status) {
        if (!status) return call.fail(status.error());
        Response response;
        base::Status filled;
        m_context.node().read([&](const mvcc::Store&) { filled = (this->*fill)(call, response); });
        if (!filled) return call.fail(filled.error());
        m_context.fillHeaderNow(*response.mutable_header());
        call.reply(response);
    });
}

base::Status AuthService::fillStatus(const UnaryCall&, pb::AuthStatusResponse& response) const {
    response.set_enabled(m_context.node().users().enabled());
    response.set_authrevision(m_context.node().users().revision());
    return {};
}

// Of a call whose request has been looked at.
template <typename Request>
base::Result<auth::Caller> AuthService::callerOf(const UnaryCall& call, Request& request) const {
    (void)request.ParseFromArray(call.request().data(), static_cast<int>(call.request().size()));
    return m_context.callers().of(call.info());
}

base::Status AuthService::fillUser(const UnaryCall& call, pb::AuthUserGetResponse& response) const {
    pb::AuthUserGetRequest request;
    const auto caller = callerOf(call, request);
    if (!caller) return caller.error();
    const auth::UserStore& users = m_context.node().users();
    const base::Status admin = users.checkAdmin(caller->user);
    if (!admin && caller->user != request.name()) return admin;
    const auth::User* user = users.user(request.name());
    if (user == nullptr) return makeError(ApiError::userNotFound);
    for (const std::string& role : user->roles) response.add_roles(role);
    return {};
}

base::Status AuthService::fillUsers(const UnaryCall&, pb::AuthUserListResponse& response) const {
    for (const std::string& name : m_context.node().users().userNames()) response.add_users(name);
    return {};
}

base::Status AuthService::fillRole(const UnaryCall& call, pb::AuthRoleGetResponse& response) const {
    pb::AuthRoleGetRequest request;
    const auto caller = callerOf(call, request);
    if (!caller) return caller.error();
    const auth::UserStore& users = m_context.node().users();
    if (const base::Status admin = users.checkAdmin(caller->user); !admin) {
        const auth::User* asking = users.user(caller->user);
        if (asking == nullptr || !asking->hasRole(request.role())) return admin;
    }
    const auth::Role* role = users.role(request.role());
    if (role == nullptr) return makeError(ApiError::roleNotFound);
    for (const auth::Permission& permission : role->permissions) {
        authpb::Permission& out = *response.add_perm();
        out.set_permtype(static_cast<authpb::Permission::Type>(permission.access));
        out.set_key(permission.key);
        out.set_range_end(permission.end);
    }
    return {};
}

base::Status AuthService::fillRoles(const UnaryCall&, pb::AuthRoleListResponse& response) const {
    for (const std::string& name : m_context.node().users().roleNames()) response.add_roles(name);
    return {};
}

}  // namespace raftarium::rpc
