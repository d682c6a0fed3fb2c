// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file implements "raftariumctl lock" and "elect". They use only keys, leases and watches, and interoperate with
// etcdctl's.
#include "cluster/control/client/lease_keeper.h"
#include "cluster/control/client/ownership.h"
#include "cluster/tools/ctl/ctl_command.h"
#include "cluster/tools/ctl/ctl_run.h"

#include <utility>

namespace raftarium::tools {
namespace {

using client::EtcdClient, client::LeaseKeeper, client::Ownership;

// A session keeps a lease alive for a lock or an election, until Ctrl-C or until the lease expires.
class LockSession {
public:
    LockSession(EtcdClient& client, std::stop_token interrupted)
        : m_client(client), m_interrupted(std::move(interrupted)) {}

    base::Result<Ownership> await(const std::string& name, const std::string& value, std::int64_t ttlSeconds) {
        auto lease = LeaseKeeper::begin(m_client, ttlSeconds);
        if (!lease) return lease.error();
        m_lease = std::move(*lease);
        std::stop_source over;
        const auto stop = [&over] { over.request_stop(); };
        const std::stop_callback interrupted(m_interrupted, stop), expired(m_lease->ended(), stop);
        auto turn = client::acquireOwnership(m_client, name, m_lease->id(), value, over.get_token());
        if (!turn && m_lease->ended().stop_requested()) return sessionExpired();
        return turn;
    }
    // Prints the key and holds it until Ctrl-C.
    base::Status hold(const Ownership& turn, const Formatter& formatter) {
        const auto own = m_client.range(turn.key);
        if (!own) return own.error();
        if (auto shown = print(formatter.range(*own, false, false, false)); !shown) return shown;
        awaitEither(m_interrupted, m_lease->ended());
        return m_interrupted.stop_requested() ? base::Status() : base::Status(sessionExpired());
    }

private:
    static base::Error sessionExpired() { return {base::Errc::aborted, "session expired"}; }

    EtcdClient& m_client;
    const std::stop_token m_interrupted;
    std::unique_ptr<LeaseKeeper> m_lease;
};

base::Status runLocked(const std::vector<std::string>& program, const Ownership& turn) {
    const auto ended =
        runProgram(program, {"ETCD_LOCK_KEY=" + turn.key, "ETCD_LOCK_REV=" + std::to_string(turn.header.revision)});
    if (!ended) return ended.error();
    if (ended->code == 0) return {};
    return programEnded(ended->code, ended->signal != 0 ? "signal: " + std::to_string(ended->signal)
                                                        : "exit status " + std::to_string(ended->code));
}

}  // namespace

void addLockCommand(Commands& commands) {
    struct Arguments {
        std::vector<std::string> words;
        std::int64_t ttlSeconds = 10;
    };
    auto* command = commands.app().add_subcommand(
        "lock", RAFTARIUM_TEXT("Commands",
                               "Acquires a named lock and holds it until you press Ctrl-C or the given command exits")
                    .source);
    auto arguments = std::make_shared<Arguments>();
    command->add_option("lockname", arguments->words, "Lock name, optionally followed by a command and its arguments");
    command
        ->add_option("--ttl", arguments->ttlSeconds,
                     "Session TTL in seconds; if this program is killed, the lock is released when the TTL expires")
        ->capture_default_str();
    commands.onRun(command, [&commands, arguments]() -> base::Status {
        auto& words = arguments->words;
        if (words.empty()) return usage("lock takes a lock name argument and an optional command to execute");
        const auto formatter = commands.formatter();
        if (!formatter) return formatter.error();
        const Interrupt interrupt;  // before the client starts its threads
        const auto client = commands.client();
        if (!client) return client.error();
        LockSession session(**client, interrupt.token());
        const auto turn = session.await(words.front(), "", arguments->ttlSeconds);
        if (!turn) return turn.error();
        if (words.size() == 1) return session.hold(*turn, *formatter);
        return runLocked({words.begin() + 1, words.end()}, *turn);
    });
}

void addElectCommand(Commands& commands) {
    struct Arguments {
        std::vector<std::string> words;
        bool listen = false;
    };
    constexpr std::int64_t kSessionSeconds = 60;
    auto* command = commands.app().add_subcommand(
        "elect",
        RAFTARIUM_TEXT("Commands", "Observes or takes part in a leader election until you press Ctrl-C").source);
    auto arguments = std::make_shared<Arguments>();
    command->add_option("election-name", arguments->words,
                        "Election name, followed by a proposal unless --listen is given");
    command->add_flag("-l,--listen", arguments->listen, "Observe the election without taking part");
    commands.onRun(command, [&commands, arguments]() -> base::Status {
        const auto& words = arguments->words;
        if (words.empty() || words.size() > 2)
            return usage("elect takes one election name argument and an optional proposal argument");
        if (words.size() == 1 && !arguments->listen) return usage("no proposal argument but -l not set");
        if (words.size() == 2 && arguments->listen) return usage("proposal given but -l is set");
        const auto formatter = commands.formatter();
        if (!formatter) return formatter.error();
        const Interrupt interrupt;
        const auto client = commands.client();
        if (!client) return client.error();
        if (arguments->listen)
            return client::observeOwner(
                **client, words.front(),
                [&formatter](const client::RangeResult& owner) {
                    static_cast<void>(print(formatter->range(owner, false, false, false)));
                },
                interrupt.token());
        LockSession session(**client, interrupt.token());
        const auto turn = session.await(words.front(), words.back(), kSessionSeconds);
        return turn ? session.hold(*turn, *formatter) : base::Status(turn.error());
    });
}

}  // namespace raftarium::tools
