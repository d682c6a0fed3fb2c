// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl cluster kill|cut|pace|...: one command for each verb of the actions, made from their descriptions.
#include "cluster/common/archive/file_use.h"
#include "cluster/control/action/action_needs.h"
#include "cluster/control/action/action_words.h"
#include "cluster/control/capabilities.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/spec_file.h"
#include "cluster/control/store/import_keys.h"
#include "cluster/tools/ctl/ctl_cluster_engine.h"
#include "cluster/tools/ctl/ctl_command.h"

#include <nlohmann/json.hpp>

#include <filesystem>
#include <set>

namespace raftarium::tools {
namespace {

using control::Action;

// Gives a command the arguments and options of an action. What was typed is put together again for the actions' own
// parser, which knows what the words mean.
class Options : public control::NoFields {
public:
    Options(CLI::App* command, bool required) : m_command(command), m_required(required) {}

    // After the verb: options, "--", arguments.
    std::vector<std::string> words() const {
        std::vector<std::string> out;
        for (const CLI::Option* option : m_options) {
            if (option->count() == 0) continue;
            out.push_back(option->get_name());
            if (option->get_items_expected_max() > 0) out.push_back(option->results().back());
        }
        out.emplace_back("--");
        for (const CLI::Option* argument : m_arguments)
            out.insert(out.end(), argument->results().begin(), argument->results().end());
        return out;
    }

    void keyword(const char*) {
        argument("what", m_command->get_name() == "stall" ? "Work to stall: backend, catch-up or compaction"
                                                          : "Action: slow, fail or heal");
    }
    void node(const char* name, const char* help, std::string&) { argument(name, help); }
    void name(const char* name, const char* help, std::string&) { argument(name, help); }
    void nodeOption(const char*, const char* name, const char* help, std::string&) { option(name, help); }
    void flag(const char*, const char* name, const char* help, bool&, bool) {
        auto given = std::make_shared<bool>(false);
        m_values.push_back(given);
        m_options.push_back(m_command->add_flag(name, *given, help));
    }
    void time(const char*, const char* help, std::int64_t&) { argument("time", help); }
    void timeOption(const char*, const char* name, const char* help, std::int64_t&) { option(name, help); }
    void share(const char* name, const char* help, double&) { argument(name, help); }
    void groups(const char* name, const char* help, std::vector<std::vector<std::string>>&) { list(name, help); }
    void keys(const char* name, const char* help, std::vector<control::KeySet>&) { list(name, help); }
    void bytes(const char* name, const char* help, std::string&) { argument(name, help); }
    void numberOption(const char*, const char* name, const char* help, std::int64_t&) { option(name, help); }
    void held(const char* name, const char* help, control::HeldName&) { argument(name, help); }
    void pace(const char*, const char* help, control::PaceSpec&) {
        m_required = false;
        argument("preset", help);
        option("--heartbeat", "Time between heartbeats, such as 100ms");
        option(
            "--election",
            "Minimum election timeout; the actual timeout is chosen at random between this value and twice this value");
        option("--link-delay", "Delay added to each message");
    }
    void onOff(const char*, const char* name, const char* help, std::optional<bool>&) { option(name, help); }

private:
    CLI::Option* string(const char* name, const char* help) {
        auto value = std::make_shared<std::string>();
        m_values.push_back(value);
        return m_command->add_option(name, *value, help);
    }
    void list(const char* name, const char* help) {
        auto values = std::make_shared<std::vector<std::string>>();
        m_values.push_back(values);
        add(m_command->add_option(name, *values, help));
    }
    void option(const char* name, const char* help) { m_options.push_back(string(name, help)); }
    void argument(const char* name, const char* help) { add(string(name, help)); }
    void add(CLI::Option* argument) {
        if (m_required) argument->required();
        m_arguments.push_back(argument);
    }

    CLI::App* const m_command;
    bool m_required;
    std::vector<CLI::Option*> m_options, m_arguments;
    std::vector<std::shared_ptr<void>> m_values;  // where CLI11 writes what it reads
};

struct Head : control::NoFields {
    std::string verb, help;
    void command(const char*, const char* word, const char* text) {
        verb = word;
        help = text;
    }
};

Head headOf(Action& action) {
    Head head;
    std::visit([&](auto& one) { describe(one, head); }, action);
    return head;
}

// The line that makes the action possible, where it cannot be done because of what a process is. The reasons themselves
// are also those of the app, which has menus for that.
std::string lineThatHelps(control::Cluster& cluster, const Action& action) {
    const control::ClusterStatus status = cluster.status();
    const control::ActionTarget target{status.spec.name, {}};
    const std::string name = control::actionNode(action);
    if (std::holds_alternative<control::WipeNode>(action) && name.empty())
        return printAction(control::StopAll{}, target);
    if (std::holds_alternative<control::RestoreCluster>(action) ||
        std::holds_alternative<control::ForceNewCluster>(action) ||
        std::holds_alternative<control::DamageStore>(action))
        return {};  // these want nodes stopped, and say which
    bool anyRuns = false;
    for (const control::NodeStatus& node : status.nodes) {
        anyRuns = anyRuns || (node.process != observe::ProcessState::stopped && !node.spec.isForeign());
        if (node.spec.name != name) continue;
        if (node.process == observe::ProcessState::stopped) return printAction(control::StartNode{name}, target);
        if (node.process == observe::ProcessState::paused) return printAction(control::ResumeNode{name}, target);
    }
    return anyRuns || !status.running ? std::string() : printAction(control::StartAll{}, target);
}

base::Status refused(control::Cluster& cluster, const Action& action, base::Error error) {
    const bool mayHelp = error.code == base::Errc::unavailable || error.code == base::Errc::exists;
    const std::string line = mayHelp ? lineThatHelps(cluster, action) : std::string();
    if (!line.empty()) error.text += "\n  " + line;
    return error;
}

// etcd reads the pace and PreVote only at startup, so they can be changed while its cluster is stopped.
bool changesEtcdSettings(const Action& action, const std::string& cluster) {
    if (!std::holds_alternative<control::SetPace>(action) && !std::holds_alternative<control::SetProtocol>(action))
        return false;
    const auto spec = control::readSpec(control::clusterDirectory(cluster));
    return spec && control::hasProxiedNode(*spec);
}

// "stop demo", as one types after "start demo", means the cluster if no node is called that.
base::Result<std::unique_ptr<control::Cluster>> clusterFor(Commands& commands, Action& action) {
    const std::string& chosen = commands.global().cluster;
    const auto* wipe = std::get_if<control::WipeNode>(&action);
    const bool onFiles =
        std::holds_alternative<control::RestoreCluster>(action) || std::holds_alternative<control::DamageStore>(action);
    if (onFiles && !chosen.empty()) return control::openCluster(chosen, "");  // it may be stopped
    if (!chosen.empty() && changesEtcdSettings(action, chosen)) return control::openCluster(chosen, "");
    if (wipe != nullptr && wipe->node == "*") {
        // This is for a cluster that is stopped: it is opened for that.
        if (!chosen.empty()) return control::openCluster(chosen, "");
        auto running = commands.joined();
        if (running || isUsage(running.error()) || running.error().code != base::Errc::unavailable) return running;
        return usage("no cluster is running; name the cluster to wipe: raftariumctl cluster wipe '*' --cluster NAME");
    }
    if (const auto* stop = std::get_if<control::StopNode>(&action); stop != nullptr && chosen.empty()) {
        const std::string name = stop->node;
        const auto all = control::listClusters();
        if (!all) return all.error();
        bool isCluster = false, isNode = false;
        for (const control::ClusterStatus& one : *all) {
            if (!one.running) continue;
            isCluster = isCluster || one.spec.name == name;
            for (const control::NodeSpec& node : one.spec.nodes) isNode = isNode || node.name == name;
        }
        if (isCluster && !isNode) {
            action = control::StopAll{};
            commands.global().cluster = name;
        }
    }
    return commands.joined();
}

base::Status run(Commands& commands, Action action) {
    auto cluster = clusterFor(commands, action);
    if (!cluster && cluster.error().code == base::Errc::unimplemented &&
        std::holds_alternative<control::StopAll>(action)) {
        const auto name = commands.chosenCluster();
        if (!name) return name.error();
        const auto stopped = control::stopIfOtherVersion(*name);
        if (!stopped) return stopped.error();
        if (*stopped) return {};
    }
    if (!cluster) return cluster.error();
    if (control::needsOf(action).waitsForClock) warnIfPaused(*(*cluster)->clock());
    if (const auto* restore = std::get_if<control::RestoreCluster>(&action))
        if (auto checked = checkStaysPrivate((*cluster)->status().spec, restore->file); !checked) return checked;
    const auto outcome = (*cluster)->apply(action);
    if (!outcome) return refused(**cluster, action, outcome.error());
    if (const auto* checkpoint = std::get_if<control::Checkpoint>(&action))
        return print("cluster " + checkpoint->name +
                     " now has a copy of all the data; start it with 'raftariumctl cluster start " + checkpoint->name +
                     "'\n");
    if (outcome->keys > 0 || std::holds_alternative<control::ImportKeys>(action) ||
        std::holds_alternative<control::PutBackKeys>(action)) {
        std::string text = std::to_string(outcome->keys) + " keys changed\n";
        for (const base::Text& note : control::importNotes(*outcome)) text += note.english() + "\n";
        if (outcome->keysSkipped > 0) text += "To replace them, add --overwrite.\n";
        return print(text);
    }
    if (outcome->sentOnce > 0)
        return print(std::to_string(outcome->sentOnce) +
                     (outcome->sentOnce == 1 ? " message contains a client write and was"
                                             : " messages contain client writes and were") +
                     " delivered only once, because a duplicate could overwrite newer values\n");
    const auto* add = std::get_if<control::AddNode>(&action);
    if (add == nullptr) return {};
    return print("added " + outcome->node +
                 (add->learner
                      ? " as a learner; run 'raftariumctl cluster promote " + outcome->node + "' to make it a voter"
                      : std::string()) +
                 "\n");
}

}  // namespace

void addActionCommands(Commands& commands, CLI::App* cluster) {
    // "start" also makes and supervises clusters; keys are raftariumctl's own commands; "clock" also shows the state.
    const std::set<std::string> elsewhere{"start", "put", "del", "clock"};
    std::vector<Action> kinds = control::actionPrototypes();
    std::set<std::string> done = elsewhere;
    for (Action& first : kinds) {
        const std::string verb = headOf(first).verb;
        if (!done.insert(verb).second) continue;
        // Of several kinds with one verb ("stop", "stop n2") the one with the most fields has all of them.
        Action* richest = &first;
        bool several = false;
        for (Action& other : kinds) {
            if (&other == &first || headOf(other).verb != verb) continue;
            several = true;
            if (control::actionToJson(other).size() > control::actionToJson(*richest).size()) richest = &other;
        }
        auto* command = cluster->add_subcommand(verb, headOf(*richest).help);
        auto options = std::make_shared<Options>(command, !several);
        std::visit([&](auto& one) { describe(one, *options); }, *richest);
        commands.onRun(command, [&commands, verb, options]() -> base::Status {
            std::vector<std::string> words = options->words();
            words.insert(words.begin(), verb);
            auto action = control::actionOfWords(std::move(words));
            if (!action) return usage(action.error().text);
            // The line that is kept of it works in any folder.
            if (auto* import = std::get_if<control::ImportKeys>(&*action)) {
                if (auto checked = archive::checkFileKind(import->file, archive::FileUse::json); !checked)
                    return checked;
                import->file = std::filesystem::absolute(import->file);
            }
            if (auto* restore = std::get_if<control::RestoreCluster>(&*action)) {
                if (auto checked = archive::checkFileKind(restore->file, archive::FileUse::snapshot); !checked)
                    return checked;
                restore->file = std::filesystem::current_path() / restore->file;
            }
            return run(commands, std::move(*action));
        });
    }
}

}  // namespace raftarium::tools
