// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/byte_text.h"
#include "cluster/control/action/action_words.h"

#include <absl/strings/ascii.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <span>

namespace raftarium::control {
namespace {

using base::Text;

using Words = std::vector<std::string>;

base::Error refuse(Text text) { return base::sayError(base::Errc::invalidArgument, std::move(text)); }

struct Printer {
    Words words, options;
    std::string verb;

    void option(const char* name, std::string value) {
        options.emplace_back(name);
        options.push_back(std::move(value));
    }
    void command(const char*, const char* word, const char*) { verb = word; }
    void keyword(const char* word) { words.emplace_back(word); }
    void node(const char*, const char*, std::string& field) { words.push_back(field); }
    void name(const char*, const char*, std::string& field) { words.push_back(field); }
    void nodeOption(const char*, const char* name, const char*, std::string& field) { option(name, field); }
    void flag(const char*, const char* name, const char*, bool& field, bool given) {
        if (field == given) options.emplace_back(name);
    }
    void time(const char*, const char*, std::int64_t& field) { words.push_back(timeText(field)); }
    void timeOption(const char*, const char* name, const char*, std::int64_t& field) {
        if (field != 0) option(name, timeText(field));
    }
    void share(const char*, const char*, double& field) { words.push_back(shareText(field)); }
    void speed(const char*, const char*, double& field) { words.push_back(speedText(field)); }
    void groups(const char*, const char*, std::vector<Words>& field) {
        for (const Words& group : field) words.push_back(absl::StrJoin(group, ","));
    }
    void held(const char*, const char*, HeldName& field) { words.push_back(heldText(field)); }
    void how(const char*, HeldAction&) {}
    void pace(const char*, const char*, PaceSpec& field) {
        if (const auto preset = presetOf(field)) {
            words.emplace_back(paceName(*preset));
            return;
        }
        option("--heartbeat", timeText(field.heartbeatMs));
        option("--election", timeText(field.electionMs));
        option("--link-delay", timeText(field.linkDelayMs));
    }
    void onOff(const char*, const char* name, const char*, std::optional<bool>& field) {
        if (field) option(name, *field ? "on" : "off");
    }
    void bytes(const char*, const char*, std::string& field) { words.push_back(base::byteText(field)); }
    void numberOption(const char*, const char* name, const char*, std::int64_t& field) {
        if (field != 0) option(name, std::to_string(field));
    }
    void keys(const char*, const char*, std::vector<KeySet>& field) {
        for (const KeySet& set : field) words.push_back(keySetWord(set));
    }
};

// "delay FROM TO TIME [--jitter TIME]"
struct Usage {
    std::string text;

    void add(const std::string& word) { text += (text.empty() ? "" : " ") + word; }
    void command(const char*, const char* verb, const char*) { add(verb); }
    void keyword(const char* word) { add(word); }
    void node(const char* name, const char*, std::string&) { add(absl::AsciiStrToUpper(name)); }
    void name(const char* name, const char*, std::string&) { add(absl::AsciiStrToUpper(name)); }
    void nodeOption(const char*, const char* name, const char*, std::string&) { add(std::string(name) + " NODE"); }
    void flag(const char*, const char* name, const char*, bool&, bool) { add("[" + std::string(name) + "]"); }
    void time(const char*, const char*, std::int64_t&) { add("TIME"); }
    void timeOption(const char*, const char* name, const char*, std::int64_t&) {
        add("[" + std::string(name) + " TIME]");
    }
    void share(const char*, const char*, double&) { add("SHARE"); }
    void speed(const char*, const char*, double&) { add("FACTOR"); }
    void groups(const char*, const char*, std::vector<Words>&) { add("GROUP GROUP..."); }
    void held(const char*, const char*, HeldName&) { add("MESSAGE"); }
    void how(const char*, HeldAction&) {}
    void pace(const char*, const char*, PaceSpec&) {
        add("classroom|paper|etcd, or pace --heartbeat TIME --election TIME [--link-delay TIME]");
    }
    void onOff(const char*, const char* name, const char*, std::optional<bool>&) {
        add("[" + std::string(name) + " on|off]");
    }
    void bytes(const char* name, const char*, std::string&) { add(absl::AsciiStrToUpper(name)); }
    void numberOption(const char*, const char* name, const char*, std::int64_t&) {
        add("[" + std::string(name) + " NUMBER]");
    }
    void keys(const char*, const char*, std::vector<KeySet>&) { add("KEY KEY..."); }
};

// Walks through a description twice: first the options are taken out of the words, then come the words in their order.
// Keeps the first problem.
struct ActionReader {
    Words words;  // after the verb
    bool options = true;
    std::size_t next = 0;
    std::size_t flagsEnd = 0;  // words from here on stood after "--": they are no options
    std::optional<Text> problem;
    std::string otherKeyword;  // set if the words are those of another kind with this verb: what this kind expects

    void fail(Text text) {
        if (!problem) problem = std::move(text);
    }
    std::optional<std::string> takeOption(const char* name, bool hasValue) {
        const std::string prefix = std::string(name) + "=";
        for (std::size_t i = 0; i < flagsEnd; ++i) {
            const bool inOne = hasValue && words[i].starts_with(prefix);
            if (words[i] != name && !inOne) continue;
            std::string value = inOne ? words[i].substr(prefix.size()) : std::string();
            if (hasValue && !inOne) {
                if (i + 1 >= flagsEnd) {
                    fail({RAFTARIUM_TEXT("Control", "{0} needs a value"), {name}});
                    return std::nullopt;
                }
                value = words[i + 1];
                words.erase(words.begin() + static_cast<std::ptrdiff_t>(i));
                --flagsEnd;
            }
            words.erase(words.begin() + static_cast<std::ptrdiff_t>(i));
            --flagsEnd;
            return value;
        }
        return std::nullopt;
    }
    std::optional<std::string> takeWord(const char* name) {
        if (next < words.size()) return words[next++];
        fail({RAFTARIUM_TEXT("Control", "{0} is missing"), {absl::AsciiStrToUpper(name)}});
        return std::nullopt;
    }
    void readTime(const char* name, const std::string& word, std::int64_t& field) {
        if (const auto ms = parseTime(word))
            field = *ms;
        else
            fail({RAFTARIUM_TEXT("Control", "{0} {1}: must be a duration in whole milliseconds, such as 200ms or 1.5s"),
                  {name, word}});
    }

    void command(const char*, const char*, const char*) {}
    void keyword(const char* word) {
        if (options || problem) return;
        const auto given = takeWord("what");
        if (!given || *given == word) return;
        otherKeyword = word;
        fail({RAFTARIUM_TEXT("Control", "unexpected \"{0}\""), {*given}});
    }
    void node(const char* name, const char*, std::string& field) {
        if (options) return;
        const auto word = takeWord(name);
        if (!word) return;
        field = *word;
        if (field.empty()) fail({RAFTARIUM_TEXT("Control", "{0} is empty"), {absl::AsciiStrToUpper(name)}});
    }
    void name(const char* field, const char* help, std::string& value) { node(field, help, value); }
    void nodeOption(const char*, const char* name, const char*, std::string& field) {
        if (!options) return;
        if (const auto value = takeOption(name, true))
            field = *value;
        else
            fail({RAFTARIUM_TEXT("Control", "{0} is missing"), {name}});
    }
    void flag(const char*, const char* name, const char*, bool& field, bool given) {
        if (options) field = takeOption(name, false) ? given : !given;
    }
    void time(const char*, const char*, std::int64_t& field) {
        if (options) return;
        if (const auto word = takeWord("time")) readTime("TIME", *word, field);
    }
    void timeOption(const char*, const char* name, const char*, std::int64_t& field) {
        if (!options) return;
        if (const auto value = takeOption(name, true)) readTime(name, *value, field);
    }
    void share(const char*, const char*, double& field) {
        if (options) return;
        const auto word = takeWord("share");
        if (!word) return;
        if (const auto read = parseShare(*word))
            field = *read;
        else
            fail({RAFTARIUM_TEXT("Control", "percentage {0}: must be 0% to 100%"), {*word}});
    }
    void speed(const char* name, const char*, double& field) {
        if (options) return;
        const auto word = takeWord(name);
        if (!word) return;
        if (const auto read = parseSpeed(*word))
            field = *read;
        else
            fail({RAFTARIUM_TEXT("Control", "speed {0}: must be from 1/100 to 4, such as 1/10 or 2"), {*word}});
    }
    void groups(const char*, const char*, std::vector<Words>& field) {
        if (options) return;
        if (next >= words.size()) (void)takeWord("group");
        for (; next < words.size(); ++next) {
            field.push_back(absl::StrSplit(words[next], ','));
            for (const std::string& name : field.back()) {
                if (!name.empty()) continue;
                fail({RAFTARIUM_TEXT("Control", "group \"{0}\" has an empty name"), {words[next]}});
            }
        }
    }
    void held(const char*, const char*, HeldName& field) {
        if (options) return;
        const auto word = takeWord("message");
        if (!word) return;
        if (auto message = parseHeld(*word))
            field = std::move(*message);
        else
            fail({RAFTARIUM_TEXT("Control", "message {0}: must be a held message such as n1:42, or all"), {*word}});
    }
    void how(const char*, HeldAction&) {}
    void pace(const char*, const char*, PaceSpec& field) {
        if (options) {
            const auto heartbeat = takeOption("--heartbeat", true), election = takeOption("--election", true),
                       delay = takeOption("--link-delay", true);
            if (!heartbeat && !election && !delay) return;
            ownPace = true;
            if (!heartbeat || !election)
                fail({RAFTARIUM_TEXT("Control", "a custom pace needs --heartbeat and --election"), {}});
            if (heartbeat) readTime("--heartbeat", *heartbeat, field.heartbeatMs);
            if (election) readTime("--election", *election, field.electionMs);
            if (delay) readTime("--link-delay", *delay, field.linkDelayMs);
            return;
        }
        if (ownPace) return;
        const auto word = takeWord("pace");
        if (!word) return;
        if (const auto preset = pacePreset(*word))
            field = paceOf(*preset);
        else
            fail({RAFTARIUM_TEXT("Control", "{0}: must be classroom, paper or etcd"), {*word}});
    }
    void onOff(const char*, const char* name, const char*, std::optional<bool>& field) {
        if (!options) return;
        const auto value = takeOption(name, true);
        if (!value) return;
        if (*value == "on" || *value == "true")
            field = true;
        else if (*value == "off" || *value == "false")
            field = false;
        else
            fail({RAFTARIUM_TEXT("Control", "{0} {1}: must be on or off"), {name, *value}});
    }
    void bytes(const char* name, const char*, std::string& field) {
        if (options) return;
        const auto word = takeWord(name);
        if (!word) return;
        if (auto read = base::bytesOfText(*word))
            field = std::move(*read);
        else
            fail({RAFTARIUM_TEXT("Control", "{0}: invalid escape; use \\\\ \\n \\t \\r or \\xNN"), {*word}});
    }
    void numberOption(const char*, const char* name, const char*, std::int64_t& field) {
        if (!options) return;
        const auto value = takeOption(name, true);
        if (value && (!absl::SimpleAtoi(*value, &field) || field < 0))
            fail({RAFTARIUM_TEXT("Control", "{0} {1}: must be a non-negative integer"), {name, *value}});
    }

    void keys(const char*, const char*, std::vector<KeySet>& field) {
        if (options) return;
        if (next >= words.size()) (void)takeWord("key");
        for (; next < words.size(); ++next) {
            if (auto set = parseKeySet(words[next]))
                field.push_back(std::move(*set));
            else
                fail({RAFTARIUM_TEXT("Control", "{0}: invalid escape; use \\\\ \\n \\t \\r or \\xNN"), {words[next]}});
        }
    }

    void finishOptions() {
        for (std::size_t i = 0; i < flagsEnd; ++i) {
            if (words[i].size() > 1 && words[i][0] == '-')
                fail({RAFTARIUM_TEXT("Control", "unknown option {0}"), {words[i]}});
        }
        options = false;
    }
    void finish() {
        if (next < words.size()) fail({RAFTARIUM_TEXT("Control", "unexpected argument \"{0}\""), {words[next]}});
    }
    bool ownPace = false;
};

struct VerbOf : NoFields {
    std::string verb;
    void command(const char*, const char* word, const char*) { verb = word; }
};

template <typename Visitor>
Visitor& walk(Action& action, Visitor& visitor) {
    std::visit([&](auto& one) { describe(one, visitor); }, action);
    return visitor;
}

std::string usageOf(Action& action) {
    Usage usage;
    return walk(action, usage).text;
}

// Returns the verb of each prototype, in the same order.
const Words& prototypeVerbs() {
    static const Words verbs = [] {
        Words all;
        for (Action action : actionPrototypes()) {
            VerbOf each;
            all.push_back(walk(action, each).verb);
        }
        return all;
    }();
    return verbs;
}

base::Error unknownVerb(const std::string& word) {
    Words verbs;
    for (const std::string& verb : prototypeVerbs())
        if (std::find(verbs.begin(), verbs.end(), verb) == verbs.end()) verbs.push_back(verb);
    return refuse({RAFTARIUM_TEXT("Control", "unknown action \"{0}\"; valid actions are {1}"),
                   {word.substr(0, 60), absl::StrJoin(verbs, ", ")}});
}

// One kind with these words; the words stand in `reader`.
std::optional<Action> read(Action action, ActionReader& reader, std::optional<Text>& problem) {
    walk(action, reader);
    reader.finishOptions();
    if (!reader.problem) walk(action, reader);
    reader.finish();
    if (!reader.problem) {
        const auto* protocol = std::get_if<SetProtocol>(&action);
        if (protocol && !protocol->preVote && !protocol->checkQuorum)
            reader.fail({RAFTARIUM_TEXT("Control", "specify --pre-vote on|off or --check-quorum on|off"), {}});
    }
    problem = std::move(reader.problem);
    return problem ? std::nullopt : std::optional<Action>(std::move(action));
}

base::Result<Action> readWords(const Words& words, std::size_t flagsEnd) {
    if (words.empty()) return refuse({RAFTARIUM_TEXT("Control", "an action starts with a verb, such as kill n2"), {}});
    const Words& verbs = prototypeVerbs();
    if (std::ranges::count(verbs, words.front()) == 0) return unknownVerb(words.front());
    base::Error error;
    bool understood = false;  // the error is of the kind that was meant
    Words keywords;           // of the kinds that were not meant
    for (std::size_t i = 0; i < verbs.size(); ++i) {
        if (verbs[i] != words.front()) continue;
        Action prototype = actionPrototypes()[i];
        ActionReader reader;
        reader.words.assign(words.begin() + 1, words.end());
        reader.flagsEnd = flagsEnd - 1;
        std::optional<Text> problem;
        if (auto action = read(prototype, reader, problem)) return std::move(*action);
        const bool otherKind = !reader.otherKeyword.empty();
        if (otherKind && understood) continue;
        understood = !otherKind;
        if (otherKind) {
            keywords.push_back(reader.otherKeyword);
            error = refuse({RAFTARIUM_TEXT("Control", "{0}: {1}; the first argument must be one of: {2}"),
                            {words.front(), std::move(*problem), absl::StrJoin(keywords, ", ")}});
            continue;
        }
        // Of two kinds with one verb ("stop", "stop n2") the one with more words says what is wrong.
        error = refuse({RAFTARIUM_TEXT("Control", "{0}: {1}; usage: {2}"),
                        {words.front(), std::move(*problem), usageOf(prototype)}});
    }
    return error;
}

// --cluster NAME among the options; its value.
base::Result<std::string> takeCluster(Words& words, std::size_t& flagsEnd) {
    ActionReader reader;
    reader.words = words;
    reader.flagsEnd = flagsEnd;
    const auto cluster = reader.takeOption("--cluster", true);
    if (reader.problem) return refuse(std::move(*reader.problem));
    words = std::move(reader.words);
    flagsEnd = reader.flagsEnd;
    return cluster.value_or("");
}

// Takes the first "--" away; words before it may be options.
std::size_t takeDoubleDash(Words& words) {
    const auto dash = std::find(words.begin(), words.end(), "--");
    const auto end = static_cast<std::size_t>(dash - words.begin());
    if (dash != words.end()) words.erase(dash);
    return end;
}

base::Result<ActionLine> readClusterLine(Words words) {
    std::size_t flagsEnd = takeDoubleDash(words);
    auto cluster = takeCluster(words, flagsEnd);
    if (!cluster) return cluster.error();
    auto action = readWords(words, flagsEnd);
    if (!action) return action.error();
    return ActionLine{std::move(*action), {std::move(*cluster), {}}};
}

}  // namespace

std::vector<std::string> actionWords(const Action& action) {
    Action copy = action;
    Printer printer;
    walk(copy, printer);
    Words out{printer.verb};
    // The options first: after "--" every word is one that stands for itself.
    out.insert(out.end(), printer.options.begin(), printer.options.end());
    const auto like = [](const std::string& word) { return word.starts_with('-'); };
    if (std::any_of(printer.words.begin(), printer.words.end(), like)) out.emplace_back("--");
    out.insert(out.end(), printer.words.begin(), printer.words.end());
    return out;
}

std::string printAction(const Action& action, const ActionTarget& target) {
    if (const auto* put = std::get_if<Put>(&action)) return etcdctlPut(target.servers, put->key, put->value);
    if (const auto* gone = std::get_if<DeleteKey>(&action))
        return etcdctlDelete(target.servers, gone->key, gone->modRevision);
    return clusterCommand(target.cluster, actionWords(action));
}

base::Result<Action> actionOfWords(std::vector<std::string> words) {
    const std::size_t flagsEnd = takeDoubleDash(words);
    return readWords(words, flagsEnd);
}

base::Result<ActionLine> parseAction(std::string_view line) {
    const auto etcdctl = parseEtcdctl(line);
    if (!etcdctl) return etcdctl.error();
    if (*etcdctl) {
        const EtcdctlLine& read = **etcdctl;
        if (read.verb == EtcdctlLine::Verb::put) return ActionLine{Put{read.key, read.value}, {"", read.servers}};
        return ActionLine{DeleteKey{read.key, read.modRevision}, {"", read.servers}};
    }
    auto words = shellWords(line);
    if (!words) return words.error();
    if (!words->empty() && words->front() == "raftariumctl") {
        if (words->size() < 2 || (*words)[1] != "cluster") {
            return refuse(
                {RAFTARIUM_TEXT(
                     "Control",
                     "only \"raftariumctl cluster\" commands can be used as actions, but this line starts with {0}"),
                 {absl::StrJoin(std::span(*words).first(std::min<std::size_t>(words->size(), 2)), " ")}});
        }
        words->erase(words->begin(), words->begin() + 2);
    }
    return readClusterLine(std::move(*words));
}

}  // namespace raftarium::control
