// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/lesson/deed.h"

#include "cluster/schedule/library.h"

#include <absl/strings/numbers.h>

#include <algorithm>
#include <array>
#include <deque>

namespace raftarium::lesson {
namespace {

using Verb = Call::Verb;
using Rest = std::deque<std::string>;

struct CallForm {
    const char* word;
    Verb verb;
    const char* form;
    bool hasResult;
};
constexpr std::array kCallForms{
    CallForm{"put", Verb::put, "put KEY VALUE", false},
    CallForm{"get", Verb::get, "get KEY [--serializable] [--revision N] [--no-certificate] as NAME", true},
    CallForm{"txn", Verb::txn, "txn KEY=VALUE ... [if KEY@REVISION] as NAME", true},
    CallForm{"fill", Verb::fill, "fill PREFIX KEYS BYTES", false},
    CallForm{"grant", Verb::grant, "grant SECONDS as NAME", true},
    CallForm{"size", Verb::size, "size as NAME", true},
    CallForm{"used", Verb::used, "used as NAME", true},
    CallForm{"watch", Verb::watch, "watch KEY [--from REVISION] as NAME", true},
    CallForm{"hold", Verb::hold, "hold WATCH", false},
    CallForm{"read", Verb::read, "read WATCH", false},
    CallForm{"await", Verb::await, "await WATCH EVENTS as NAME", true},
    CallForm{"save", Verb::save, "save [FILE.db] as NAME", true},
    CallForm{"role", Verb::role, "role NAME read|write|readwrite KEY", false},
    CallForm{"user", Verb::user, "user NAME PASSWORD [ROLE]", false},
    CallForm{"auth", Verb::auth, "auth on|off", false},
    CallForm{"del", Verb::del, "del KEY", false},
    CallForm{"compact", Verb::compact, "compact REVISION", false},
    CallForm{"cancel", Verb::cancel, "cancel WATCH", false},
};

base::Error misformed(const CallForm& form, const std::string& why) {
    return {base::Errc::invalidArgument, why + "; usage: at NODE " + form.form};
}

std::optional<std::string> takeWord(Rest& rest) {
    if (rest.empty()) return std::nullopt;
    std::string word = std::move(rest.front());
    rest.pop_front();
    return word;
}

bool takeNumber(Rest& rest, std::int64_t& into) {
    const auto word = takeWord(rest);
    return word && absl::SimpleAtoi(*word, &into) && into >= 0;
}

// "--revision 7" anywhere in the rest.
bool takeOption(Rest& rest, std::string_view name, std::int64_t& into) {
    const auto it = std::find(rest.begin(), rest.end(), name);
    if (it == rest.end()) return true;
    const bool good = it + 1 != rest.end() && absl::SimpleAtoi(*(it + 1), &into) && into >= 0;
    rest.erase(it, good ? it + 2 : it + 1);
    return good;
}

bool takeFlag(Rest& rest, std::string_view name) {
    const auto it = std::find(rest.begin(), rest.end(), name);
    if (it == rest.end()) return false;
    rest.erase(it);
    return true;
}

// "--user ada:pen" anywhere in the rest.
bool takeCaller(Rest& rest, Call& call) {
    const auto it = std::find(rest.begin(), rest.end(), "--user");
    if (it == rest.end()) return true;
    const std::string who = it + 1 == rest.end() ? std::string() : *(it + 1);
    const std::size_t sign = who.find(':');
    if (sign == std::string::npos || sign == 0) return false;
    call.asUser = who.substr(0, sign);
    call.password = who.substr(sign + 1);
    rest.erase(it, it + 2);
    return true;
}

bool takeAccess(Rest& rest, Call& call) {
    using Access = client::KeyPermission::Access;
    const std::string word = takeWord(rest).value_or("");
    call.access = word == "write" ? Access::write : word == "readwrite" ? Access::readWrite : Access::read;
    return word == "read" || word == "write" || word == "readwrite";
}

// x=6 y=7 if x@12
bool takeWrites(Rest& rest, Call& call) {
    while (!rest.empty() && rest.front() != "if") {
        const std::string word = *takeWord(rest);
        const std::size_t sign = word.find('=');
        if (sign == std::string::npos || sign == 0) return false;
        call.writes.emplace_back(word.substr(0, sign), word.substr(sign + 1));
    }
    if (call.writes.empty()) return false;
    if (rest.empty()) return true;
    takeWord(rest);  // if
    const auto word = takeWord(rest);
    const std::size_t sign = word ? word->rfind('@') : std::string::npos;
    std::int64_t revision = 0;
    if (sign == std::string::npos || !absl::SimpleAtoi(word->substr(sign + 1), &revision)) return false;
    call.guard.emplace(word->substr(0, sign), revision);
    return std::any_of(call.writes.begin(), call.writes.end(),
                       [&](const auto& write) { return write.first == call.guard->first; });
}

bool takeArguments(Rest& rest, Call& call) {
    const auto one = [&](std::string& into) {
        auto word = takeWord(rest);
        if (word) into = std::move(*word);
        return word.has_value();
    };
    switch (call.verb) {
        case Verb::put:
            return one(call.key) && one(call.value);
        case Verb::get: {
            call.serializable = takeFlag(rest, "--serializable");
            call.noCertificate = takeFlag(rest, "--no-certificate");
            return takeOption(rest, "--revision", call.revision) && one(call.key);
        }
        case Verb::txn:
            return takeWrites(rest, call);
        case Verb::fill:
            return one(call.key) && takeNumber(rest, call.number) && takeNumber(rest, call.bytes);
        case Verb::grant:
            return takeNumber(rest, call.number) && call.number > 0;
        case Verb::watch:
            return takeOption(rest, "--from", call.revision) && one(call.key);
        case Verb::compact:
            return takeNumber(rest, call.revision) && call.revision > 0;
        case Verb::del:
        case Verb::cancel:
        case Verb::hold:
        case Verb::read:
            return one(call.key);
        case Verb::await:
            return one(call.key) && takeNumber(rest, call.number);
        case Verb::role:
            return one(call.key) && takeAccess(rest, call) && one(call.value);
        case Verb::user:
            return one(call.key) && one(call.value) && (rest.empty() || one(call.role));
        case Verb::auth:
            return one(call.key) && (call.key == "on" || call.key == "off");
        case Verb::size:
        case Verb::used:
            return true;
        case Verb::save:
            call.key = takeWord(rest).value_or("");
            return call.key.empty() || (call.key.ends_with(".db") && call.key.find('/') == std::string::npos);
    }
    return false;
}

// "as NAME" at the end of a line; empty: it has none.
std::string takeResultName(Rest& rest) {
    if (rest.size() < 2 || rest[rest.size() - 2] != "as") return {};
    std::string name = rest.back();
    rest.resize(rest.size() - 2);
    return name;
}

base::Result<Doing> parseCall(Rest rest) {
    Call call;
    takeWord(rest);  // at
    call.node = takeWord(rest).value_or("");
    const std::string verb = takeWord(rest).value_or("");
    const auto form =
        std::find_if(kCallForms.begin(), kCallForms.end(), [&](const CallForm& one) { return verb == one.word; });
    if (form == kCallForms.end()) {
        std::string known;
        for (const CallForm& one : kCallForms) known += (known.empty() ? "" : ", ") + std::string(one.word);
        return base::Error{base::Errc::invalidArgument,
                           "unknown client command \"" + verb + "\"; the commands are: " + known};
    }
    call.verb = form->verb;
    call.as = takeResultName(rest);
    if (!takeCaller(rest, call)) return misformed(*form, "--user needs NAME:PASSWORD");
    if (!takeArguments(rest, call)) return misformed(*form, "missing or invalid argument");
    if (!rest.empty()) return misformed(*form, "\"" + rest.front() + "\" is an unexpected argument");
    if (form->hasResult && call.as.empty()) return misformed(*form, "this command needs a name for its result");
    if (!form->hasResult && !call.as.empty()) return misformed(*form, "this command has no result to name");
    return Doing(std::move(call));
}

base::Result<Doing> parsePlay(Rest rest) {
    takeWord(rest);  // play
    Play play;
    play.withRule = takeFlag(rest, "--with-rule");
    play.as = takeResultName(rest);
    play.schedule = takeWord(rest).value_or("");
    const schedule::Schedule* const found = schedule::builtInSchedule(play.schedule);
    if (found == nullptr)
        return base::Error{base::Errc::notFound, "unknown schedule \"" + play.schedule +
                                                     "\"; run 'raftariumctl schedule list' to list the schedules"};
    std::int64_t steps = static_cast<std::int64_t>(found->steps.size());
    const std::int64_t all = steps;
    if ((!rest.empty() && !takeNumber(rest, steps)) || !rest.empty() || steps > all)
        return base::Error{base::Errc::invalidArgument, "usage: play " + play.schedule +
                                                            " [STEPS] [--with-rule] [as NAME], with 0 to " +
                                                            std::to_string(all) + " steps"};
    play.steps = static_cast<std::size_t>(steps);
    return Doing(std::move(play));
}

}  // namespace

base::Result<Doing> parseDeed(std::string_view line) {
    auto words = control::shellWords(line);
    if (!words) return words.error();
    if (words->empty()) return base::Error{base::Errc::invalidArgument, "the command is empty"};
    if (words->front() == "at") return parseCall(Rest(words->begin(), words->end()));
    if (words->front() == "play") return parsePlay(Rest(words->begin(), words->end()));
    auto action = control::actionOfWords(std::move(*words));
    if (!action) return action.error();
    return Doing(std::move(*action));
}

}  // namespace raftarium::lesson
