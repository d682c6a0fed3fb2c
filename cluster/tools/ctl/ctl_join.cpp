// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// raftariumctl cluster join and leave: a learner of ours in a running cluster of others.
#include "cluster/common/base/text.h"
#include "cluster/control/action/command_text.h"
#include "cluster/control/join/join.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_text.h"

#include <csignal>
#include <cstdio>
#include <iostream>
#include <unistd.h>

namespace raftarium::tools {
namespace {

struct JoinArguments {
    control::JoinRequest request;
    std::string nodeProgram;
    bool yes = false;
};

// The signals that end a program are blocked everywhere but here, where a person who is asked may end it.
base::Result<std::string> askPerson(const std::string& question) {
    if (::isatty(0) == 0)
        return usage("cannot ask for confirmation because standard input is not a terminal: add --yes to confirm");
    std::fprintf(stderr, "%s ", question.c_str());
    sigset_t blocked, none;
    ::sigemptyset(&none);
    ::pthread_sigmask(SIG_SETMASK, &none, &blocked);
    std::string answer;
    std::getline(std::cin, answer);
    ::pthread_sigmask(SIG_SETMASK, &blocked, nullptr);
    return answer;
}

bool isYes(const std::string& answer) { return answer == "y" || answer == "Y" || answer == "yes"; }

std::string membersText(const control::JoinPlan& plan) {
    std::vector<std::vector<std::string>> rows;
    for (const client::MemberInfo& member : plan.members)
        rows.push_back({member.name.empty() ? "(not started)" : member.name, member.id == plan.leader ? "leader" : "",
                        member.clientUrls.empty() ? "" : member.clientUrls.front()});
    return "etcd " + plan.version + ", term " + std::to_string(plan.term) + "\n" + columns(rows);
}

// What an earlier program left behind in the same cluster. True: go on with it.
base::Result<bool> goesOn(const Commands& commands, const control::ClusterSpec& abandoned, bool yes) {
    const std::string text = control::abandonedText(abandoned).english();
    std::fprintf(stderr, "%s, because Raftarium exited before removing it\n", text.c_str());
    if (auto known = commands.actIn(abandoned.name); !known) return known.error();
    if (yes) return true;
    const auto answer = askPerson("Go on using it, or remove it? [g/r]");
    if (!answer) return answer.error();
    if (*answer == "g") return true;
    if (*answer != "r") return usage("expected g or r; nothing was changed");
    if (auto left = control::leave(abandoned.name); !left) return left.error();
    return false;
}

base::Status joinCluster(Commands& commands, const JoinArguments& arguments) {
    const control::JoinRequest& given = arguments.request;
    if (auto checked = checkPemKinds({given.peerFiles.certFile, given.peerFiles.keyFile, given.peerCaFile}); !checked)
        return checked;
    const client::Credentials& own = commands.global().credentials;
    if (auto checked = checkPemKinds({own.certFile, own.keyFile, own.caFile}); !checked) return checked;
    blockSignals();                 // before any thread exists
    std::signal(SIGPIPE, SIG_IGN);  // whoever stops reading this output would leave the learner behind
    control::JoinRequest request = arguments.request;
    request.credentials = commands.global().credentials;
    if (auto known = commands.identify(request.credentials); !known) return known;
    for (const control::ClusterSpec& abandoned : control::abandonedJoins()) {
        const bool same = control::isAmong(abandoned, request.url);
        if (!same) {
            std::fprintf(stderr, "note: %s; run 'raftariumctl cluster leave %s' to remove it\n",
                         control::abandonedText(abandoned).english().c_str(), abandoned.name.c_str());
            continue;
        }
        const auto on = goesOn(commands, abandoned, arguments.yes);
        if (!on) return on.error();
        if (*on) return stayInJoined(abandoned, arguments.nodeProgram);
    }
    const auto plan = control::planJoin(request);
    if (!plan) return plan.error();
    if (auto said = print(membersText(*plan) + plan->whatItMeans().english() + "\n"); !said) return said;
    if (!arguments.yes) {
        const auto answer = askPerson("Add it? [y/N]");
        if (!answer) return answer.error();
        if (!isYes(*answer)) return print(std::string("nothing was changed\n"));
    }
    const auto spec = control::join(*plan);
    if (!spec) return spec.error();
    return stayInJoined(*spec, arguments.nodeProgram);
}

}  // namespace

base::Status stayInJoined(const control::ClusterSpec& spec, const std::string& nodeProgram) {
    (void)print("view it with 'raftarium --open " + spec.name + "' or 'raftariumctl cluster feed --cluster " +
                spec.name + "'\n");
    const base::Status ended = superviseHere(spec.name, nodeProgram);
    if (auto left = control::leave(spec.name); !left) return left;
    if (auto said =
            print(std::string("left: the learner was removed from the cluster, and its local data was deleted\n"));
        !said)
        return said;
    return ended;
}

void addJoinCommands(Commands& commands, CLI::App* cluster) {
    auto* join = cluster->add_subcommand(
        "join", RAFTARIUM_TEXT(
                    "Commands",
                    "Observes a running etcd cluster by joining it as a learner (press Ctrl-C to remove the learner)")
                    .source);
    auto arguments = std::make_shared<JoinArguments>();
    control::JoinRequest& request = arguments->request;
    join->add_option("url", request.url, "A member's client URL, such as https://10.0.0.5:2379")->required();
    join->add_option("--peer-url", request.peerUrl,
                     "Address that the members use to reach this machine: a host, host:port or URL (default: detected "
                     "automatically)");
    join->add_option("--peer-cert", request.peerFiles.certFile,
                     "Peer certificate, if the members use peer TLS (default: same as --cert)");
    join->add_option("--peer-key", request.peerFiles.keyFile, "Private key for --peer-cert (default: same as --key)");
    join->add_option("--peer-cacert", request.peerCaFile,
                     "CA bundle for verifying peer certificates (default: same as --cacert)");
    join->add_flag("--yes", arguments->yes, "Do not ask for confirmation");
    join->add_option("--node-program", arguments->nodeProgram,
                     "Path to raftarium-node (by default, it is expected in the same directory as raftariumctl)");
    commands.onRun(join, [&commands, arguments] { return joinCluster(commands, *arguments); });

    auto* leave = cluster->add_subcommand(
        "leave", RAFTARIUM_TEXT("Commands", "Removes a learner that was left behind in a remote cluster").source);
    auto name = std::make_shared<std::string>();
    auto forget = std::make_shared<bool>(false);
    leave->add_option("name", *name, "Local name of the cluster, as shown by 'cluster list'")->required();
    leave->add_flag("--forget", *forget,
                    "Delete only the local data (use this if the remote cluster no longer exists)");
    commands.onRun(leave, [&commands, name, forget]() -> base::Status {
        if (auto known = commands.actIn(*name); !known) return known;
        if (auto left = control::leave(*name, *forget); !left) return left;
        return print("left " + *name + "\n");
    });
}

}  // namespace raftarium::tools
