// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/requests/client_request.h"

#include "cluster/client/etcd_client.h"

#include <absl/strings/numbers.h>

#include <algorithm>
#include <array>
#include <deque>

namespace raftarium::control {
namespace {

using Verb = ClientRequest::Verb;
using RemainingWords = std::deque<std::string>;

struct RequestForm {
    const char* word;
    Verb verb;
    const char* form;
    bool hasResult;
};
constexpr std::array kRequestForms{
    RequestForm{"put", Verb::put, "put KEY VALUE", false},
    RequestForm{"get", Verb::get, "get KEY [--serializable] [--revision N] [--no-certificate] [--wrong-key] as NAME",
                true},
    RequestForm{"txn", Verb::txn, "txn KEY=VALUE ... [if KEY@REVISION] as NAME", true},
    RequestForm{"fill", Verb::fill, "fill PREFIX KEYS BYTES", false},
    RequestForm{"grant", Verb::grant, "grant SECONDS as NAME", true},
    RequestForm{"size", Verb::size, "size as NAME", true},
    RequestForm{"used", Verb::used, "used as NAME", true},
    RequestForm{"watch", Verb::watch, "watch KEY [--from REVISION] as NAME", true},
    RequestForm{"hold", Verb::hold, "hold WATCH", false},
    RequestForm{"read", Verb::read, "read WATCH", false},
    RequestForm{"await", Verb::await, "await WATCH EVENTS as NAME", true},
    RequestForm{"save", Verb::save, "save [FILE.db] as NAME", true},
    RequestForm{"role", Verb::role, "role NAME read|write|readwrite KEY", false},
    RequestForm{"user", Verb::user, "user NAME PASSWORD [ROLE]", false},
    RequestForm{"auth", Verb::auth, "auth on|off", false},
    RequestForm{"del", Verb::del, "del KEY", false},
    RequestForm{"compact", Verb::compact, "compact REVISION", false},
    RequestForm{"cancel", Verb::cancel, "cancel WATCH", false},
    RequestForm{"renew", Verb::renew, "renew LEASE", false},
};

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

bool takeAccess(RemainingWords& rest, ClientRequest& request) {
    using Access = client::KeyPermission::Access;
    const std::string word = takeWord(rest).value_or("");
    request.access = word == "write" ? Access::write : word == "readwrite" ? Access::readWrite : Access::read;
    return word == "read" || word == "write" || word == "readwrite";
}

// Takes the rest of a transaction, such as "x=6 y=7 if x@12".
bool takeWrites(RemainingWords& rest, ClientRequest& request) {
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

bool takeArguments(RemainingWords& rest, ClientRequest& request) {
    const auto one = [&](std::string& into) {
        auto word = takeWord(rest);
        if (word) into = std::move(*word);
        return word.has_value();
    };
    const auto keyOrPrefix = [&] {
        if (!one(request.key)) return false;
        request.prefix = request.key.ends_with('*');
        if (request.prefix) request.key.pop_back();
        return true;
    };
    switch (request.verb) {
        case Verb::renew:
            return one(request.leaseId);
        case Verb::put:
            takeTextOption(rest, "--lease", request.leaseId);
            return one(request.key) && one(request.value);
        case Verb::get: {
            request.serializable = takeFlag(rest, "--serializable");
            request.noCertificate = takeFlag(rest, "--no-certificate");
            request.wrongKey = takeFlag(rest, "--wrong-key");
            return takeOption(rest, "--revision", request.revision) && one(request.key);
        }
        case Verb::txn:
            return takeWrites(rest, request);
        case Verb::fill:
            return one(request.key) && takeNumber(rest, request.number) && takeNumber(rest, request.bytes);
        case Verb::grant:
            return takeNumber(rest, request.number) && request.number > 0;
        case Verb::watch:
            return takeOption(rest, "--from", request.revision) && keyOrPrefix();
        case Verb::compact:
            return takeNumber(rest, request.revision) && request.revision > 0;
        case Verb::del:
            return keyOrPrefix();
        case Verb::cancel:
        case Verb::hold:
        case Verb::read:
            return one(request.name);
        case Verb::await:
            return one(request.name) && takeNumber(rest, request.number);
        case Verb::role:
            return one(request.name) && takeAccess(rest, request) && keyOrPrefix();
        case Verb::user:
            return one(request.name) && one(request.value) && (rest.empty() || one(request.role));
        case Verb::auth:
            request.enable = takeFlag(rest, "on");
            return request.enable || takeFlag(rest, "off");
        case Verb::size:
        case Verb::used:
            return true;
        case Verb::save:
            return !one(request.name) || (request.name.ends_with(".db") && request.name.find('/') == std::string::npos);
    }
    return false;
}

}  // namespace

std::pair<std::string, std::string> ClientRequest::keyRange() const {
    if (!prefix) return {key, std::string()};
    return {key.empty() ? std::string(1, '\0') : key, client::prefixEnd(key)};
}

base::Result<ClientRequest> parseClientRequest(std::vector<std::string> words, bool hasResultName) {
    RemainingWords rest(words.begin(), words.end());
    ClientRequest request;
    request.node = takeWord(rest).value_or("");
    const std::string verb = takeWord(rest).value_or("");
    const auto form = std::ranges::find_if(kRequestForms, [&](const RequestForm& one) { return verb == one.word; });
    if (form == kRequestForms.end()) {
        std::string known;
        for (const RequestForm& one : kRequestForms) known += (known.empty() ? "" : ", ") + std::string(one.word);
        return base::Error{base::Errc::invalidArgument,
                           "unknown client command \"" + verb + "\"; the commands are: " + known};
    }
    request.verb = form->verb;
    takeTextOption(rest, "--client", request.client);
    if (!takeUserOption(rest, request)) return usageError(*form, "--user needs NAME:PASSWORD");
    if (!takeArguments(rest, request)) return usageError(*form, "missing or invalid argument");
    if (!rest.empty()) return usageError(*form, "\"" + rest.front() + "\" is an unexpected argument");
    if (form->hasResult && !hasResultName) return usageError(*form, "this command needs a name for its result");
    if (!form->hasResult && hasResultName) return usageError(*form, "this command has no result to name");
    return request;
}

}  // namespace raftarium::control
