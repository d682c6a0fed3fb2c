// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/node_program.h"

#include "cluster/common/base/commit.h"
#include "cluster/server/node/config/parse_config.h"
#include "cluster/server/node/members/membership_rules.h"
#include "cluster/server/node/node.h"
#include "cluster/server/rpc/edge/listen_sockets.h"
#include "cluster/server/rpc/node_servers.h"
#include "cluster/server/rpc/peers/initial_check.h"
#include "cluster/server/rpc/peers/join_cluster.h"
#include "cluster/server/rpc/peers/own_urls.h"
#include "cluster/server/rpc/peers/peer_transport.h"

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <malloc.h>
#include <pthread.h>
#include <signal.h>
#include <string>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>
#include <vector>

extern char** environ;

namespace {

using namespace raftarium;

constexpr int kExitCannotRun = 1;
constexpr int kExitBadFlags = 2;
constexpr base::Nanoseconds kClientGrace = 250 * base::kMillisecond;

// Holds the fatal error that stopped the node, if any, until main returns.
struct Fatal {
    std::atomic<bool> claimed{false};   // set by the first of several errors
    std::atomic<bool> happened{false};  // `error` is ready to be read
    base::Error error;
    const pthread_t mainThread = pthread_self();

    void tell(base::Error reason) {
        if (claimed.exchange(true)) return;
        error = std::move(reason);
        happened.store(true, std::memory_order_release);
        pthread_kill(mainThread, SIGUSR1);
    }
};

void printError(const std::string& text) { std::fprintf(stderr, "raftarium-node: %s\n", text.c_str()); }

// Makes a supervised node exit with its parent. The parent may already have exited before the request took effect.
bool dieWithParent(pid_t parent) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    return getppid() == parent;
}

sigset_t blockSignals() {
    sigset_t signals;
    sigemptyset(&signals);
    for (const int each : {SIGTERM, SIGINT, SIGHUP, SIGUSR1}) sigaddset(&signals, each);
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    signal(SIGPIPE, SIG_IGN);
    return signals;
}

// Waits for any signal in the set. The node's own threads use SIGUSR1 to wake the main thread.
int waitForSignal(const sigset_t& signals) {
    int received = 0;
    while (sigwait(&signals, &received) != 0 || received == SIGHUP) {
    }
    return received;
}

// From now on, a second signal terminates the process immediately.
void endAtNextSignal(const sigset_t& signals) {
    std::thread([signals] {
        int received = SIGUSR1;
        while (received == SIGUSR1 || received == SIGHUP) received = waitForSignal(signals);
        _exit(128 + received);
    }).detach();
}

// While names are resolved and other members are queried, nothing has been written, so SIGINT and SIGTERM may terminate
// the process immediately.
class InterruptibleScope {
public:
    InterruptibleScope() {
        sigemptyset(&m_signals);
        for (const int each : {SIGTERM, SIGINT}) {
            signal(each, [](int) { _exit(0); });
            sigaddset(&m_signals, each);
        }
        pthread_sigmask(SIG_UNBLOCK, &m_signals, nullptr);
    }
    ~InterruptibleScope() { pthread_sigmask(SIG_BLOCK, &m_signals, nullptr); }
    InterruptibleScope(const InterruptibleScope&) = delete;
    InterruptibleScope& operator=(const InterruptibleScope&) = delete;

private:
    sigset_t m_signals;
};

// Fetches the membership from the other members before the first start, and updates `config` to match its URLs.
base::Result<node::Membership> queryMembership(node::Config& config) {
    const InterruptibleScope interruptible;
    const auto warn = [](const std::string& line) { printError("warning: " + line); };
    rpc::takeUrlsOfInitialCluster(config, warn);
    if (!config.initialClusterExisting) return rpc::membersKnownToOthers(config);
    base::Result<node::Membership> existing = rpc::fetchMembership(config);
    if (existing) rpc::takeUrlsOfCluster(config, *existing, warn);
    return existing;
}

// Implements --memory-mlock. MCL_ONFAULT is needed because the store's address space is far larger than its data.
void lockMemory() {
    if (mlockall(MCL_CURRENT | MCL_ONFAULT) == 0) return;
    printError(std::string("warning: --memory-mlock has no effect: ") + std::strerror(errno) +
               "; raise the limit (ulimit -l unlimited, LimitMEMLOCK=infinity)");
}

int run(node::Config config, const sigset_t& signals) {
    if (const base::Status free = rpc::checkListeners(config); !free) {
        printError(free.error().text);
        return kExitCannotRun;
    }
    rpc::PeerTransport transport{rpc::PeerAccess(config)};
    transport.setNotesDirectory(config.notesDirectory);
    const bool first = node::Node::isFirstStart(config);
    const base::Result<node::Membership> existing = first ? queryMembership(config) : node::Membership();
    if (!existing) {
        printError(existing.error().text);
        return kExitCannotRun;
    }
    base::Result<std::unique_ptr<node::Node>> created =
        node::Node::create(config, transport, first ? &*existing : nullptr);
    if (!created) {
        printError(created.error().text);
        return kExitCannotRun;
    }
    if (config.lockMemory) lockMemory();
    node::Node& node = **created;
    if (!first && config.initialCorruptCheck) {
        const InterruptibleScope interruptible;
        if (const base::Status equal = rpc::checkStoreWithOthers(config, node); !equal) {
            printError(equal.error().text);
            return kExitCannotRun;
        }
    }
    Fatal fatal;
    node.onFatal([&fatal](base::Error error) { fatal.tell(std::move(error)); });
    transport.onRemoved([&fatal, id = node.status().nodeId] { fatal.tell(node::removedAccordingToPeer(id)); });

    rpc::NodeServers servers(node, transport, config);
    const base::Status started = servers.start();  // before the node reports that it is serving
    if (started) {
        node.start(&servers.loopThread());
        // Anyone can send SIGUSR1, so it only counts once the node has recorded an error.
        while (waitForSignal(signals) == SIGUSR1 && !fatal.happened.load(std::memory_order_acquire)) {
        }
    } else {
        printError(started.error().text);
    }
    endAtNextSignal(signals);
    const bool fatalEnd = fatal.happened.load(std::memory_order_acquire);
    servers.stopClients(kClientGrace);
    node.stop();
    const bool ended = servers.end();
    int code = started ? 0 : kExitCannotRun;
    if (started && fatalEnd) {
        printError(fatal.error.text);
        // Being removed from the cluster is not a failure.
        if (fatal.error.code != base::Errc::aborted) code = kExitCannotRun;
    }
    if (!ended) std::quick_exit(code);
    return code;
}

// Otherwise each thread's heap would release memory and request it again with every burst of requests. Setting the
// first limit would pin the second at 128 KiB, so both are set.
void keepFreedMemory() {
    mallopt(M_TRIM_THRESHOLD, 8 << 20);
    mallopt(M_MMAP_THRESHOLD, 4 << 20);
}

}  // namespace

namespace raftarium::tools {

int runNode(std::vector<std::string> arguments, const NodeProgram& program) {
    keepFreedMemory();
    const pid_t parent = getppid();
    std::vector<std::string> environment;
    for (char** each = environ; *each != nullptr; ++each) environment.emplace_back(*each);
    base::Result<node::ParsedConfig> parsed = node::parseConfig(arguments, environment);
    if (!parsed) {
        printError(parsed.error().text);
        return kExitBadFlags;
    }
    if (!parsed->textAndExit.empty()) {
        if (parsed->versionAsked) parsed->textAndExit += base::commitLine();
        std::fputs(parsed->textAndExit.c_str(), stdout);
        return 0;
    }
    for (const std::string& warning : parsed->warnings) printError("warning: " + warning);
    if (parsed->config.exitWithParent && !dieWithParent(parent)) return kExitCannotRun;
    umask(077);
    if (program.prepare) {
        if (const base::Status prepared = program.prepare(parsed->config); !prepared) {
            printError(prepared.error().text);
            return kExitCannotRun;
        }
    }
    rpc::raiseFileLimit();
    const sigset_t signals = blockSignals();  // before any thread exists, so that all inherit it
    return run(parsed->config, signals);
}

}  // namespace raftarium::tools
