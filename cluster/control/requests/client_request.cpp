// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/client_request.h"

#include "cluster/control/client/etcd_client.h"

#include <absl/strings/numbers.h>

#include <algorithm>
#include <deque>

namespace raftarium::control {
namespace {

using WatchCommand = requests::ControlWatch::Command;
using RemainingWords = std::deque<std::string>;

struct RequestForm {
    const char* word;
    requests::Body body;
    const char* form;
    bool hasResult;
};
std::vector<RequestForm> requestForms() {
    return {
        {"put", requests::Put{}, "put KEY VALUE", false},
        {"get", requests::Get{}, "get KEY [--serializable] [--revision N] [--no-certificate] [--wrong-key] as NAME",
         true},
        {"txn", requests::Txn{}, "txn KEY=VALUE ... [if KEY@REVISION] as NAME", true},
        {"fill", requests::Fill{}, "fill PREFIX KEYS BYTES", false},
        {"grant", requests::Grant{}, "grant SECONDS as NAME", true},
        {"size", requests::Size{}, "size as NAME", true},
        {"used", requests::Size{true}, "used as NAME", true},
        {"watch", requests::Watch{}, "watch KEY [--from REVISION] as NAME", true},
        {"hold", requests::ControlWatch{WatchCommand::hold}, "hold WATCH", false},
        {"read", requests::ControlWatch{WatchCommand::read}, "read WATCH", false},
        {"await", requests::ControlWatch{WatchCommand::await}, "await WATCH EVENTS as NAME", true},
        {"save", requests::Save{}, "save [FILE.db] as NAME", true},
        {"role", requests::AddRole{}, "role NAME read|write|readwrite KEY", false},
        {"user", requests::AddUser{}, "user NAME PASSWORD [ROLE]", false},
        {"auth", requests::SetAuth{}, "auth on|off", false},
        {"del", requests::Delete{}, "del KEY", false},
        {"compact", requests::Compact{}, "compact REVISION", false},
        {"cancel", requests::ControlWatch{WatchCommand::cancel}, "cancel WATCH", false},
        {"renew", requests::Renew{}, "renew LEASE", false},
    };
}

base::Error usageError(const RequestForm& form, const std::string& why) {
    return {base::Errc::invalidArgument, why + "; usage: at NODE " + form.form};
}

std::optional<std::string> takeWord(RemainingWords& rest) {
    if (rest.empty()) return std::nullopt;
    std::string word = std::move(rest.front());
    rest.pop_front();
    return word;
}

bool takeNumber(RemainingWords& rest, std::int64_t& into) {
    const auto word = takeWord(rest);
    return word && absl::SimpleAtoi(*word, &into) && into >= 0;
}

// Takes an option such as "--revision 7" from any position.
bool takeOption(RemainingWords& rest, std::string_view name, std::int64_t& into) {
    const auto it = std::find(rest.begin(), rest.end(), name);
    if (it == rest.end()) return true;
    const bool good = it + 1 != rest.end() && absl::SimpleAtoi(*(it + 1), &into) && into >= 0;
    rest.erase(it, good ? it + 2 : it + 1);
    return good;
}

// The last word is never the option's name, so that it can still be a value.
void takeTextOption(RemainingWords& rest, std::string_view name, std::string& into) {
    const auto it = std::find(rest.begin(), rest.end(), name);
    if (it == rest.end() || it + 1 == rest.end()) return;
    into = *(it + 1);
    rest.erase(it, it + 2);
}

bool takeFlag(RemainingWords& rest, std::string_view name) {
    const auto it = std::find(rest.begin(), rest.end(), name);
    if (it == rest.end()) return false;
    rest.erase(it);
    return true;
}

// Takes "--user ada:pen" from any position.
bool takeUserOption(RemainingWords& rest, ClientRequest& request) {
    const auto it = std::find(rest.begin(), rest.end(), "--user");
    if (it == rest.end()) return true;
    const std::string credentials = it + 1 == rest.end() ? std::string() : *(it + 1);
    const std::size_t sign = credentials.find(':');
    if (sign == std::string::npos || sign == 0) return false;
    request.asUser = credentials.substr(0, sign);
    request.password = credentials.substr(sign + 1);
    rest.erase(it, it + 2);
    return true;
}

bool takeAccess(RemainingWords& rest, requests::AddRole& request) {
    using Access = client::KeyPermission::Access;
    const std::string word = takeWord(rest).value_or("");
    request.access = word == "write" ? Access::write : word == "readwrite" ? Access::readWrite : Access::read;
    return word == "read" || word == "write" || word == "readwrite";
}

// Takes the rest of a transaction, such as "x=6 y=7 if x@12".
bool takeWrites(RemainingWords& rest, requests::Txn& request) {
    while (!rest.empty() && rest.front() != "if") {
        const std::string word = *takeWord(rest);
        const std::size_t sign = word.find('=');
        if (sign == std::string::npos || sign == 0) return false;
        request.writes.emplace_back(word.substr(0, sign), word.substr(sign + 1));
    }
    if (request.writes.empty()) return false;
    if (rest.empty()) return true;
    takeWord(rest);  // if
    const auto word = takeWord(rest);
    const std::size_t sign = word ? word->rfind('@') : std::string::npos;
    std::int64_t revision = 0;
    if (sign == std::string::npos || !absl::SimpleAtoi(word->substr(sign + 1), &revision)) return false;
    request.compare.emplace(word->substr(0, sign), revision);
    return std::any_of(request.writes.begin(), request.writes.end(),
                       [&](const auto& write) { return write.first == request.compare->first; });
}

struct ArgumentReader {
    RemainingWords& rest;

    bool word(std::string& into) const {
        auto next = takeWord(rest);
        if (next) into = std::move(*next);
        return next.has_value();
    }
    bool keys(requests::Keys& into) const {
        if (!word(into.key)) return false;
        into.isPrefix = into.key.ends_with('*');
        if (into.isPrefix) into.key.pop_back();
        return true;
    }

    bool operator()(requests::Put& put) const {
        takeTextOption(rest, "--lease", put.leaseId);
        return word(put.key) && word(put.value);
    }
    bool operator()(requests::Get& get) const {
        get.serializable = takeFlag(rest, "--serializable");
        get.noCertificate = takeFlag(rest, "--no-certificate");
        get.wrongKey = takeFlag(rest, "--wrong-key");
        return takeOption(rest, "--revision", get.revision) && word(get.key);
    }
    bool operator()(requests::Delete& del) const { return keys(del.keys); }
    bool operator()(requests::Txn& txn) const { return takeWrites(rest, txn); }
    bool operator()(requests::Fill& fill) const {
        return word(fill.prefix) && takeNumber(rest, fill.count) && takeNumber(rest, fill.bytes);
    }
    bool operator()(requests::Grant& grant) const { return takeNumber(rest, grant.seconds) && grant.seconds > 0; }
    bool operator()(requests::Renew& renew) const { return word(renew.leaseId); }
    bool operator()(requests::Compact& compact) const {
        return takeNumber(rest, compact.revision) && compact.revision > 0;
    }
    bool operator()(requests::Size&) const { return true; }
    bool operator()(requests::Save& save) const {
        return !word(save.file) || (save.file.ends_with(".db") && save.file.find('/') == std::string::npos);
    }
    bool operator()(requests::Watch& watch) const {
        return takeOption(rest, "--from", watch.revision) && keys(watch.keys);
    }
    bool operator()(requests::ControlWatch& watch) const {
        return word(watch.name) && (watch.command != WatchCommand::await || takeNumber(rest, watch.count));
    }
    bool operator()(requests::AddRole& role) const {
        return word(role.name) && takeAccess(rest, role) && keys(role.keys);
    }
    bool operator()(requests::AddUser& user) const {
        return word(user.name) && word(user.password) && (rest.empty() || word(user.role));
    }
    bool operator()(requests::SetAuth& auth) const {
        auth.enable = takeFlag(rest, "on");
        return auth.enable || takeFlag(rest, "off");
    }
};

}  // namespace

std::pair<std::string, std::string> requests::Keys::range() const {
    if (!isPrefix) return {key, std::string()};
    return {key.empty() ? std::string(1, '\0') : key, client::prefixEnd(key)};
}

base::Result<ClientRequest> parseClientRequest(std::vector<std::string> words, bool hasResultName) {
    RemainingWords rest(words.begin(), words.end());
    ClientRequest request;
    request.node = takeWord(rest).value_or("");
    const std::string verb = takeWord(rest).value_or("");
    static const std::vector<RequestForm> kRequestForms = requestForms();
    const auto form = std::ranges::find_if(kRequestForms, [&](const RequestForm& one) { return verb == one.word; });
    if (form == kRequestForms.end()) {
        std::string known;
        for (const RequestForm& one : kRequestForms) known += (known.empty() ? "" : ", ") + std::string(one.word);
        return base::Error{base::Errc::invalidArgument,
                           "unknown client command \"" + verb + "\"; the commands are: " + known};
    }
    request.body = form->body;
    takeTextOption(rest, "--client", request.client);
    if (!takeUserOption(rest, request)) return usageError(*form, "--user needs NAME:PASSWORD");
    if (!std::visit(ArgumentReader{rest}, request.body)) return usageError(*form, "missing or invalid argument");
    if (!rest.empty()) return usageError(*form, "\"" + rest.front() + "\" is an unexpected argument");
    if (form->hasResult && !hasResultName) return usageError(*form, "this command needs a name for its result");
    if (!form->hasResult && hasResultName) return usageError(*form, "this command has no result to name");
    return request;
}

}  // namespace raftarium::control
