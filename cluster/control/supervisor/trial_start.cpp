// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/control/supervisor/trial_start.h"

#include "cluster/common/base/coding.h"
#include "cluster/control/controller.h"
#include "cluster/control/engine.h"
#include "cluster/control/spec/copy_cluster.h"
#include "cluster/control/spec/data_home.h"
#include "cluster/control/spec/paths.h"
#include "cluster/control/spec/ports.h"
#include "cluster/control/supervisor/launcher.h"
#include "cluster/control/supervisor/node_command.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <memory>
#include <sys/random.h>
#include <thread>

namespace raftarium::control {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds kTrialPatience{60};
constexpr std::chrono::milliseconds kTrialPause{20};
constexpr std::size_t kOutputBytes = 1 << 16;
constexpr std::string_view kLogInData = "/member/wal";

// Pauses a running member as long as it exists.
class StandsStill {
public:
    StandsStill(const std::string& cluster, const std::string& node) : m_node(node) {
        if (cluster.empty()) return;
        auto joined = joinCluster(cluster);
        if (!joined) return;
        m_cluster = std::move(*joined);
        m_paused = m_cluster->apply(PauseNode{node}).ok();  // refused where it does not run, or stands still already
    }
    ~StandsStill() {
        if (m_paused) static_cast<void>(m_cluster->apply(ResumeNode{m_node}));
    }
    StandsStill(const StandsStill&) = delete;
    StandsStill& operator=(const StandsStill&) = delete;

private:
    std::string m_node;
    std::unique_ptr<Cluster> m_cluster;
    bool m_paused = false;
};

base::Status copyMember(const TrialRequest& request, const std::string& data) {
    const StandsStill still(request.cluster, request.node);
    if (request.log.ends_with(kLogInData))
        return copyTree(request.log.substr(0, request.log.size() - kLogInData.size()), data);
    if (auto made = makeDirectory(data + "/member"); !made) return made;
    return copyTree(request.log, data + std::string(kLogInData));
}

// What a node said last of itself, or, if it runs, what it warned of.
std::string reasonIn(const std::string& output) {
    constexpr std::string_view kSays = "raftarium-node: ";
    const std::size_t at = output.rfind(kSays);
    std::string text = at == std::string::npos ? output : output.substr(at + kSays.size());
    text.erase(text.find_last_not_of(" \r\n") + 1);
    return text;
}
std::string warningIn(const std::string& output) {
    constexpr std::string_view kWarns = " W | ";
    const std::size_t at = output.find(kWarns);
    if (at == std::string::npos) return {};
    const std::size_t begin = at + kWarns.size();
    return output.substr(begin, output.find('\n', begin) - begin);
}

// A repair keeps the original of the segment under this ending. There may be older ones.
std::ptrdiff_t repairsOf(const std::string& log) {
    std::error_code ignored;
    return std::count_if(fs::directory_iterator(log, ignored), fs::directory_iterator(),
                         [](const fs::directory_entry& file) { return file.path().extension() == ".broken"; });
}

struct TrialCopy {
    ClusterSpec cluster;
    NodeSpec node;
    std::string output;
    ~TrialCopy() {
        std::error_code ignored;
        if (!node.adminSocket.empty()) fs::remove_all(fs::path(node.adminSocket).parent_path(), ignored);
    }
};

base::Status launchCopy(const TrialRequest& request, const std::string& name, Launcher& launcher, TrialCopy& copy,
                        const std::shared_ptr<std::atomic<bool>>& ended) {
    std::uint64_t random = 0;
    if (::getrandom(&random, sizeof random, 0) != sizeof random)
        return ioError("cannot generate a random number", errno);
    const auto sockets = socketDirectory(request.folder);
    if (!sockets) return sockets.error();
    const auto clientUrl = privateClientUrl(request.folder);
    if (!clientUrl) return clientUrl.error();
    if (auto made = makeClustersDirectory(); !made) return made;  // reservations are kept there
    const auto reserved = reservePorts(2, random);
    if (!reserved) return reserved.error();
    auto program = findNodeProgram({});
    if (!program) return program.error();
    copy.output = request.folder + "/output";
    copy.node.name = name;
    copy.node.dataDir = name;
    copy.node.clientUrls = {*clientUrl};
    copy.node.peerPort = reserved->ports[1];
    copy.node.adminSocket = *sockets + "/" + name;
    copy.cluster.name = copy.cluster.token = name;
    copy.cluster.instance = "trial-" + base::hexId(random);
    copy.cluster.nodes = {copy.node};
    Command command;
    command.program = fs::absolute(*program).string();
    command.arguments = engineOf(EngineKind::raftarium).arguments(copy.cluster, copy.node);
    // Whatever members the data knows, in whatever cluster: nobody listens there. The token alone keeps ours apart, but
    // a real etcd would take the copy for the member.
    command.arguments.push_back("--peer-addresses=*=http://127.0.0.1:" + std::to_string(reserved->ports[0]));
    command.environment = nodeEnvironment();
    command.outputFile = copy.output;
    command.directory = request.folder;
    command.onExited = [ended](int, int) { *ended = true; };
    return launcher.launch(std::move(command));
}

}  // namespace

base::Result<TrialOutcome> tryStart(const TrialRequest& request, const std::atomic<bool>& canceled) {
    const std::string name = request.node.empty() ? "copy" : request.node;
    const std::string data = request.folder + "/" + name;
    if (auto copied = copyMember(request, data); !copied) return copied.error();
    if (request.change) {
        if (auto changed = request.change(data + std::string(kLogInData)); !changed) return changed.error();
    }
    const std::string log = data + std::string(kLogInData);
    const std::ptrdiff_t repairs = repairsOf(log);
    const auto ended = std::make_shared<std::atomic<bool>>(false);
    TrialCopy copy;
    Launcher launcher;  // kills the copy, however this ends
    if (auto launched = launchCopy(request, name, launcher, copy, ended); !launched) return launched.error();
    const auto deadline = std::chrono::steady_clock::now() + kTrialPatience;
    while (std::chrono::steady_clock::now() < deadline) {
        if (canceled) return base::sayError(base::Errc::aborted, {RAFTARIUM_TEXT("Control", "canceled"), {}});
        if (*ended) return TrialOutcome{false, false, reasonIn(readTail(copy.output, kOutputBytes))};
        if (engineOf(EngineKind::raftarium).serves(copy.node, {}))
            return TrialOutcome{true, repairsOf(log) > repairs, warningIn(readTail(copy.output, kOutputBytes))};
        std::this_thread::sleep_for(kTrialPause);
    }
    return base::sayError(base::Errc::timeout,
                          {RAFTARIUM_TEXT("Control", "the copy did not start serving within {0} s"),
                           {static_cast<int>(kTrialPatience.count())}});
}

}  // namespace raftarium::control
